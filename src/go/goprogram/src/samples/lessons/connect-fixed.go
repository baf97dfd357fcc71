// Connects to etcd and writes its argument to one key.
package main

import (
	"context"
	"flag"
	"fmt"
	"log"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
)

func main() {
	flag.Parse()
	cli, err := clientv3.New(clientv3.Config{
		Endpoints:   []string{"127.0.0.1:2379"},
		DialTimeout: 5 * time.Second,
	})
	if err != nil {
		log.Fatal(err)
	}
	defer cli.Close()
	fmt.Println("New: OK")

	// The fix: give the request a deadline.
	ctx, cancel := context.WithTimeout(context.Background(), 2*time.Second)
	defer cancel()
	if _, err := cli.Put(ctx, "color", flag.Arg(0)); err != nil {
		log.Fatal(err)
	}
	fmt.Println("Put: OK,", flag.Arg(0))
}
