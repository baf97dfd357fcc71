func main() {
	changes := cli.Watch(ctx, "cart/",
		clientv3.WithPrefix())
	for res := range changes {
		for _, e := range res.Events {
			fmt.Printf("[%s %s] ", e.Type, e.Kv.Key)
		}
		fmt.Println()
	}
}
