// Services behind names, as a client that balances finds them.
package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"math/rand/v2"
	"os"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
)

const scheme = "etcd"

type Endpoint struct {
	Addr     string            `json:"addr"`
	Weight   int               `json:"weight"`
	Metadata map[string]string `json:"metadata,omitempty"`
}

// Registrar keeps an endpoint in etcd for as long as it lives.
type Registrar struct {
	cli     *clientv3.Client
	service string
	ep      Endpoint
	ttl     int64
	lease   clientv3.LeaseID
	cancel  context.CancelFunc
	done    chan struct{}
	log     *slog.Logger
}

func (r *Registrar) key() string {
	return strings.Join([]string{"", "services", r.service, r.ep.Addr}, "/")
}

func (r *Registrar) Register(ctx context.Context) error {
	grant, err := r.cli.Grant(ctx, r.ttl)
	if err != nil {
		return fmt.Errorf("grant: %w", err)
	}
	r.lease = grant.ID
	value, _ := json.Marshal(r.ep)
	if _, err = r.cli.Put(ctx, r.key(), string(value), clientv3.WithLease(r.lease)); err != nil {
		return err
	}
	ctx, r.cancel = context.WithCancel(ctx)
	alive, err := r.cli.KeepAlive(ctx, r.lease)
	if err != nil {
		return err
	}
	r.done = make(chan struct{})
	go func() {
		defer close(r.done)
		beats := 0
		for range alive {
			beats++
		}
		r.log.Info("keepalive ended", slog.String("addr", r.ep.Addr), "beats", beats > 0)
	}()
	return nil
}

func (r *Registrar) Deregister() error {
	r.cancel()
	<-r.done
	_, err := r.cli.Revoke(context.Background(), r.lease)
	return err
}

type State struct{ Addresses []Endpoint }

// ClientConn is told of each change, as gRPC's is.
type ClientConn interface {
	UpdateState(State) error
	ReportError(error)
}

type Resolver struct {
	mu    sync.RWMutex
	cc    ClientConn
	addrs map[string]Endpoint
	wg    sync.WaitGroup
	stop  context.CancelFunc
}

type Target struct{ Scheme, Authority, Path string }

func parseTarget(s string) (t Target, err error) {
	var ok bool
	if t.Scheme, s, ok = strings.Cut(s, "://"); !ok {
		return t, errors.New("missing scheme")
	}
	t.Authority, t.Path, _ = strings.Cut(s, "/")
	return
}

func Build(cli *clientv3.Client, target string, cc ClientConn) (*Resolver, error) {
	t, err := parseTarget(target)
	if err != nil || t.Scheme != scheme {
		return nil, fmt.Errorf("bad target %q: %v", target, err)
	}
	prefix := "/services/" + t.Path + "/"
	r := &Resolver{cc: cc, addrs: map[string]Endpoint{}}
	resp, err := cli.Get(context.TODO(), prefix, clientv3.WithPrefix())
	if err != nil {
		return nil, err
	}
	for _, kv := range resp.Kvs {
		r.set(kv.Key, kv.Value)
	}
	r.publish()
	ctx, cancel := context.WithCancel(context.Background())
	r.stop = cancel
	r.wg.Add(1)
	go func() {
		defer r.wg.Done()
		for w := range cli.Watch(ctx, prefix, clientv3.WithPrefix(), clientv3.WithRev(resp.Header.Revision+1)) {
			if err := w.Err(); err != nil {
				cc.ReportError(err)
				return
			}
			for _, ev := range w.Events {
				switch ev.Type {
				case clientv3.EventTypePut:
					r.set(ev.Kv.Key, ev.Kv.Value)
				case clientv3.EventTypeDelete:
					r.mu.Lock()
					delete(r.addrs, string(ev.Kv.Key))
					r.mu.Unlock()
				}
			}
			r.publish()
		}
	}()
	return r, nil
}

func (r *Resolver) set(key, value []byte) {
	var ep Endpoint
	if err := json.Unmarshal(value, &ep); err != nil {
		r.cc.ReportError(fmt.Errorf("%s: %w", key, err))
		return
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	r.addrs[string(key)] = ep
}

func (r *Resolver) publish() {
	r.mu.RLock()
	defer r.mu.RUnlock()
	var s State
	for _, ep := range r.addrs {
		s.Addresses = append(s.Addresses, ep)
	}
	slices.SortFunc(s.Addresses, func(a, b Endpoint) int { return strings.Compare(a.Addr, b.Addr) })
	r.cc.UpdateState(s)
}

func (r *Resolver) Close() { r.stop(); r.wg.Wait() }

type roundRobin struct {
	state atomic.Pointer[State]
	next  atomic.Uint32
	seen  chan int
}

func (b *roundRobin) UpdateState(s State) error {
	b.state.Store(&s)
	b.seen <- len(s.Addresses)
	return nil
}
func (b *roundRobin) ReportError(err error) { fmt.Println("resolver:", err) }
func (b *roundRobin) Pick() (Endpoint, error) {
	s := b.state.Load()
	if s == nil || len(s.Addresses) == 0 {
		return Endpoint{}, errors.New("no available endpoints")
	}
	return s.Addresses[int(b.next.Add(1)-1)%len(s.Addresses)], nil
}

func weighted(eps []Endpoint, r *rand.Rand) string {
	total := 0
	for _, e := range eps {
		total += e.Weight
	}
	n := r.IntN(total)
	for _, e := range eps {
		if n -= e.Weight; n < 0 {
			return e.Addr
		}
	}
	return ""
}

func main() {
	h := slog.NewTextHandler(os.Stdout, &slog.HandlerOptions{ReplaceAttr: func(_ []string, a slog.Attr) slog.Attr {
		if a.Key == slog.TimeKey {
			return slog.Attr{}
		}
		return a
	}})
	logger := slog.New(h).With("service", "greeter")
	cli, err := clientv3.New(clientv3.Config{Endpoints: []string{"127.0.0.1:2379"}, DialTimeout: 5 * time.Second})
	if err != nil {
		logger.Error("no client", "err", err)
		os.Exit(1)
	}
	defer cli.Close()
	_, err = Build(cli, "dns:greeter", nil)
	fmt.Println(err)
	lb := &roundRobin{seen: make(chan int, 10)}
	res, err := Build(cli, "etcd:///greeter", lb)
	fmt.Println(<-lb.seen, err)
	_, err = lb.Pick()
	fmt.Println(err)
	var regs []*Registrar
	for i, port := range []int{8001, 8002, 8003} {
		reg := &Registrar{cli: cli, service: "greeter", ep: Endpoint{fmt.Sprint("10.0.0.1:", port), i + 1, nil}, ttl: 5, log: logger}
		if err := reg.Register(context.Background()); err != nil {
			logger.Error("register", "err", err)
		}
		regs = append(regs, reg)
		fmt.Println("known:", <-lb.seen)
	}
	for range 4 {
		ep, _ := lb.Pick()
		fmt.Print(ep.Addr, " ")
	}
	fmt.Println()
	rng, hits := rand.New(rand.NewPCG(1, 2)), map[string]int{}
	for range 600 {
		hits[weighted(lb.state.Load().Addresses, rng)]++
	}
	fmt.Println(hits)
	fmt.Println(regs[1].Deregister(), <-lb.seen)
	cli.Put(context.TODO(), "/services/greeter/bad", "{oops")
	fmt.Println(<-lb.seen)
	ep, _ := lb.Pick()
	fmt.Printf("%+v\n", ep)
	res.Close()
	for _, reg := range []*Registrar{regs[0], regs[2]} {
		fmt.Println(reg.Deregister())
	}
}
