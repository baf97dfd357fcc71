func main() {
	for _, rev := range []int64{20, 21} {
		res, err := cli.Get(ctx, "hello",
			clientv3.WithRev(rev))
		check(err)
		for _, kv := range res.Kvs {
			fmt.Println(string(kv.Value))
		}
	}
}
