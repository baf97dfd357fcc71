package main

import (
	"context"
	"fmt"

	"go.etcd.io/etcd/api/v3/authpb"
	clientv3 "go.etcd.io/etcd/client/v3"
)

func main() {
	cli, err := clientv3.New(clientv3.Config{Endpoints: []string{"127.0.0.1:2379"}})
	if err != nil {
		panic(err)
	}
	defer cli.Close()
	ctx := context.Background()
	step := func(name string, err error) { fmt.Println(name+":", err) }
	_, err = cli.UserAdd(ctx, "ann", "secret")
	step("add ann", err)
	_, err = cli.UserAdd(ctx, "ann", "secret")
	step("add her again", err)
	_, err = cli.UserChangePassword(ctx, "bob", "x")
	step("a password for nobody", err)
	_, err = cli.UserGrantRole(ctx, "ann", "reader")
	step("a role that is not there", err)
	_, err = cli.RoleAdd(ctx, "reader")
	step("add it", err)
	_, err = cli.RoleGrantPermission(ctx, "reader", "docs/", clientv3.GetPrefixRangeEnd("docs/"), clientv3.PermissionType(clientv3.PermRead))
	step("let it read", err)
	_, err = cli.UserGrantRole(ctx, "ann", "reader")
	step("grant it", err)
	role, _ := cli.RoleGet(ctx, "reader")
	for _, p := range role.Perm {
		fmt.Printf("%s %q %q %t\n", p.PermType, p.Key, p.RangeEnd, p.PermType == authpb.READ)
	}
	user, _ := cli.UserGet(ctx, "ann")
	fmt.Println(user.Roles)
	_, err = cli.AuthEnable(ctx)
	step("enable without root", err)
	_, err = cli.RoleRevokePermission(ctx, "reader", "docs/", clientv3.GetPrefixRangeEnd("docs/"))
	step("revoke", err)
	_, err = cli.RoleDelete(ctx, "reader")
	step("delete the role", err)
	_, err = cli.UserDelete(ctx, "ann")
	step("delete ann", err)
	status, err := cli.AuthStatus(ctx)
	fmt.Println(status.Enabled, status.AuthRevision > 1, err)
	_, err = cli.Authenticate(ctx, "ann", "secret")
	step("log in", err)
}
