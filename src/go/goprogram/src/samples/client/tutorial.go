func main() {
	for _, rev := range []int64{20, 21} {
		res, err := cli.Get(ctx, "hello", clientv3.WithRev(rev))
		check(err)
		for _, kv := range res.Kvs {
			fmt.Println(rev, string(kv.Value))
		}
	}

	changes := cli.Watch(ctx, "hello", clientv3.WithCreatedNotify())
	<-changes
	lease, err := cli.Grant(ctx, 5)
	check(err)
	_, err = cli.Put(ctx, "hello", "three", clientv3.WithLease(lease.ID))
	check(err)

	for res := range changes {
		for _, e := range res.Events {
			fmt.Printf("%s %s %s\n", e.Type, e.Kv.Key, e.Kv.Value)
			if e.Type == clientv3.EventTypeDelete {
				return
			}
		}
	}
}
