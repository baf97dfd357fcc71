package main

import (
	"context"
	"encoding/json"
	"fmt"
	"log"
	"sort"
	"strings"
	"sync"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
)

const root = "/services/"

// Instance is one server of a service.
type Instance struct {
	Addr   string            `json:"addr"`
	Weight int               `json:"weight,omitempty"`
	Tags   map[string]string `json:"tags,omitempty"`
}

type Registry struct {
	cli   *clientv3.Client
	lease clientv3.LeaseID
	stop  context.CancelFunc
}

func NewRegistry(cli *clientv3.Client, ttl int64) (*Registry, error) {
	ctx, cancel := context.WithCancel(context.Background())
	grant, err := cli.Grant(ctx, ttl)
	if err != nil {
		cancel()
		return nil, err
	}
	alive, err := cli.KeepAlive(ctx, grant.ID)
	if err != nil {
		cancel()
		return nil, err
	}
	go func() {
		for range alive {
		}
	}()
	return &Registry{cli: cli, lease: grant.ID, stop: cancel}, nil
}

func (r *Registry) Register(service string, it Instance) error {
	value, err := json.Marshal(it)
	if err != nil {
		return err
	}
	_, err = r.cli.Put(context.Background(), root+service+"/"+it.Addr, string(value), clientv3.WithLease(r.lease))
	return err
}

type Resolver struct {
	mu    sync.Mutex
	known map[string]Instance
	next  int
}

func (r *Resolver) Watch(cli *clientv3.Client, service string) {
	prefix := root + service + "/"
	r.known = make(map[string]Instance)
	now, err := cli.Get(context.Background(), prefix, clientv3.WithPrefix())
	if err != nil {
		log.Fatal(err)
	}
	for _, kv := range now.Kvs {
		r.set(string(kv.Key), kv.Value)
	}
	changes := cli.Watch(context.Background(), prefix, clientv3.WithPrefix(), clientv3.WithRev(now.Header.Revision+1))
	go func() {
		for batch := range changes {
			for _, ev := range batch.Events {
				if ev.Type == clientv3.EventTypeDelete {
					r.mu.Lock()
					delete(r.known, string(ev.Kv.Key))
					r.mu.Unlock()
					continue
				}
				r.set(string(ev.Kv.Key), ev.Kv.Value)
			}
		}
	}()
}

func (r *Resolver) set(key string, value []byte) {
	var it Instance
	if err := json.Unmarshal(value, &it); err != nil {
		fmt.Println("skipped", key, err)
		return
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	r.known[key] = it
}

// Pick takes turns.
func (r *Resolver) Pick() (string, bool) {
	r.mu.Lock()
	defer r.mu.Unlock()
	all := make([]string, 0, len(r.known))
	for _, it := range r.known {
		all = append(all, it.Addr)
	}
	if len(all) == 0 {
		return "", false
	}
	sort.Strings(all)
	r.next++
	return all[(r.next-1)%len(all)], true
}

func main() {
	cli, err := clientv3.New(clientv3.Config{Endpoints: []string{"127.0.0.1:2379"}, DialTimeout: 3 * time.Second})
	if err != nil {
		log.Fatal(err)
	}
	defer cli.Close()
	one, err := NewRegistry(cli, 2)
	if err != nil {
		log.Fatal(err)
	}
	two, _ := NewRegistry(cli, 2)
	fmt.Println(one.Register("api", Instance{Addr: "10.0.0.1:80", Weight: 3}))
	fmt.Println(two.Register("api", Instance{Addr: "10.0.0.2:80", Tags: map[string]string{"zone": "b", "rack": "7"}}))
	cli.Put(context.Background(), root+"api/broken", "{no json")
	resolver := new(Resolver)
	resolver.Watch(cli, "api")
	picked := []string{}
	for i := 0; i < 4; i++ {
		addr, _ := resolver.Pick()
		picked = append(picked, addr)
	}
	fmt.Println(strings.Join(picked, " "))
	two.stop()
	time.Sleep(4 * time.Second)
	addr, ok := resolver.Pick()
	fmt.Println(addr, ok, len(resolver.known))
	raw, _ := cli.Get(context.Background(), root+"api/", clientv3.WithPrefix(), clientv3.WithLimit(1))
	fmt.Println(string(raw.Kvs[0].Value))
}
