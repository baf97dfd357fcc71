package main

import (
	"context"
	"errors"
	"fmt"
	"strconv"
	"strings"
	"sync"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/client/v3/concurrency"
)

var errStop = errors.New("enough")

func bump(stm concurrency.STM) error {
	n, _ := strconv.Atoi(stm.Get("count"))
	if n >= 12 {
		return errStop
	}
	stm.Put("count", strconv.Itoa(n+1))
	stm.Put("log/"+strconv.Itoa(n+1), "")
	if stm.Rev("count") == 0 && n != 0 {
		return fmt.Errorf("revision of %d is gone", n)
	}
	return nil
}

func main() {
	cli, err := clientv3.New(clientv3.Config{Endpoints: []string{"127.0.0.1:2379", "127.0.0.1:22379"}})
	if err != nil {
		panic(err)
	}
	defer cli.Close()
	levels := []concurrency.Isolation{concurrency.Serializable, concurrency.RepeatableReads, concurrency.SerializableSnapshot}
	var wg sync.WaitGroup
	stopped := make(chan bool, len(levels))
	for _, level := range levels {
		wg.Add(1)
		go func() {
			defer wg.Done()
			for {
				_, err := concurrency.NewSTM(cli, bump, concurrency.WithIsolation(level), concurrency.WithPrefetch("count"))
				if err != nil {
					stopped <- errors.Is(err, errStop)
					return
				}
			}
		}()
	}
	wg.Wait()
	close(stopped)
	for all := range stopped {
		fmt.Print(all, " ")
	}
	count, _ := cli.Get(context.TODO(), "count")
	logs, _ := cli.Get(context.TODO(), "log/", clientv3.WithPrefix(), clientv3.WithKeysOnly())
	var names []string
	for _, kv := range logs.Kvs {
		names = append(names, strings.TrimPrefix(string(kv.Key), "log/"))
	}
	fmt.Println(string(count.Kvs[0].Value), count.Kvs[0].Version, names)
	resp, err := concurrency.NewSTM(cli, func(stm concurrency.STM) error {
		stm.Del("count")
		stm.Put("count2", stm.Get("count")+"!")
		return nil
	})
	left, _ := cli.Get(context.TODO(), "count", clientv3.WithPrefix())
	fmt.Println(resp.Succeeded, err, left.Count, string(left.Kvs[0].Key), string(left.Kvs[0].Value))
}
