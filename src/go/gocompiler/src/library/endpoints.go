// Package endpoints stores the addresses of a service as JSON, under the prefix TARGET/.
package endpoints

import (
	"context"
	"encoding/json"
	"errors"
	"strings"

	"go.etcd.io/etcd/api/v3/mvccpb"
	clientv3 "go.etcd.io/etcd/client/v3"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"
)

type (
	Operation       uint8
	Key2EndpointMap map[string]Endpoint
	WatchChannel    <-chan []*Update
)

const (
	Add Operation = iota
	Delete
)

type Endpoint struct {
	Addr     string
	Metadata any
}

type Update struct {
	Op       Operation
	Key      string
	Endpoint Endpoint
}

type UpdateWithOpts struct {
	Update
	Opts []clientv3.OpOption
}

func NewAddUpdateOpts(key string, endpoint Endpoint, opts ...clientv3.OpOption) *UpdateWithOpts {
	return &UpdateWithOpts{Update{Add, key, endpoint}, opts}
}

func NewDeleteUpdateOpts(key string, opts ...clientv3.OpOption) *UpdateWithOpts {
	return &UpdateWithOpts{Update{Delete, key, Endpoint{}}, opts}
}

type Manager interface {
	Update(ctx context.Context, updates []*UpdateWithOpts) error
	AddEndpoint(ctx context.Context, key string, endpoint Endpoint, opts ...clientv3.OpOption) error
	DeleteEndpoint(ctx context.Context, key string, opts ...clientv3.OpOption) error
	List(ctx context.Context) (Key2EndpointMap, error)
	NewWatchChannel(ctx context.Context) (WatchChannel, error)
}

// record is the stored value.
type record struct {
	Op       Operation
	Addr     string
	Metadata any
}

type manager struct {
	client *clientv3.Client
	// 3.5.1 reads without the slash, and so also finds services whose names are longer.
	writePrefix, readPrefix string
}

func NewManager(client *clientv3.Client, target string) (Manager, error) {
	switch {
	case client == nil:
		return nil, errors.New("invalid etcd client")
	case target == "":
		return nil, errors.New("invalid target")
	}
	return &manager{client, target + "/", target}, nil       // until 3.7
	return &manager{client, target + "/", target + "/"}, nil // since 3.7
}

func (m *manager) AddEndpoint(ctx context.Context, key string, endpoint Endpoint, opts ...clientv3.OpOption) error {
	return m.Update(ctx, []*UpdateWithOpts{NewAddUpdateOpts(key, endpoint, opts...)})
}

func (m *manager) DeleteEndpoint(ctx context.Context, key string, opts ...clientv3.OpOption) error {
	return m.Update(ctx, []*UpdateWithOpts{NewDeleteUpdateOpts(key, opts...)})
}

func (m *manager) Update(ctx context.Context, updates []*UpdateWithOpts) (err error) {
	ops := make([]clientv3.Op, len(updates))
	for i, update := range updates {
		if ops[i], err = m.toOp(update); err != nil {
			return status.Error(codes.InvalidArgument, err.Error())
		}
	}
	_, err = m.client.Txn(ctx).Then(ops...).Commit()
	return err
}

func (m *manager) toOp(u *UpdateWithOpts) (none clientv3.Op, err error) {
	switch {
	case !strings.HasPrefix(u.Key, m.writePrefix):
		return none, errors.New("endpoints: endpoint key should be prefixed with '" + m.writePrefix + "' got: '" + u.Key + "'")
	case u.Op == Delete:
		return clientv3.OpDelete(u.Key, u.Opts...), nil
	case u.Op != Add:
		return none, errors.New("endpoints: bad update op")
	}
	value, err := json.Marshal(record{Add, u.Endpoint.Addr, u.Endpoint.Metadata})
	return clientv3.OpPut(u.Key, string(value), u.Opts...), err
}

// appendAdded leaves out a key whose value is not an endpoint.
func appendAdded(updates []*Update, kv *mvccpb.KeyValue) []*Update {
	var stored record
	if json.Unmarshal(kv.Value, &stored) != nil {
		return updates
	}
	return append(updates, &Update{Add, string(kv.Key), Endpoint{stored.Addr, stored.Metadata}})
}

func (m *manager) read(ctx context.Context) (present []*Update, revision int64, err error) {
	resp, err := m.client.Get(ctx, m.readPrefix, clientv3.WithPrefix(), clientv3.WithSerializable())
	if err != nil {
		return nil, 0, err
	}
	for _, kv := range resp.Kvs {
		present = appendAdded(present, kv)
	}
	return present, resp.Header.Revision, nil
}

func (m *manager) List(ctx context.Context) (Key2EndpointMap, error) {
	present, _, err := m.read(ctx)
	if err != nil {
		return nil, err
	}
	byKey := Key2EndpointMap{}
	for _, update := range present {
		byKey[update.Key] = update.Endpoint
	}
	return byKey, nil
}

func (m *manager) NewWatchChannel(ctx context.Context) (WatchChannel, error) {
	present, revision, err := m.read(ctx)
	if err != nil {
		return nil, err
	}
	batches := make(chan []*Update, 1)
	send := func(batch []*Update) {
		if batch != nil {
			batches <- batch
		}
	}
	send(present)
	go func() {
		defer close(batches)
		for resp := range m.client.Watch(ctx, m.readPrefix, clientv3.WithPrefix(), clientv3.WithRev(revision+1)) {
			var batch []*Update
			for _, event := range resp.Events {
				if event.Type == mvccpb.DELETE {
					batch = append(batch, &Update{Op: Delete, Key: string(event.Kv.Key)})
				} else {
					batch = appendAdded(batch, event.Kv)
				}
			}
			send(batch)
		}
	}()
	return batches, nil
}
