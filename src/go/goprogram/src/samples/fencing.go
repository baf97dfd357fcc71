// Two workers write one report. Each write asks whether the lock is still its own.
package main

import (
	"context"
	"fmt"
	"log"
	"os"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/client/v3/concurrency"
)

func main() {
	name := "a"
	if len(os.Args) > 1 {
		name = os.Args[1]
	}
	cli, err := clientv3.New(clientv3.Config{Endpoints: []string{"127.0.0.1:2379"}})
	if err != nil {
		log.Fatal(err)
	}
	defer cli.Close()

	ctx := context.Background()
	session, err := concurrency.NewSession(cli, concurrency.WithTTL(5))
	if err != nil {
		log.Fatal(err)
	}
	defer session.Close()
	mutex := concurrency.NewMutex(session, "locks/report")
	if err := mutex.Lock(ctx); err != nil {
		log.Fatal(err)
	}
	fmt.Println(name, "has the lock and works for 2 s")
	// Time for "sim freeze fencing.go" in another terminal: a pause that outlasts the lease.
	time.Sleep(2 * time.Second)
	fmt.Println(name, "believes in its lock and writes")

	// IsOwner compares the fencing token: the revision that created this lock's key.
	done, err := cli.Txn(ctx).If(mutex.IsOwner()).Then(clientv3.OpPut("report", name)).Commit()
	if err != nil {
		log.Fatal(err)
	}
	if !done.Succeeded {
		fmt.Println(name, "is refused: the lock is lost")
		return
	}
	fmt.Println(name, "wrote the report")
}
