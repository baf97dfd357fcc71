// Uses each recipe, and prints its results, its requests and the changes that it made.
package main

import (
	"context"
	"fmt"
	"regexp"
	"time"

	"go.etcd.io/etcd/api/v3/mvccpb"
	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/client/v3/concurrency"
	recipe "go.etcd.io/etcd/client/v3/experimental/recipes"
)

var timestamp = regexp.MustCompile(`[0-9]{19}`)

func show(values ...any) { fmt.Print(timestamp.ReplaceAllString(fmt.Sprintln(values...), "TIME")) }

type tracedKV struct{ clientv3.KV }

func (kv tracedKV) Get(ctx context.Context, key string, opts ...clientv3.OpOption) (*clientv3.GetResponse, error) {
	op := clientv3.OpGet(key, opts...)
	resp, err := kv.KV.Get(ctx, key, opts...)
	show("  get", key, string(op.RangeBytes()), "max mod", op.MaxModRev(), "returns", len(resp.Kvs), "of", resp.Count)
	return resp, err
}

type tracedWatcher struct{ clientv3.Watcher }

func (w tracedWatcher) Watch(ctx context.Context, key string, opts ...clientv3.OpOption) clientv3.WatchChan {
	op := clientv3.OpGet(key, opts...)
	show("  watch", key, string(op.RangeBytes()), "from", op.Rev())
	return w.Watcher.Watch(ctx, key, opts...)
}

func connect() (*clientv3.Client, *concurrency.Session) {
	cli, err := clientv3.NewFromURL("127.0.0.1:2379")
	if err != nil {
		panic(err)
	}
	session, err := concurrency.NewSession(cli)
	if err != nil {
		panic(err)
	}
	return cli, session
}

// later runs the steps in turn, after the caller has had time to block.
func later(steps ...func() error) {
	for i, step := range steps {
		time.AfterFunc(time.Duration(i+1)*time.Second, func() {
			show("  the other client acts")
			if err := step(); err != nil {
				show(err)
			}
		})
	}
}

func main() {
	cli, session := connect()
	other, otherSession := connect()
	cli.KV, cli.Watcher = tracedKV{cli.KV}, tracedWatcher{cli.Watcher}

	queue := recipe.NewQueue(cli, "jobs")
	show("enqueue", queue.Enqueue("b"), queue.Enqueue("a"))
	show(queue.Dequeue())
	show(queue.Dequeue())
	later(func() error { return recipe.NewQueue(other, "jobs").Enqueue("late") })
	show(queue.Dequeue())

	urgent := recipe.NewPriorityQueue(cli, "mail")
	show("enqueue", urgent.Enqueue("slow", 300), urgent.Enqueue("fast", 7), urgent.Enqueue("fast too", 7))
	for range 3 {
		show(urgent.Dequeue())
	}
	later(func() error { return recipe.NewPriorityQueue(other, "mail").Enqueue("late", 7) })
	show(urgent.Dequeue())

	gate := recipe.NewBarrier(cli, "gate")
	show("open gate", gate.Wait())
	show("hold", gate.Hold(), gate.Hold())
	later(recipe.NewBarrier(other, "gate").Release)
	show("wait", gate.Wait())
	// The 3.5.1 client misses the release if anything was written after Hold.
	gate.Hold()
	other.Put(other.Ctx(), "unrelated", "")
	later(gate.Release)
	go func() { show("wait after another write", gate.Wait()) }()
	time.Sleep(2 * time.Second)

	lock, otherLock := recipe.NewRWMutex(session, "doc"), recipe.NewRWMutex(otherSession, "doc")
	show("two readers", otherLock.RLock(), lock.RLock(), lock.RUnlock(), lock.RUnlock())
	later(otherLock.RUnlock)
	show("writer", lock.Lock(), lock.Unlock())
	otherLock.Lock()
	later(otherLock.Unlock)
	show("reader", lock.RLock(), lock.RUnlock())

	first, second := recipe.NewDoubleBarrier(session, "one", 2), recipe.NewDoubleBarrier(otherSession, "one", 2)
	later(second.Enter, second.Leave)
	show("enter first", first.Enter())
	show("leave first", first.Leave())

	first, second = recipe.NewDoubleBarrier(otherSession, "two", 2), recipe.NewDoubleBarrier(session, "two", 2)
	go first.Enter()
	time.Sleep(time.Second)
	show("enter second", second.Enter())
	later(first.Leave)
	show("leave second", second.Leave())
	show("alone", recipe.NewDoubleBarrier(session, "solo", 1).Enter())
	show("full", recipe.NewDoubleBarrier(session, "solo", 1).Enter())

	event, err := recipe.WaitPrefixEvents(cli, "jobs", 1, []mvccpb.Event_EventType{mvccpb.DELETE, mvccpb.PUT})
	show(string(event.Kv.Value), err)
	for _, event := range (<-other.Watch(other.Ctx(), "", clientv3.WithPrefix(), clientv3.WithRev(1))).Events {
		show(event.Kv.ModRevision, event.Type, string(event.Kv.Key), string(event.Kv.Value), event.Kv.Lease != 0)
	}
}
