package namespace

import (
	"context"
	"strings"

	clientv3 "go.etcd.io/etcd/client/v3"
)

type leasePrefix struct {
	clientv3.Lease
	pfx string
}

func NewLease(l clientv3.Lease, prefix string) clientv3.Lease { return &leasePrefix{l, prefix} }

// TimeToLive names only the keys with the prefix.
func (l *leasePrefix) TimeToLive(ctx context.Context, id clientv3.LeaseID, opts ...clientv3.LeaseOption) (*clientv3.LeaseTimeToLiveResponse, error) {
	resp, err := l.Lease.TimeToLive(ctx, id, opts...)
	if err != nil {
		return nil, err
	}
	var keys [][]byte
	for _, key := range resp.Keys {
		if strings.HasPrefix(string(key), l.pfx) {
			keys = append(keys, key[len(l.pfx):])
		}
	}
	resp.Keys = keys
	return resp, nil
}
