package namespace

import (
	"context"

	clientv3 "go.etcd.io/etcd/client/v3"
)

type watcherPrefix struct {
	clientv3.Watcher
	pfx  string
	stop chan struct{}
}

func NewWatcher(w clientv3.Watcher, prefix string) clientv3.Watcher {
	return &watcherPrefix{w, prefix, make(chan struct{})}
}

func (w *watcherPrefix) Watch(ctx context.Context, key string, opts ...clientv3.OpOption) clientv3.WatchChan {
	op := clientv3.OpGet(key, opts...)
	begin, end := interval(w.pfx, []byte(key), op.RangeBytes())
	if end != nil {
		opts = append(opts, clientv3.WithRange(string(end)))
	}
	in, out := w.Watcher.Watch(ctx, string(begin), opts...), make(chan clientv3.WatchResponse)
	go func() {
		defer close(out)
		for wr := range in {
			for _, ev := range wr.Events {
				ev.Kv.Key = ev.Kv.Key[len(w.pfx):]
				if ev.PrevKv != nil {
					ev.PrevKv.Key = ev.Kv.Key
				}
			}
			select {
			case out <- wr:
			case <-ctx.Done():
				return
			case <-w.stop:
				return
			}
		}
	}()
	return out
}

func (w *watcherPrefix) Close() error {
	err := w.Watcher.Close()
	select {
	case <-w.stop:
	default:
		close(w.stop)
	}
	return err
}
