// Reads right after a write, in two ways.
// Which of them is old, and why? Step over the
// Put, and look at the log of infra3.
package main

import (
	"context"
	"fmt"
	"log"
	"strconv"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
)

func client(endpoint string) *clientv3.Client {
	cli, err := clientv3.New(clientv3.Config{Endpoints: []string{endpoint}})
	if err != nil {
		log.Fatal(err)
	}
	return cli
}

// read gives the value and the revision at which it was read.
func read(cli *clientv3.Client, opts ...clientv3.OpOption) (int, string) {
	ctx, cancel := context.WithTimeout(context.Background(), time.Second)
	defer cancel()
	resp, err := cli.Get(ctx, "price", opts...)
	if err != nil {
		return 0, err.Error()
	}
	price := 0
	if len(resp.Kvs) > 0 {
		price, _ = strconv.Atoi(string(resp.Kvs[0].Value))
	}
	return price, fmt.Sprint(price, ", at revision ", resp.Header.Revision)
}

func main() {
	writer := client("127.0.0.1:2379")
	reader := client("127.0.0.1:32379")
	last, _ := read(writer)
	for price := last + 1; price <= last+3; price++ {
		put, err := writer.Put(context.Background(), "price", strconv.Itoa(price))
		if err != nil {
			log.Fatal(err)
		}
		// Serializable: infra3 answers alone, from what it has applied.
		_, alone := read(reader, clientv3.WithSerializable())
		// Linearizable: it asks the leader first how far it must be.
		_, together := read(reader)
		fmt.Println("written:     ", price, "at revision", put.Header.Revision)
		fmt.Println("serializable:", alone)
		fmt.Println("linearizable:", together)
	}
}
