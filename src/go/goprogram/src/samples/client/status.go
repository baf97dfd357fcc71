func main() {
	cli, err := clientv3.New(clientv3.Config{
		Endpoints: []string{"127.0.0.1:2379",
			"127.0.0.1:22379", "127.0.0.1:32379"},
		DialTimeout: 5 * time.Second,
	})
	check(err)
	list, err := cli.MemberList(ctx)
	check(err)
	for _, member := range list.Members {
		endpoint := member.ClientURLs[0]
		res, err := cli.Status(ctx, endpoint)
		check(err)
		fmt.Println(endpoint, "version", res.Version)
	}
}
