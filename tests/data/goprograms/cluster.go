package main

import (
	"context"
	"fmt"
	"log"
	"sort"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
)

func main() {
	cli, err := clientv3.New(clientv3.Config{
		Endpoints:   []string{"http://127.0.0.1:2379", "http://127.0.0.1:22379", "http://127.0.0.1:32379"},
		DialTimeout: 2 * time.Second,
	})
	if err != nil {
		log.Fatal(err)
	}
	defer cli.Close()
	ctx, cancel := context.WithTimeout(context.Background(), 5*time.Second)
	defer cancel()
	list, err := cli.MemberList(ctx)
	if err != nil {
		log.Fatal(err)
	}
	members := list.Members
	sort.Slice(members, func(i, j int) bool { return members[i].Name < members[j].Name })
	for _, m := range members {
		fmt.Printf("%x %s %v %v %t\n", m.ID, m.Name, m.PeerURLs, m.ClientURLs, m.IsLearner)
	}
	leaders := map[uint64]bool{}
	for _, endpoint := range cli.Endpoints() {
		status, err := cli.Status(ctx, endpoint)
		if err != nil {
			log.Fatal(err)
		}
		fmt.Println(endpoint, status.Version, status.RaftIndex, status.RaftTerm, status.IsLearner, status.Errors)
		leaders[status.Leader] = true
	}
	fmt.Println("leaders:", len(leaders))
	alarms, err := cli.AlarmList(ctx)
	fmt.Println(len(alarms.Alarms), err)
	added, err := cli.MemberAddAsLearner(ctx, []string{"http://127.0.0.1:42380"})
	if err != nil {
		log.Fatal(err)
	}
	fmt.Println(added.Member.IsLearner, added.Member.PeerURLs, len(added.Members))
	_, err = cli.MemberPromote(ctx, added.Member.ID)
	fmt.Println(err)
	removed, err := cli.MemberRemove(ctx, added.Member.ID)
	fmt.Println(len(removed.Members), err)
	_, err = cli.MemberRemove(ctx, 42)
	fmt.Println(err)
}
