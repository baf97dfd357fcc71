func main() {
	res, err := cli.Put(ctx, "hello", "world")
	check(err)
	fmt.Println("revision", res.Header.Revision)
}
