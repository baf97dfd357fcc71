func main() {
	res, err := cli.Get(ctx, "hello")
	check(err)
	for _, kv := range res.Kvs {
		fmt.Println(kv)
	}
}
