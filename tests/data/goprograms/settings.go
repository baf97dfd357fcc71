// Settings that follow their keys: typed values with defaults, each change told to whoever asked.
package main

import (
	"context"
	"fmt"
	"log"
	"os"
	"sort"
	"strconv"
	"strings"
	"sync/atomic"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
)

const prefix = "/config/app/"

type Value[T any] struct {
	name  string
	now   atomic.Pointer[T]
	usual T
	parse func(string) (T, error)
	heard []func(old, now T)
}

type setting interface {
	set(text string) error
	reset()
	fmt.Stringer
}

type Config struct {
	all map[string]setting
	rev int64
}

func Define[T any](c *Config, name string, usual T, parse func(string) (T, error)) *Value[T] {
	v := &Value[T]{name: name, usual: usual, parse: parse}
	v.now.Store(&usual)
	if c.all == nil {
		c.all = map[string]setting{}
	}
	c.all[name] = v
	return v
}

func (v *Value[T]) Get() T                      { return *v.now.Load() }
func (v *Value[T]) OnChange(f func(old, now T)) { v.heard = append(v.heard, f) }
func (v *Value[T]) String() string              { return fmt.Sprintf("%s=%v", v.name, v.Get()) }

func (v *Value[T]) change(to T) {
	old := v.now.Swap(&to)
	for _, f := range v.heard {
		f(*old, to)
	}
}

func (v *Value[T]) reset() { v.change(v.usual) }

func (v *Value[T]) set(text string) error {
	to, err := v.parse(text)
	if err != nil {
		return fmt.Errorf("%s: %w", v.name, err)
	}
	v.change(to)
	return nil
}

func (c *Config) Load(ctx context.Context, cli *clientv3.Client) error {
	got, err := cli.Get(ctx, prefix, clientv3.WithPrefix(), clientv3.WithSort(clientv3.SortByKey, clientv3.SortAscend))
	if err != nil {
		return err
	}
	for _, kv := range got.Kvs {
		if s, ok := c.all[strings.TrimPrefix(string(kv.Key), prefix)]; !ok {
			fmt.Fprintf(os.Stderr, "unknown setting %q\n", kv.Key)
		} else if err := s.set(string(kv.Value)); err != nil {
			return err
		}
	}
	c.rev = got.Header.Revision
	return nil
}

func (c *Config) Follow(ctx context.Context, cli *clientv3.Client, told chan<- error) {
	defer close(told)
	for resp := range cli.Watch(ctx, prefix, clientv3.WithPrefix(), clientv3.WithRev(c.rev+1), clientv3.WithPrevKV()) {
		for _, ev := range resp.Events {
			s := c.all[string(ev.Kv.Key[len(prefix):])]
			switch {
			case s == nil:
				told <- fmt.Errorf("unknown %s", ev.Kv.Key)
			case ev.Type == clientv3.EventTypeDelete:
				s.reset()
				told <- nil
			default:
				told <- s.set(string(ev.Kv.Value))
			}
		}
	}
}

func (c *Config) String() string {
	var all []string
	for _, s := range c.all {
		all = append(all, s.String())
	}
	sort.Strings(all)
	return strings.Join(all, " ")
}

func words(text string) ([]string, error) { return strings.Split(text, ","), nil }

func main() {
	cli, err := clientv3.New(clientv3.Config{Endpoints: []string{"127.0.0.1:2379"}, DialTimeout: 2 * time.Second})
	if err != nil {
		log.Fatal(err)
	}
	defer cli.Close()
	ctx, cancel := context.WithCancel(context.Background())
	var c Config
	timeout := Define(&c, "timeout", time.Second, time.ParseDuration)
	level := Define(&c, "level", 1, strconv.Atoi)
	hosts := Define(&c, "hosts", []string{"localhost"}, words)
	debug := Define(&c, "debug", false, strconv.ParseBool)
	for k, v := range map[string]string{"level": "3", "hosts": "a,b", "other": "?"} {
		if _, err := cli.Put(ctx, prefix+k, v); err != nil {
			log.Fatal(err)
		}
	}
	fmt.Println(c.Load(ctx, cli), &c)
	timeout.OnChange(func(old, now time.Duration) { fmt.Println("timeout", old, "→", now) })
	level.OnChange(func(old, now int) { fmt.Printf("level %+d\n", now-old) })
	hosts.OnChange(func(_, now []string) { fmt.Println(len(now), "hosts") })
	told := make(chan error)
	go c.Follow(ctx, cli, told)
	for _, change := range [][2]string{{"timeout", "1m30s"}, {"level", "x"}, {"level", "5"}, {"debug", "true"}, {"hosts", ""}, {"new", "1"}} {
		if _, err := cli.Put(ctx, prefix+change[0], change[1]); err != nil {
			log.Fatal(err)
		}
		if err := <-told; err != nil {
			fmt.Println("refused:", err)
		}
	}
	if _, err := cli.Delete(ctx, prefix+"l", clientv3.WithPrefix()); err != nil {
		log.Fatal(err)
	}
	fmt.Println(<-told, &c, debug.Get())
	cancel()
	_, open := <-told
	fmt.Println(open)
}
