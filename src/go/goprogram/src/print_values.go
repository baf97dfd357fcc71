var ctx = context.Background()

type granted struct{ ID clientv3.LeaseID }

// said prints what a call gave back; with an error it ends the line.
func said(all ...interface{}) {
	if last := len(all) - 1; last > 0 {
		if err, ok := all[last].(error); ok {
			fmt.Fprintln(os.Stderr, err)
			os.Exit(1)
		}
		if all[last] == nil {
			all = all[:last]
		}
	}
	for _, it := range all {
		switch it := it.(type) {
		case clientv3.WatchChan:
			for answer := range it {
				fmt.Printf("%+v\n", answer)
			}
		case <-chan *clientv3.LeaseKeepAliveResponse:
			for answer := range it {
				fmt.Printf("%+v\n", answer)
			}
		default:
			fmt.Printf("%+v\n", it)
		}
	}
}
