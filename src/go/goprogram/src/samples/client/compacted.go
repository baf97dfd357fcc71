func main() {
	changes := cli.Watch(ctx, "hello",
		clientv3.WithRev(20))
	for res := range changes {
		fmt.Println("events:", len(res.Events))
		if err := res.Err(); err != nil {
			fmt.Println(err)
			return
		}
	}
}
