
// The functions of the tutorial's listing: they print what its own do.

func told(resp interface{}, err error, done, failed string) {
	if err != nil {
		fmt.Printf(failed, err)
		return
	}
	fmt.Printf(done, resp)
}

func PutKey(key, value string) {
	resp, err := cli.Put(ctx, key, value)
	told(resp, err, "操作结果：%v\n", "设置 key 失败:%v\n")
}

func PutKeyLease(key, value string, ttl int64) {
	lease, err := cli.Grant(ctx, ttl)
	if err != nil {
		fmt.Printf("设置 租约 失败:%v\n", err)
	}
	resp, err := cli.Put(ctx, key, value, clientv3.WithLease(lease.ID))
	told(resp, err, "操作结果：%v\n", "设置 key 失败:%v\n")
}

func GetKey(key string) {
	resp, err := cli.Get(ctx, key)
	told(resp, err, "key "+key+" 的值是：%+v\n", "获取 key 失败 :%v\n")
}

func GetKeyByVersion(key string, version int64) {
	resp, err := cli.Get(ctx, key, clientv3.WithRev(version))
	done := fmt.Sprintf("请求key:%v,请求版本:%v,获取结果：", key, version)
	told(resp, err, done+"%+v\n", "删除 key:"+key+" 失败:%v")
}

func DeleteKey(key string) {
	resp, err := cli.Delete(ctx, key)
	told(resp, err, "操作结果：%+v\n", "删除 key:"+key+" 失败:%v")
}

func WatchKey(key string, opts ...clientv3.OpOption) {
	changes := cli.Watch(ctx, key, opts...)
	for {
		answer := <-changes
		fmt.Printf("key:%v变动通知：%+v\n", key, answer)
		fmt.Printf("值:%+v\n", *answer.Events[0])
	}
}
