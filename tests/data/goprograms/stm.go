package main

import (
	"context"
	"fmt"
	"log"
	"strconv"
	"sync"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/client/v3/concurrency"
)

func main() {
	cli, err := clientv3.New(clientv3.Config{Endpoints: []string{"localhost:2379"}})
	if err != nil {
		log.Fatal(err)
	}
	defer cli.Close()

	const accounts = 5
	for i := 0; i < accounts; i++ {
		if _, err = cli.Put(context.TODO(), fmt.Sprintf("acct/%d", i), "100"); err != nil {
			log.Fatal(err)
		}
	}
	move := func(from, to, amount int) func(stm concurrency.STM) error {
		return func(stm concurrency.STM) error {
			fromK, toK := fmt.Sprintf("acct/%d", from), fmt.Sprintf("acct/%d", to)
			a, _ := strconv.Atoi(stm.Get(fromK))
			b, _ := strconv.Atoi(stm.Get(toK))
			if a < amount {
				return fmt.Errorf("account %d has only %d", from, a)
			}
			stm.Put(fromK, strconv.Itoa(a-amount))
			stm.Put(toK, strconv.Itoa(b+amount))
			return nil
		}
	}
	var wg sync.WaitGroup
	for i := 0; i < 10; i++ {
		wg.Add(1)
		go func(i int) {
			defer wg.Done()
			if _, err := concurrency.NewSTM(cli, move(i%accounts, (i+1)%accounts, 10*(i/accounts+1))); err != nil {
				log.Fatal(err)
			}
		}(i)
	}
	wg.Wait()
	sum := 0
	resp, err := cli.Get(context.TODO(), "acct/", clientv3.WithPrefix())
	if err != nil {
		log.Fatal(err)
	}
	for _, kv := range resp.Kvs {
		n, _ := strconv.Atoi(string(kv.Value))
		fmt.Printf("%s=%d\n", kv.Key, n)
		sum += n
	}
	fmt.Println("account sum is", sum)
	_, err = concurrency.NewSTM(cli, move(0, 1, 1000))
	fmt.Println(err)
}
