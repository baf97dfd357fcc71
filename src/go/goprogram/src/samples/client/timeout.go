func main() {
	put("infra3", connect("127.0.0.1:32379"))
	put("any", connect("127.0.0.1:32379",
		"127.0.0.1:22379", "127.0.0.1:2379"))
}

func put(who string, cli *clientv3.Client) {
	ctx, cancel := context.WithTimeout(ctx,
		5*time.Second)
	defer cancel()
	_, err := cli.Put(ctx, "who", who)
	fmt.Printf("%s: err = %v\n", who, err)
}
