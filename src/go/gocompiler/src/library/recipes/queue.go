package recipe

import (
	"fmt"
	"strconv"
	"strings"

	"go.etcd.io/etcd/api/v3/mvccpb"
	v3 "go.etcd.io/etcd/client/v3"
)

// Queue orders its items by revision.
type Queue struct {
	client *v3.Client
	prefix string
}

func NewQueue(client *v3.Client, keyPrefix string) *Queue { return &Queue{client, keyPrefix} }

func (q *Queue) Enqueue(value string) error {
	_, err := createUnder(q.client, q.prefix, value, v3.NoLease)
	return err
}

func (q *Queue) Dequeue() (string, error) { return take(q.client, q.prefix, v3.WithFirstRev()) }

// PriorityQueue orders its items by key: PREFIX/PRIORITY/SEQUENCE.
type PriorityQueue struct {
	client *v3.Client
	prefix string
}

func NewPriorityQueue(client *v3.Client, key string) *PriorityQueue {
	return &PriorityQueue{client, key + "/"}
}

func (q *PriorityQueue) Enqueue(value string, priority uint16) error {
	level := fmt.Sprintf("%s%05d", q.prefix, priority)
	// Every writer also writes this key, so that two of them cannot take one sequence number.
	guard := "__" + level
	for {
		last, err := q.client.Get(forever, level, v3.WithLastKey()...)
		if err != nil {
			return err
		}
		sequence := -1
		for _, item := range last.Kvs {
			key := string(item.Key)
			if sequence, err = strconv.Atoi(key[strings.LastIndex(key, "/")+1:]); err != nil {
				return err
			}
		}
		resp, err := q.client.Txn(forever).
			If(v3.Compare(v3.ModRevision(guard), "<", last.Header.Revision+1)).
			Then(v3.OpPut(guard, ""), v3.OpPut(fmt.Sprintf("%s/%016d", level, sequence+1), value)).
			Commit()
		if err != nil || resp.Succeeded {
			return err
		}
	}
}

func (q *PriorityQueue) Dequeue() (string, error) { return take(q.client, q.prefix, v3.WithFirstKey()) }

// take deletes the first item and returns its value. If there is none, it waits for one.
func take(client *v3.Client, prefix string, first []v3.OpOption) (string, error) {
	for {
		head, err := client.Get(forever, prefix, first...)
		if err != nil {
			return "", err
		}
		for _, item := range head.Kvs {
			if value, isLost, err := claim(client, item); !isLost {
				return value, err
			}
		}
		if !head.More {
			arrival := await(client, prefix, put, v3.WithRev(head.Header.Revision), v3.WithPrefix())
			if value, isLost, err := claim(client, arrival.Kv); !isLost {
				return value, err
			}
		}
	}
}

// claim deletes an item, unless another consumer was faster.
func claim(client *v3.Client, item *mvccpb.KeyValue) (value string, isLost bool, err error) {
	key := string(item.Key)
	resp, err := client.Txn(forever).
		If(v3.Compare(v3.ModRevision(key), "=", item.ModRevision)).
		Then(v3.OpDelete(key)).
		Commit()
	if err != nil {
		return "", false, err
	}
	return string(item.Value), !resp.Succeeded, nil
}
