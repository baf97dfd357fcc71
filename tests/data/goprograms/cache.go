package main

import (
	"context"
	"fmt"
	"sort"
	"strings"
	"sync"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
)

type entry struct {
	value string
	rev   int64
}

// Cache answers reads from memory and follows the cluster.
type Cache struct {
	mu      sync.RWMutex
	entries map[string]entry
	rev     int64
	changed *sync.Cond
}

func NewCache(ctx context.Context, cli *clientv3.Client, prefix string) (*Cache, error) {
	c := &Cache{entries: map[string]entry{}}
	c.changed = sync.NewCond(c.mu.RLocker())
	now, err := cli.Get(ctx, prefix, clientv3.WithPrefix())
	if err != nil {
		return nil, err
	}
	for _, kv := range now.Kvs {
		c.entries[string(kv.Key)] = entry{string(kv.Value), kv.ModRevision}
	}
	c.rev = now.Header.Revision
	go func() {
		for resp := range cli.Watch(ctx, prefix, clientv3.WithPrefix(), clientv3.WithRev(c.rev+1)) {
			c.apply(resp)
		}
	}()
	return c, nil
}

func (c *Cache) apply(resp clientv3.WatchResponse) {
	c.mu.Lock()
	for _, ev := range resp.Events {
		switch key := string(ev.Kv.Key); ev.Type {
		case clientv3.EventTypePut:
			c.entries[key] = entry{string(ev.Kv.Value), ev.Kv.ModRevision}
		case clientv3.EventTypeDelete:
			delete(c.entries, key)
		}
	}
	c.rev = resp.Header.Revision
	c.mu.Unlock()
	c.changed.Broadcast()
}

// Get waits until the cache has seen a revision.
func (c *Cache) Get(key string, atLeast int64) (string, bool) {
	c.mu.RLock()
	defer c.mu.RUnlock()
	for c.rev < atLeast {
		c.changed.Wait()
	}
	it, ok := c.entries[key]
	return it.value, ok
}

func (c *Cache) String() string {
	c.mu.RLock()
	defer c.mu.RUnlock()
	lines := make([]string, 0, len(c.entries))
	for key, it := range c.entries {
		lines = append(lines, fmt.Sprintf("%s=%s@%d", key, it.value, it.rev))
	}
	sort.Strings(lines)
	return strings.Join(lines, " ")
}

func main() {
	cli, err := clientv3.New(clientv3.Config{Endpoints: []string{"127.0.0.1:22379"}, DialTimeout: time.Second})
	if err != nil {
		panic(err)
	}
	defer cli.Close()
	ctx, cancel := context.WithCancel(context.Background())
	defer cancel()
	cli.Put(ctx, "cfg/a", "1")
	cache, err := NewCache(ctx, cli, "cfg/")
	if err != nil {
		panic(err)
	}
	fmt.Println(cache)
	put, _ := cli.Put(ctx, "cfg/b", "2")
	fmt.Println(cache.Get("cfg/b", put.Header.Revision))
	del, _ := cli.Delete(ctx, "cfg/a")
	value, ok := cache.Get("cfg/a", del.Header.Revision)
	fmt.Printf("%q %t\n", value, ok)
	fmt.Printf("%v\n", cache)
}
