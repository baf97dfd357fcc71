func main() {
	res, err := cli.Delete(ctx, "hello")
	check(err)
	fmt.Println("deleted:", res.Deleted)
	old, err := cli.Get(ctx, "hello",
		clientv3.WithRev(21))
	check(err)
	for _, kv := range old.Kvs {
		fmt.Println(string(kv.Value))
	}
}
