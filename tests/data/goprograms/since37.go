package main

import (
	"context"
	"fmt"
	"io"
	"time"

	"go.etcd.io/etcd/api/v3/mvccpb"
	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/client/v3/clientv3util"
	"go.etcd.io/etcd/client/v3/concurrency"
	"go.etcd.io/etcd/client/v3/namespace"
)

// What client 3.7 has and 3.5 lacks.

func main() {
	_, err := clientv3.New(clientv3.Config{Endpoints: []string{"127.0.0.1:2379"}, Token: "t", Username: "u"})
	fmt.Println(err)
	cli, err := clientv3.New(clientv3.Config{Endpoints: []string{"127.0.0.1:2379"}, AutoSyncInterval: time.Second,
		MaxUnaryRetries: 3, BackoffWaitBetween: 50 * time.Millisecond})
	if err != nil {
		panic(err)
	}
	ctx := context.Background()
	members, err := cli.MemberList(ctx, clientv3.WithSerializable())
	fmt.Println(len(members.Members), err)
	_, err = cli.Downgrade(ctx, clientv3.DowngradeValidate, "3.6")
	fmt.Println(err)
	_, err = cli.Downgrade(ctx, 7, "3.6")
	fmt.Println(err)
	if shot, err := cli.SnapshotWithVersion(ctx); err == nil {
		n, end := 0, error(nil)
		for buffer := make([]byte, 4096); end == nil; {
			var read int
			read, end = shot.Snapshot.Read(buffer)
			n += read
		}
		fmt.Println(shot.Version, n > 10000, end == io.EOF, shot.Snapshot.Close())
	}

	kv := namespace.NewKV(cli.KV, "app/")
	watched := namespace.NewWatcher(cli.Watcher, "app/").Watch(ctx, "", clientv3.WithPrefix())
	kv.Put(ctx, "a", "1")
	missing := clientv3util.KeyMissing("b")
	txn, err := kv.Txn(ctx).If(clientv3util.KeyExists("a"), missing).Then(clientv3.OpPut("b", "2"), clientv3.OpGet("a")).Commit()
	fmt.Println(txn.Succeeded, txn.Responses[1].GetResponseRange().GetKvs(), err)
	stream, err := cli.GetStream(ctx, "app/", clientv3.WithPrefix())
	all, failed := clientv3.GetStreamToGetResponse(stream)
	fmt.Println(all.Count, len(all.Kvs), err, failed)
	_, err = kv.Put(ctx, "", "")
	fmt.Println(err)
	for i := 0; i < 2; i++ {
		for _, ev := range (<-watched).Events {
			fmt.Println(ev.Type == mvccpb.Event_PUT, string(ev.Kv.Key), ev.IsCreate())
		}
	}
	_, err = cli.Get(ctx, "a", clientv3.WithSort(9, clientv3.SortDescend))
	fmt.Println(err)

	session, err := concurrency.NewSession(cli, concurrency.WithTTL(5))
	if err != nil {
		panic(err)
	}
	mutex := concurrency.NewMutex(session, "lock")
	fmt.Println(mutex.Unlock(ctx), mutex.Lock(ctx), mutex.Unlock(ctx), mutex.Unlock(ctx) == concurrency.ErrLockReleased)
	election := concurrency.NewElection(session, "lead")
	fmt.Println(election.Campaign(ctx, "me"))
	led := <-election.Observe(ctx)
	fmt.Println(string(led.Kvs[0].Value))
	session.Close()
	<-session.Ctx().Done()
	fmt.Println(session.Ctx().Err())

	rch := cli.Watch(ctx, "far")
	fmt.Println(cli.RequestProgress(ctx))
	notice := <-rch
	fmt.Println(notice.IsProgressNotify(), notice.Header.Revision == led.Header.Revision+1)
	time.Sleep(1200 * time.Millisecond)
	fmt.Println(len(cli.Endpoints()))
}
