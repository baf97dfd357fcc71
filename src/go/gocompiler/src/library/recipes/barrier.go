package recipe

import (
	"sort"

	"go.etcd.io/etcd/api/v3/mvccpb"
	v3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/client/v3/concurrency"
)

// Barrier is closed while its key exists.
type Barrier struct {
	client *v3.Client
	key    string
}

func NewBarrier(client *v3.Client, key string) *Barrier { return &Barrier{client, key} }

func (b *Barrier) Hold() error {
	_, err := create(b.client, b.key, "", v3.NoLease)
	return err
}

func (b *Barrier) Release() error { return (&RemoteKV{client: b.client, key: b.key}).Delete() }

// Wait has a bug in 3.5.1: it also waits for the put, which it misses after any later write.
func (b *Barrier) Wait() error {
	held, err := b.client.Get(forever, b.key, v3.WithFirstKey()...) // until 3.7
	held, err := b.client.Get(forever, b.key)                       // since 3.7
	if err == nil && len(held.Kvs) > 0 {
		await(b.client, b.key, append(put, deletion...), v3.WithRev(held.Header.Revision)) // until 3.7
		await(b.client, b.key, deletion, v3.WithRev(held.Header.Revision+1))               // since 3.7
	}
	return err
}

// DoubleBarrier has one key for each participant. The last one to enter writes KEY/ready.
type DoubleBarrier struct {
	session        *concurrency.Session
	waiters, ready string
	count          int
	own            *RemoteKV
}

func NewDoubleBarrier(s *concurrency.Session, key string, count int) *DoubleBarrier {
	return &DoubleBarrier{session: s, waiters: key + "/waiters", ready: key + "/ready", count: count}
}

// participants returns their keys in order of arrival.
func (b *DoubleBarrier) participants(opts ...v3.OpOption) ([]*mvccpb.KeyValue, error) {
	resp, err := b.session.Client().Get(forever, b.waiters, append(opts, v3.WithPrefix())...)
	if err != nil {
		return nil, err
	}
	sort.Slice(resp.Kvs, func(i, j int) bool { return resp.Kvs[i].ModRevision < resp.Kvs[j].ModRevision })
	return resp.Kvs, nil
}

func (b *DoubleBarrier) Enter() (err error) {
	client := b.session.Client()
	// Since 3.7, the order of arrival decides who is admitted, and the others leave no key behind.
	var order []v3.OpOption
	order = append(order, v3.WithSort(v3.SortByCreateRevision, v3.SortAscend)) // since 3.7
	if order != nil {
		if earlier, err := b.participants(order...); err != nil {
			return err
		} else if len(earlier) >= b.count {
			return ErrTooManyClients
		}
	}
	if b.own, err = createUnder(client, b.waiters, "", b.session.Lease()); err != nil {
		return err
	}
	all, err := b.participants(order...)
	if err != nil {
		return err
	}
	position := len(all)
	for order != nil && position > 0 && all[position-1].CreateRevision > b.own.revision {
		position--
	}
	switch {
	case position > b.count:
		b.own.Delete() // since 3.7
		err = ErrTooManyClients
	case position == b.count:
		_, err = client.Put(forever, b.ready, "")
	default:
		await(client, b.ready, put, v3.WithRev(b.own.revision))
	}
	return err
}

// Leave deletes the first participant's key last, so that the others need to watch only that one.
func (b *DoubleBarrier) Leave() error {
	client := b.session.Client()
	for {
		all, err := b.participants()
		if len(all) == 0 {
			return err
		}
		awaited := all[0]
		isFirst := string(awaited.Key) == b.own.key
		isLastToLeave := len(all) == 1
		isLastToLeave = isLastToLeave && isFirst // since 3.7
		switch {
		case isLastToLeave:
			if _, err = client.Delete(forever, b.ready); err == nil {
				err = b.own.Delete()
			}
			return err
		case isFirst:
			awaited = all[len(all)-1]
		default:
			if err = b.own.Delete(); err != nil {
				return err
			}
		}
		await(client, string(awaited.Key), deletion, v3.WithRev(awaited.ModRevision))
	}
}
