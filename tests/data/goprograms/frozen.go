package main

import (
	"context"
	"fmt"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
)

// A follower is stopped, not dead: its connections stay.
//at 1s sim freeze infra2

var all = []string{"127.0.0.1:2379", "127.0.0.1:22379", "127.0.0.1:32379"}

// nine says how many of nine puts came through, each within a second.
func nine(name string, cli *clientv3.Client) {
	done, last := 0, error(nil)
	for i := 0; i < 9; i++ {
		ctx, cancel := context.WithTimeout(context.Background(), time.Second)
		_, err := cli.Put(ctx, name, "x")
		cancel()
		if err == nil {
			done++
			continue
		}
		last = err
	}
	fmt.Println(name, done, last)
}

func open(cfg clientv3.Config) *clientv3.Client {
	cfg.Endpoints = all
	cli, err := clientv3.New(cfg)
	if err != nil {
		panic(err)
	}
	nine("before", cli)
	return cli
}

func main() {
	plain := open(clientv3.Config{})
	pinging := open(clientv3.Config{DialKeepAliveTime: 10 * time.Second, DialKeepAliveTimeout: 2 * time.Second,
		PermitWithoutStream: true})
	leaver, stay := context.WithCancel(context.Background())
	defer stay()
	heard := make(chan string, 9)
	for i := 0; i < 3; i++ {
		go func() {
			for range plain.Watch(leaver, "told") {
				heard <- "plain"
			}
		}()
		go func() {
			for range pinging.Watch(leaver, "told") {
				heard <- "pinging"
			}
		}()
	}
	time.Sleep(1500 * time.Millisecond)
	nine("plain", plain)
	late, _ := clientv3.New(clientv3.Config{Endpoints: all})
	nine("late", late)
	time.Sleep(14 * time.Second)
	nine("plain still", plain)
	nine("pinging", pinging)
	late.Put(context.Background(), "told", "")
	time.Sleep(time.Second)
	count := map[string]int{}
	for len(heard) > 0 {
		count[<-heard]++
	}
	fmt.Println(count["pinging"])
}
