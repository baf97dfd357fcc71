package main

import (
	"context"
	"fmt"
	"log"
	"time"

	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	clientv3 "go.etcd.io/etcd/client/v3"
)

func must(value any, err error) any {
	if err != nil {
		log.Fatal(err)
	}
	return value
}

func connect(config clientv3.Config) *clientv3.Client {
	return must(clientv3.New(config)).(*clientv3.Client)
}

func main() {
	endpoints := []string{"localhost:2379"}
	cli := connect(clientv3.Config{Endpoints: endpoints, DialTimeout: time.Second})
	defer cli.Close()
	ctx := context.TODO()
	must(cli.RoleAdd(ctx, "root"))
	must(cli.UserAdd(ctx, "root", "123"))
	must(cli.UserGrantRole(ctx, "root", "root"))
	must(cli.RoleAdd(ctx, "r"))
	must(cli.RoleGrantPermission(ctx, "r", "foo", "zoo", clientv3.PermissionType(clientv3.PermReadWrite)))
	must(cli.UserAdd(ctx, "u", "123"))
	must(cli.UserGrantRole(ctx, "u", "r"))
	must(cli.AuthEnable(ctx))

	_, err := cli.Put(ctx, "foo", "x")
	fmt.Println("without a name:", err)
	_, err = clientv3.New(clientv3.Config{Endpoints: endpoints, DialTimeout: time.Second, Username: "u", Password: "wrong"})
	fmt.Println("with a wrong password:", err)

	u := connect(clientv3.Config{Endpoints: endpoints, DialTimeout: time.Second, Username: "u", Password: "123"})
	defer u.Close()
	must(u.Put(ctx, "foo1", "bar"))
	_, err = u.Txn(ctx).If(clientv3.Compare(clientv3.Value("zoo1"), ">", "abc")).Then(clientv3.OpPut("zoo1", "XYZ")).Else(clientv3.OpPut("zoo1", "ABC")).Commit()
	fmt.Println(err, err == rpctypes.ErrPermissionDenied)

	root := connect(clientv3.Config{Endpoints: endpoints, DialTimeout: time.Second, Username: "root", Password: "123"})
	defer root.Close()
	role := must(root.RoleGet(ctx, "r")).(*clientv3.AuthRoleGetResponse)
	fmt.Printf("user u permission: key %q, range end %q\n", role.Perm[0].Key, role.Perm[0].RangeEnd)
	users := must(root.UserList(ctx)).(*clientv3.AuthUserListResponse)
	fmt.Println(users.Users)
	must(root.AuthDisable(ctx))
	must(cli.Put(ctx, "foo", "open again"))
}
