func main() {
	lease, err := cli.Grant(ctx, 200)
	check(err)
	fmt.Printf("lease %x granted\n", lease.ID)
	_, err = cli.Put(ctx, "hello", "world",
		clientv3.WithLease(lease.ID))
	check(err)
}
