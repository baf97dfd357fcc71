package clientv3

import (
	"context"

	"go.etcd.io/etcd/api/v3/authpb"
	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
)

type (
	AuthenticateResponse             pb.AuthenticateResponse
	AuthEnableResponse               pb.AuthEnableResponse
	AuthDisableResponse              pb.AuthDisableResponse
	AuthStatusResponse               pb.AuthStatusResponse
	AuthUserAddResponse              pb.AuthUserAddResponse
	AuthUserDeleteResponse           pb.AuthUserDeleteResponse
	AuthUserChangePasswordResponse   pb.AuthUserChangePasswordResponse
	AuthUserGrantRoleResponse        pb.AuthUserGrantRoleResponse
	AuthUserGetResponse              pb.AuthUserGetResponse
	AuthUserRevokeRoleResponse       pb.AuthUserRevokeRoleResponse
	AuthRoleAddResponse              pb.AuthRoleAddResponse
	AuthRoleGrantPermissionResponse  pb.AuthRoleGrantPermissionResponse
	AuthRoleGetResponse              pb.AuthRoleGetResponse
	AuthRoleRevokePermissionResponse pb.AuthRoleRevokePermissionResponse
	AuthRoleDeleteResponse           pb.AuthRoleDeleteResponse
	AuthUserListResponse             pb.AuthUserListResponse
	AuthRoleListResponse             pb.AuthRoleListResponse
	PermissionType                   authpb.Permission_Type
	Permission                       authpb.Permission
)

const (
	PermRead      = authpb.READ
	PermWrite     = authpb.WRITE
	PermReadWrite = authpb.READWRITE
)

type Auth interface {
	Authenticate(ctx context.Context, name string, password string) (*AuthenticateResponse, error)
	AuthEnable(ctx context.Context) (*AuthEnableResponse, error)
	AuthDisable(ctx context.Context) (*AuthDisableResponse, error)
	AuthStatus(ctx context.Context) (*AuthStatusResponse, error)
	UserAdd(ctx context.Context, name string, password string) (*AuthUserAddResponse, error)
	UserDelete(ctx context.Context, name string) (*AuthUserDeleteResponse, error)
	UserChangePassword(ctx context.Context, name string, password string) (*AuthUserChangePasswordResponse, error)
	UserGrantRole(ctx context.Context, user string, role string) (*AuthUserGrantRoleResponse, error)
	UserGet(ctx context.Context, name string) (*AuthUserGetResponse, error)
	UserList(ctx context.Context) (*AuthUserListResponse, error)
	UserRevokeRole(ctx context.Context, name string, role string) (*AuthUserRevokeRoleResponse, error)
	RoleAdd(ctx context.Context, name string) (*AuthRoleAddResponse, error)
	RoleGrantPermission(ctx context.Context, name string, key, rangeEnd string, permType PermissionType) (*AuthRoleGrantPermissionResponse, error)
	RoleGet(ctx context.Context, role string) (*AuthRoleGetResponse, error)
	RoleList(ctx context.Context) (*AuthRoleListResponse, error)
	RoleRevokePermission(ctx context.Context, role string, key, rangeEnd string) (*AuthRoleRevokePermissionResponse, error)
	RoleDelete(ctx context.Context, role string) (*AuthRoleDeleteResponse, error)
}

type auth struct{ c *Client }

func NewAuth(c *Client) Auth { return &auth{c} }

func (a *auth) Authenticate(ctx context.Context, name string, password string) (*AuthenticateResponse, error) {
	resp := &pb.AuthenticateResponse{}
	err := a.c.ask(ctx, "auth/authenticate", &pb.AuthenticateRequest{Name: name, Password: password}, resp)
	return (*AuthenticateResponse)(resp), err
}

func (a *auth) AuthEnable(ctx context.Context) (*AuthEnableResponse, error) {
	resp := &pb.AuthEnableResponse{}
	err := a.c.ask(ctx, "auth/enable", &pb.AuthEnableRequest{}, resp)
	return (*AuthEnableResponse)(resp), err
}

func (a *auth) AuthDisable(ctx context.Context) (*AuthDisableResponse, error) {
	resp := &pb.AuthDisableResponse{}
	err := a.c.ask(ctx, "auth/disable", &pb.AuthDisableRequest{}, resp)
	return (*AuthDisableResponse)(resp), err
}

func (a *auth) AuthStatus(ctx context.Context) (*AuthStatusResponse, error) {
	resp := &pb.AuthStatusResponse{}
	err := a.c.ask(ctx, "auth/status", &pb.AuthStatusRequest{}, resp)
	return (*AuthStatusResponse)(resp), err
}

func (a *auth) UserAdd(ctx context.Context, name string, password string) (*AuthUserAddResponse, error) {
	resp := &pb.AuthUserAddResponse{}
	r := &pb.AuthUserAddRequest{Name: name, Password: password, Options: &authpb.UserAddOptions{}}
	err := a.c.ask(ctx, "auth/user/add", r, resp)
	return (*AuthUserAddResponse)(resp), err
}

func (a *auth) UserDelete(ctx context.Context, name string) (*AuthUserDeleteResponse, error) {
	resp := &pb.AuthUserDeleteResponse{}
	err := a.c.ask(ctx, "auth/user/delete", &pb.AuthUserDeleteRequest{Name: name}, resp)
	return (*AuthUserDeleteResponse)(resp), err
}

func (a *auth) UserChangePassword(ctx context.Context, name string, password string) (*AuthUserChangePasswordResponse, error) {
	resp := &pb.AuthUserChangePasswordResponse{}
	r := &pb.AuthUserChangePasswordRequest{Name: name, Password: password}
	err := a.c.ask(ctx, "auth/user/changepw", r, resp)
	return (*AuthUserChangePasswordResponse)(resp), err
}

func (a *auth) UserGrantRole(ctx context.Context, user string, role string) (*AuthUserGrantRoleResponse, error) {
	resp := &pb.AuthUserGrantRoleResponse{}
	err := a.c.ask(ctx, "auth/user/grant", &pb.AuthUserGrantRoleRequest{User: user, Role: role}, resp)
	return (*AuthUserGrantRoleResponse)(resp), err
}

func (a *auth) UserGet(ctx context.Context, name string) (*AuthUserGetResponse, error) {
	resp := &pb.AuthUserGetResponse{}
	err := a.c.ask(ctx, "auth/user/get", &pb.AuthUserGetRequest{Name: name}, resp)
	return (*AuthUserGetResponse)(resp), err
}

func (a *auth) UserList(ctx context.Context) (*AuthUserListResponse, error) {
	resp := &pb.AuthUserListResponse{}
	err := a.c.ask(ctx, "auth/user/list", &pb.AuthUserListRequest{}, resp)
	return (*AuthUserListResponse)(resp), err
}

func (a *auth) UserRevokeRole(ctx context.Context, name string, role string) (*AuthUserRevokeRoleResponse, error) {
	resp := &pb.AuthUserRevokeRoleResponse{}
	err := a.c.ask(ctx, "auth/user/revoke", &pb.AuthUserRevokeRoleRequest{Name: name, Role: role}, resp)
	return (*AuthUserRevokeRoleResponse)(resp), err
}

func (a *auth) RoleAdd(ctx context.Context, name string) (*AuthRoleAddResponse, error) {
	resp := &pb.AuthRoleAddResponse{}
	err := a.c.ask(ctx, "auth/role/add", &pb.AuthRoleAddRequest{Name: name}, resp)
	return (*AuthRoleAddResponse)(resp), err
}

func (a *auth) RoleGrantPermission(ctx context.Context, name string, key, rangeEnd string, permType PermissionType) (*AuthRoleGrantPermissionResponse, error) {
	resp := &pb.AuthRoleGrantPermissionResponse{}
	perm := &authpb.Permission{Key: []byte(key), RangeEnd: []byte(rangeEnd), PermType: authpb.Permission_Type(permType)}
	err := a.c.ask(ctx, "auth/role/grant", &pb.AuthRoleGrantPermissionRequest{Name: name, Perm: perm}, resp)
	return (*AuthRoleGrantPermissionResponse)(resp), err
}

func (a *auth) RoleGet(ctx context.Context, role string) (*AuthRoleGetResponse, error) {
	resp := &pb.AuthRoleGetResponse{}
	err := a.c.ask(ctx, "auth/role/get", &pb.AuthRoleGetRequest{Role: role}, resp)
	return (*AuthRoleGetResponse)(resp), err
}

func (a *auth) RoleList(ctx context.Context) (*AuthRoleListResponse, error) {
	resp := &pb.AuthRoleListResponse{}
	err := a.c.ask(ctx, "auth/role/list", &pb.AuthRoleListRequest{}, resp)
	return (*AuthRoleListResponse)(resp), err
}

func (a *auth) RoleRevokePermission(ctx context.Context, role string, key, rangeEnd string) (*AuthRoleRevokePermissionResponse, error) {
	resp := &pb.AuthRoleRevokePermissionResponse{}
	r := &pb.AuthRoleRevokePermissionRequest{Role: role, Key: []byte(key), RangeEnd: []byte(rangeEnd)}
	err := a.c.ask(ctx, "auth/role/revoke", r, resp)
	return (*AuthRoleRevokePermissionResponse)(resp), err
}

func (a *auth) RoleDelete(ctx context.Context, role string) (*AuthRoleDeleteResponse, error) {
	resp := &pb.AuthRoleDeleteResponse{}
	err := a.c.ask(ctx, "auth/role/delete", &pb.AuthRoleDeleteRequest{Role: role}, resp)
	return (*AuthRoleDeleteResponse)(resp), err
}
