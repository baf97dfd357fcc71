// Package clientv3util: whether a key is there, as a comparison.
package clientv3util

import clientv3 "go.etcd.io/etcd/client/v3"

func KeyExists(key string) clientv3.Cmp {
	return clientv3.Compare(clientv3.Version(key), ">", 0)
}

func KeyMissing(key string) clientv3.Cmp {
	return clientv3.Compare(clientv3.Version(key), "=", 0)
}
