package clientv3

import (
	"context"
	"errors"
	"strings"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
)

type (
	Member                pb.Member
	MemberListResponse    pb.MemberListResponse
	MemberAddResponse     pb.MemberAddResponse
	MemberRemoveResponse  pb.MemberRemoveResponse
	MemberUpdateResponse  pb.MemberUpdateResponse
	MemberPromoteResponse pb.MemberPromoteResponse
)

type Cluster interface {
	MemberList(ctx context.Context, opts ...OpOption) (*MemberListResponse, error) // since 3.7
	MemberList(ctx context.Context) (*MemberListResponse, error)                   // until 3.7
	MemberAdd(ctx context.Context, peerAddrs []string) (*MemberAddResponse, error)
	MemberAddAsLearner(ctx context.Context, peerAddrs []string) (*MemberAddResponse, error)
	MemberRemove(ctx context.Context, id uint64) (*MemberRemoveResponse, error)
	MemberUpdate(ctx context.Context, id uint64, peerAddrs []string) (*MemberUpdateResponse, error)
	MemberPromote(ctx context.Context, id uint64) (*MemberPromoteResponse, error)
}

type cluster struct{ c *Client }

func NewCluster(c *Client) Cluster { return &cluster{c} }

func (c *cluster) MemberList(ctx context.Context, opts ...OpOption) (*MemberListResponse, error) { // since 3.7
func (c *cluster) MemberList(ctx context.Context) (*MemberListResponse, error) { // until 3.7
	var opts []OpOption // until 3.7
	resp, r := &pb.MemberListResponse{}, &pb.MemberListRequest{Linearizable: !OpGet("", opts...).serializable}
	if err := c.c.ask(ctx, "cluster/member/list", r, resp); err != nil {
		return nil, err
	}
	return (*MemberListResponse)(resp), nil
}

func isScheme(text string) bool {
	for i, letter := range strings.ToLower(text) {
		if (letter < 'a' || letter > 'z') && (i == 0 || !strings.ContainsRune("0123456789+-.", letter)) {
			return false
		}
	}
	return true
}

// checkURL says what is wrong with a peer's address, as the client does before it asks.
func checkURL(text string) error {
	broken := func(why string) error { return errors.New("parse \"" + text + "\": " + why) }
	scheme, rest, found := strings.Cut(text, ":")
	if !found || !isScheme(scheme) {
		scheme, rest = "", text
		if strings.Contains(strings.Split(text, "/")[0], ":") {
			return broken("first path segment in URL cannot contain colon")
		}
	} else if scheme == "" {
		return broken("missing protocol scheme")
	}
	rest, _, _ = strings.Cut(rest, "#")
	rest, _, _ = strings.Cut(rest, "?")
	host, path := "", rest
	if strings.HasPrefix(rest, "//") {
		host, path, found = strings.Cut(rest[2:], "/")
		if found {
			path = "/" + path
		}
	}
	colon := strings.LastIndex(host, ":")
	if colon >= 0 && strings.Trim(host[colon+1:], "0123456789") != "" {
		return broken("invalid port \"" + host[colon:] + "\" after host")
	}
	switch strings.ToLower(scheme) {
	case "http", "https", "unix", "unixs":
	default:
		return errors.New("URL scheme must be http, https, unix, or unixs: " + text)
	}
	if colon < 0 {
		return errors.New("URL address does not have the form \"host:port\": " + text)
	}
	if path != "" {
		return errors.New("URL must not contain a path: " + text)
	}
	return nil
}

func checkURLs(all []string) error {
	if len(all) == 0 {
		return errors.New("no valid URLs given")
	}
	for _, it := range all {
		if err := checkURL(strings.TrimSpace(it)); err != nil {
			return err
		}
	}
	return nil
}

func (c *cluster) memberAdd(ctx context.Context, peerAddrs []string, learner bool) (*MemberAddResponse, error) {
	if err := checkURLs(peerAddrs); err != nil {
		return nil, err
	}
	resp := &pb.MemberAddResponse{}
	r := &pb.MemberAddRequest{PeerURLs: peerAddrs, IsLearner: learner}
	if err := c.c.ask(ctx, "cluster/member/add", r, resp); err != nil {
		return nil, err
	}
	return (*MemberAddResponse)(resp), nil
}

func (c *cluster) MemberAdd(ctx context.Context, peerAddrs []string) (*MemberAddResponse, error) {
	return c.memberAdd(ctx, peerAddrs, false)
}

func (c *cluster) MemberAddAsLearner(ctx context.Context, peerAddrs []string) (*MemberAddResponse, error) {
	return c.memberAdd(ctx, peerAddrs, true)
}

func (c *cluster) MemberRemove(ctx context.Context, id uint64) (*MemberRemoveResponse, error) {
	resp := &pb.MemberRemoveResponse{}
	if err := c.c.ask(ctx, "cluster/member/remove", &pb.MemberRemoveRequest{ID: id}, resp); err != nil {
		return nil, err
	}
	return (*MemberRemoveResponse)(resp), nil
}

func (c *cluster) MemberUpdate(ctx context.Context, id uint64, peerAddrs []string) (*MemberUpdateResponse, error) {
	if err := checkURLs(peerAddrs); err != nil {
		return nil, err
	}
	resp := &pb.MemberUpdateResponse{}
	r := &pb.MemberUpdateRequest{ID: id, PeerURLs: peerAddrs}
	if err := c.c.ask(ctx, "cluster/member/update", r, resp); err != nil {
		return nil, err
	}
	return (*MemberUpdateResponse)(resp), nil
}

func (c *cluster) MemberPromote(ctx context.Context, id uint64) (*MemberPromoteResponse, error) {
	resp := &pb.MemberPromoteResponse{}
	if err := c.c.ask(ctx, "cluster/member/promote", &pb.MemberPromoteRequest{ID: id}, resp); err != nil {
		return nil, err
	}
	return (*MemberPromoteResponse)(resp), nil
}
