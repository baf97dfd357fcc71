// One call of each kind, and how each fails.
package main

import (
	"context"
	"errors"
	"fmt"
	"log"
	"strings"
	"time"

	"go.etcd.io/etcd/api/v3/mvccpb"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/client/v3/clientv3util"
	"go.etcd.io/etcd/client/v3/namespace"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"
)

const (
	dialTimeout    = 2 * time.Second
	requestTimeout = 10 * time.Second
)

var endpoints = []string{"localhost:2379", "localhost:22379", "http://localhost:32379"}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}

func putGet(ctx context.Context, kv clientv3.KV) {
	for i := range 5 {
		_, err := kv.Put(ctx, fmt.Sprintf("sample_%d", i), strings.Repeat("x", i+1))
		check(err)
	}
	resp, err := kv.Get(ctx, "sample_", clientv3.WithPrefix(), clientv3.WithSort(clientv3.SortByKey, clientv3.SortDescend), clientv3.WithLimit(3))
	check(err)
	for i, ev := range resp.Kvs {
		fmt.Printf("%d %s : %s (v%d)\n", i, ev.Key, ev.Value, ev.Version)
	}
	fmt.Println(resp.Count, resp.More, len(resp.Kvs))
	// page by page
	key, pages := "sample_", 0
	for {
		r, err := kv.Get(ctx, key, clientv3.WithRange(clientv3.GetPrefixRangeEnd("sample_")), clientv3.WithLimit(2), clientv3.WithKeysOnly())
		check(err)
		pages++
		for _, k := range r.Kvs {
			fmt.Print(string(k.Key), string(k.Value), " ")
		}
		if !r.More {
			break
		}
		key = string(r.Kvs[len(r.Kvs)-1].Key) + "\x00"
	}
	fmt.Println("pages:", pages)
	d, err := kv.Delete(ctx, "sample_", clientv3.WithPrefix(), clientv3.WithPrevKV())
	check(err)
	fmt.Println("deleted", d.Deleted, string(d.PrevKvs[0].Key))
}

func txn(ctx context.Context, cli *clientv3.Client) {
	_, err := cli.Put(ctx, "key", "xyz")
	check(err)
	resp, err := cli.Txn(ctx).
		If(clientv3.Compare(clientv3.Value("key"), ">", "abc"), clientv3util.KeyExists("key")).
		Then(clientv3.OpPut("key", "XYZ", clientv3.WithPrevKV()), clientv3.OpGet("key"), clientv3.OpDelete("none")).
		Else(clientv3.OpPut("key", "ABC")).
		Commit()
	check(err)
	fmt.Println("succeeded:", resp.Succeeded)
	for _, r := range resp.Responses {
		switch {
		case r.GetResponsePut() != nil:
			fmt.Printf("put, was %s\n", r.GetResponsePut().PrevKv.Value)
		case r.GetResponseRange() != nil:
			fmt.Printf("get %s\n", r.GetResponseRange().Kvs[0].Value)
		default:
			fmt.Println("deleted", r.GetResponseDeleteRange().GetDeleted())
		}
	}
	_, err = cli.Txn(ctx).Then(clientv3.OpPut("a", "1"), clientv3.OpPut("a", "2")).Commit()
	fmt.Println(err, err == rpctypes.ErrDuplicateKey)
	ops := []clientv3.Op{clientv3.OpPut("put-key", "123"), clientv3.OpGet("put-key"), clientv3.OpPut("put-key", "456")}
	for _, op := range ops {
		_, err := cli.Do(ctx, op)
		check(err)
	}
}

func failures(cli *clientv3.Client) {
	ctx, cancel := context.WithTimeout(context.Background(), requestTimeout)
	defer cancel()
	_, err := cli.Put(ctx, "", "sample_value")
	switch {
	case errors.Is(err, context.Canceled):
		fmt.Println("ctx is canceled by another routine")
	case errors.Is(err, rpctypes.ErrEmptyKey):
		fmt.Printf("client-side error: %v\n", err)
	default:
		fmt.Println("bad cluster endpoints:", err)
	}
	short, cancel2 := context.WithTimeout(ctx, time.Nanosecond)
	defer cancel2()
	_, err = cli.Get(short, "a")
	fmt.Println(err, status.Code(err) == codes.DeadlineExceeded, errors.Is(err, context.DeadlineExceeded))
	resp, err := cli.Get(ctx, "key")
	check(err)
	rev := resp.Header.Revision
	_, err = cli.Compact(ctx, rev)
	check(err)
	_, err = cli.Get(ctx, "key", clientv3.WithRev(rev-1))
	fmt.Println(err, err == rpctypes.ErrCompacted)
	_, err = cli.Get(ctx, "key", clientv3.WithRev(rev+100))
	var ee rpctypes.EtcdError
	fmt.Println(errors.As(err, &ee), ee.Code(), ee.Error())
	_, err = cli.Put(ctx, "k", "v", clientv3.WithLease(12345))
	fmt.Println(err)
	_, err = cli.TimeToLive(ctx, 99)
	fmt.Println(err)
}

func main() {
	cli, err := clientv3.New(clientv3.Config{Endpoints: endpoints, DialTimeout: dialTimeout})
	check(err)
	defer cli.Close()
	ctx := context.Background()
	putGet(ctx, clientv3.NewKV(cli))
	txn(ctx, cli)
	failures(cli)

	un := *cli
	un.KV = namespace.NewKV(cli.KV, "my-prefix/")
	un.Watcher = namespace.NewWatcher(cli.Watcher, "my-prefix/")
	un.Lease = namespace.NewLease(cli.Lease, "my-prefix/")
	wctx, stop := context.WithCancel(ctx)
	wch := un.Watch(clientv3.WithRequireLeader(wctx), "", clientv3.WithPrefix(), clientv3.WithPrevKV(), clientv3.WithCreatedNotify())
	fmt.Println("created", (<-wch).Created)
	un.Put(ctx, "abc", "123")
	un.Put(ctx, "abc", "456")
	un.Delete(ctx, "abc")
	for n := 0; n < 3; {
		for _, ev := range (<-wch).Events {
			old := "-"
			if ev.PrevKv != nil {
				old = string(ev.PrevKv.Value)
			}
			fmt.Printf("%s %q : %q was %s create=%t modify=%t\n", ev.Type, ev.Kv.Key, ev.Kv.Value, old, ev.IsCreate(), ev.IsModify())
			if ev.Type == mvccpb.DELETE {
				stop()
			}
			n++
		}
	}
	_, ok := <-wch
	fmt.Println("open:", ok)
	lease, err := cli.Grant(ctx, 5)
	check(err)
	_, err = cli.Put(ctx, "foo", "bar", clientv3.WithLease(lease.ID))
	check(err)
	ka, err := cli.KeepAliveOnce(ctx, lease.ID)
	check(err)
	ttl, err := cli.TimeToLive(ctx, lease.ID, clientv3.WithAttachedKeys())
	check(err)
	fmt.Println(ka.TTL, ttl.GrantedTTL, len(ttl.Keys), string(ttl.Keys[0]))
	_, err = cli.Revoke(ctx, lease.ID)
	check(err)
	gresp, err := cli.Get(ctx, "foo")
	check(err)
	fmt.Println("keys:", len(gresp.Kvs))
	members, err := cli.MemberList(ctx)
	check(err)
	var names []string
	for _, m := range members.Members {
		names = append(names, m.Name)
	}
	fmt.Println(len(names), cli.Endpoints(), cli.Username == "")
}
