func main() {
	res, err := cli.Get(ctx, "/services/",
		clientv3.WithPrefix())
	check(err)
	for _, kv := range res.Kvs {
		fmt.Printf("%s = %s\n", kv.Key, kv.Value)
	}
}
