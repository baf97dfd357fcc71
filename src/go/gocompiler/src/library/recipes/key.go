// Package recipe has queues, barriers and a read-write lock. tests/data/goprograms/recipes.go
// compares its requests with those of the real package.
package recipe

import (
	"context"
	"errors"
	"strconv"
	"time"

	"go.etcd.io/etcd/api/v3/mvccpb"
	v3 "go.etcd.io/etcd/client/v3"
)

var (
	ErrKeyExists      = errors.New("key already exists")
	ErrWaitMismatch   = errors.New("unexpected wait result")
	ErrTooManyClients = errors.New("too many clients")
	ErrNoWatcher      = errors.New("no watcher channel")
)

// No recipe has a deadline.
var forever = context.TODO()

// RemoteKV is a key that this client has created.
type RemoteKV struct {
	client     *v3.Client
	key, value string
	revision   int64
}

type EphemeralKV struct{ RemoteKV }

func (r *RemoteKV) Key() string     { return r.key }
func (r *RemoteKV) Value() string   { return r.value }
func (r *RemoteKV) Revision() int64 { return r.revision }

func (r *RemoteKV) Put(value string) error {
	_, err := r.client.Put(forever, r.key, value)
	return err
}

// Delete sends its request only once. After a failure, a second call returns nil and leaves the key.
func (r *RemoteKV) Delete() (err error) {
	if r.client != nil {
		_, err = r.client.Delete(forever, r.key)
		r.client = nil
	}
	return err
}

// create writes a key unless it exists.
func create(client *v3.Client, key, value string, lease v3.LeaseID) (*RemoteKV, error) {
	resp, err := client.Txn(forever).
		If(v3.Compare(v3.Version(key), "=", 0)).
		Then(v3.OpPut(key, value, v3.WithLease(lease))).
		Commit()
	switch {
	case err != nil:
		return nil, err
	case !resp.Succeeded:
		return nil, ErrKeyExists
	}
	return &RemoteKV{client, key, value, resp.Header.Revision}, nil
}

// createUnder writes a new key that is named after the current time.
func createUnder(client *v3.Client, prefix, value string, lease v3.LeaseID) (*RemoteKV, error) {
	for {
		created, err := create(client, prefix+"/"+strconv.FormatInt(time.Now().UnixNano(), 10), value, lease)
		if err != ErrKeyExists {
			return created, err
		}
	}
}

func WaitEvents(c *v3.Client, key string, rev int64, types []mvccpb.Event_EventType) (*v3.Event, error) {
	return await(c, key, types, v3.WithRev(rev)), nil
}

func WaitPrefixEvents(c *v3.Client, prefix string, rev int64, types []mvccpb.Event_EventType) (*v3.Event, error) {
	return await(c, prefix, types, v3.WithRev(rev), v3.WithPrefix()), nil
}

var (
	put      = []mvccpb.Event_EventType{mvccpb.PUT}
	deletion = []mvccpb.Event_EventType{mvccpb.DELETE}
)

// await waits for an event of each type in turn, and returns the last one, or nil if the watch ends first.
func await(client *v3.Client, key string, types []mvccpb.Event_EventType, opts ...v3.OpOption) *v3.Event {
	ctx, stop := context.WithCancel(forever)
	defer stop()
	for resp := range client.Watch(ctx, key, opts...) {
		for _, event := range resp.Events {
			if event.Type != types[0] {
				continue
			}
			if types = types[1:]; len(types) == 0 {
				return event
			}
		}
	}
	return nil
}
