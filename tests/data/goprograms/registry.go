// A service registry: instances register under leases, clients keep a list by watching, calls go round.
package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"log"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
)

type Instance struct {
	ID      string            `json:"id"`
	Addr    string            `json:"addr"`
	Weight  int               `json:"weight,omitempty"`
	Tags    []string          `json:"tags"`
	Version map[string]string `json:"version,omitempty"`
}

type Registry struct {
	cli    *clientv3.Client
	prefix string
	ttl    int64
	mu     sync.Mutex
	leases map[string]clientv3.LeaseID
}

var ErrNoInstances = errors.New("no instances")

func (r *Registry) key(service, id string) string { return r.prefix + "/" + service + "/" + id }

func (r *Registry) Register(ctx context.Context, service string, in Instance) error {
	lease, err := r.cli.Grant(ctx, r.ttl)
	if err != nil {
		return fmt.Errorf("grant: %w", err)
	}
	text, err := json.Marshal(in)
	if err != nil {
		return err
	}
	if _, err = r.cli.Put(ctx, r.key(service, in.ID), string(text), clientv3.WithLease(lease.ID)); err != nil {
		return fmt.Errorf("put: %w", err)
	}
	alive, err := r.cli.KeepAlive(ctx, lease.ID)
	if err != nil {
		return err
	}
	go func() {
		for range alive {
		}
	}()
	r.mu.Lock()
	defer r.mu.Unlock()
	r.leases[in.ID] = lease.ID
	return nil
}

func (r *Registry) Deregister(ctx context.Context, id string) error {
	r.mu.Lock()
	lease, ok := r.leases[id]
	delete(r.leases, id)
	r.mu.Unlock()
	if !ok {
		return fmt.Errorf("%s: %w", id, ErrNoInstances)
	}
	_, err := r.cli.Revoke(ctx, lease)
	return err
}

type Balancer struct {
	mu    sync.RWMutex
	known map[string]Instance
	next  atomic.Uint64
	ready chan struct{}
	seen  chan string
}

func (b *Balancer) apply(ev *clientv3.Event) string {
	b.mu.Lock()
	defer b.mu.Unlock()
	key := string(ev.Kv.Key)
	switch {
	case ev.Type == clientv3.EventTypeDelete:
		delete(b.known, key)
		return "gone " + key[strings.LastIndex(key, "/")+1:]
	case ev.IsCreate():
		defer func() { fmt.Println("now", len(b.known)) }()
		fallthrough
	default:
		var in Instance
		if err := json.Unmarshal(ev.Kv.Value, &in); err != nil {
			return "bad " + err.Error()
		}
		b.known[key] = in
		return "here " + in.Addr
	}
}

func (b *Balancer) Watch(ctx context.Context, cli *clientv3.Client, prefix string) error {
	got, err := cli.Get(ctx, prefix, clientv3.WithPrefix())
	if err != nil {
		return err
	}
	for _, kv := range got.Kvs {
		var in Instance
		if json.Unmarshal(kv.Value, &in) == nil {
			b.known[string(kv.Key)] = in
		}
	}
	changes := cli.Watch(ctx, prefix, clientv3.WithPrefix(), clientv3.WithRev(got.Header.Revision+1))
	close(b.ready)
	for resp := range changes {
		if resp.Err() != nil {
			return resp.Err()
		}
		for _, ev := range resp.Events {
			b.seen <- b.apply(ev)
		}
	}
	return ctx.Err()
}

func (b *Balancer) Pick(tag string) (in Instance, err error) {
	b.mu.RLock()
	defer b.mu.RUnlock()
	var all []Instance
	for _, it := range b.known {
		if tag == "" || slices.Contains(it.Tags, tag) {
			for range max(it.Weight, 1) {
				all = append(all, it)
			}
		}
	}
	if len(all) == 0 {
		return in, ErrNoInstances
	}
	slices.SortStableFunc(all, func(a, b Instance) int { return strings.Compare(a.ID, b.ID) })
	return all[b.next.Add(1)%uint64(len(all))], nil
}

func main() {
	cli, err := clientv3.New(clientv3.Config{Endpoints: []string{"127.0.0.1:2379", "127.0.0.1:22379"}, DialTimeout: 5 * time.Second})
	if err != nil {
		log.Fatal(err)
	}
	defer cli.Close()
	ctx, cancel := context.WithCancel(context.Background())
	reg := &Registry{cli: cli, prefix: "/services", ttl: 5, leases: map[string]clientv3.LeaseID{}}
	first := Instance{ID: "a", Addr: "10.0.0.1:80", Weight: 2, Tags: []string{"eu"}}
	if err := reg.Register(ctx, "web", first); err != nil {
		log.Fatal(err)
	}
	b := &Balancer{known: map[string]Instance{}, ready: make(chan struct{}), seen: make(chan string)}
	ended := make(chan error, 1)
	go func() { ended <- b.Watch(ctx, cli, "/services/web/") }()
	<-b.ready
	for i, id := range []string{"b", "c"} {
		in := Instance{ID: id, Addr: fmt.Sprintf("10.0.0.%d:80", i+2), Tags: []string{"us", "eu"}[i:]}
		if err := reg.Register(ctx, "web", in); err != nil {
			log.Fatal(err)
		}
		fmt.Println(<-b.seen)
	}
	for range 5 {
		in, _ := b.Pick("")
		fmt.Print(in.ID, " ")
	}
	us, err := b.Pick("us")
	fmt.Println(us.ID, err)
	cli.Put(ctx, "/services/web/d", "{not json")
	fmt.Println(<-b.seen)
	fmt.Println(reg.Deregister(ctx, "b"), reg.Deregister(ctx, "b"))
	fmt.Println(<-b.seen)
	_, err = b.Pick("us")
	fmt.Println(err, errors.Is(err, ErrNoInstances))
	cancel()
	fmt.Println(<-ended)
}
