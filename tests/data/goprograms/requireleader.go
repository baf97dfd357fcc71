package main

import (
	"context"
	"fmt"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
)

// WithRequireLeader also applies to calls and to keep-alives.
//at 1s sim kill infra2
//at 1s sim kill infra3

func main() {
	cli, err := clientv3.New(clientv3.Config{Endpoints: []string{"127.0.0.1:2379"}})
	if err != nil {
		panic(err)
	}
	ctx := context.Background()
	strict := clientv3.WithRequireLeader(ctx)
	_, err = cli.Put(strict, "a", "1")
	fmt.Println("put with a leader:", err)

	lease, _ := cli.Grant(ctx, 60)
	patient, _ := cli.KeepAlive(ctx, lease.ID)
	renewals, _ := cli.KeepAlive(strict, lease.ID)
	start := time.Now()
	for range renewals {
	}
	fmt.Println("the strict keep-alive ends early:", time.Since(start) < 10*time.Second)

	start = time.Now()
	_, err = cli.Put(strict, "a", "2")
	fmt.Println("put without a leader:", err, time.Since(start) < time.Second)
	_, err = cli.Get(strict, "a", clientv3.WithSerializable())
	fmt.Println("serializable get:", err)

	for {
		select {
		case _, open := <-patient:
			if !open {
				fmt.Println("the patient keep-alive ends")
				return
			}
		case <-time.After(time.Second):
			fmt.Println("the patient keep-alive is still open")
			return
		}
	}
}
