// Load balancing: each request goes to the server that has the fewest.
package main

import (
	"context"
	"fmt"
	"log"
	"strconv"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/client/v3/concurrency"
)

var servers = []string{"load/a", "load/b", "load/c"}

// choose counts one more request for the server that has the fewest, all in one transaction.
func choose(cli *clientv3.Client) (server string) {
	_, err := concurrency.NewSTM(cli, func(stm concurrency.STM) error {
		fewest := -1
		for _, it := range servers {
			if load, _ := strconv.Atoi(stm.Get(it)); fewest < 0 || load < fewest {
				server, fewest = it, load
			}
		}
		stm.Put(server, strconv.Itoa(fewest+1))
		return nil
	})
	if err != nil {
		log.Fatal(err)
	}
	return server
}

func main() {
	cli, err := clientv3.New(clientv3.Config{Endpoints: []string{"127.0.0.1:2379"}})
	if err != nil {
		log.Fatal(err)
	}
	defer cli.Close()

	if _, err := cli.Put(context.Background(), "load/a", "2"); err != nil {
		log.Fatal(err)
	}
	for request := 1; request <= 6; request++ {
		fmt.Println("request", request, "goes to", choose(cli))
	}
}
