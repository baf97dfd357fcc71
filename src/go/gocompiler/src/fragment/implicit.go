var ctx = context.Background()

// Articles use these names for the client, or for one of the interfaces that it embeds.
var client, kv, lease, watcher = cli, cli, cli, cli

// show_ prints the results of a line at the Go prompt. An error ends the line.
func show_(results ...any) {
	for _, result := range withoutError_(results) {
		fmt.Printf("%+v\n", result)
	}
}

// follow_ is like show_, but prints the messages of a stream until it ends.
func follow_(results ...any) {
	for _, result := range withoutError_(results) {
		switch result := result.(type) {
		case clientv3.WatchChan:
			for response := range result {
				fmt.Printf("%+v\n", response)
			}
		case <-chan *clientv3.LeaseKeepAliveResponse:
			for response := range result {
				fmt.Printf("%+v\n", response)
			}
		default:
			fmt.Printf("%+v\n", result)
		}
	}
}

func withoutError_(results []any) []any {
	if last := len(results) - 1; last > 0 {
		returned_(results[last])
		if results[last] == nil {
			return results[:last]
		}
	}
	return results
}

// returned_ fails the fragment if it returns an error.
func returned_(results ...any) {
	if err, ok := results[len(results)-1].(error); ok {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

func yield_() { runtime.Gosched() }

func renewed_(old context.Context, note string) context.Context {
	if old == nil || old.Err() == nil {
		return old
	}
	println(note)
	return context.Background()
}
