func main() {
	changes := cli.Watch(ctx, "hello")
	for res := range changes {
		for _, e := range res.Events {
			fmt.Printf("%s %s %s\n",
				e.Type, e.Kv.Key, e.Kv.Value)
		}
	}
}
