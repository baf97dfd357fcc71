
var ctx = context.Background()
var cli = connect("127.0.0.1:2379")

func connect(endpoints ...string) *clientv3.Client {
	cli, err := clientv3.New(clientv3.Config{
		Endpoints:   endpoints,
		DialTimeout: 5 * time.Second,
	})
	check(err)
	return cli
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}
