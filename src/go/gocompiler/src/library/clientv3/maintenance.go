package clientv3

import (
	"context"
	"io"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
)

type (
	DefragmentResponse pb.DefragmentResponse
	AlarmResponse      pb.AlarmResponse
	AlarmMember        pb.AlarmMember
	StatusResponse     pb.StatusResponse
	HashKVResponse     pb.HashKVResponse
	MoveLeaderResponse pb.MoveLeaderResponse
)

type Maintenance interface {
	AlarmList(ctx context.Context) (*AlarmResponse, error)
	AlarmDisarm(ctx context.Context, m *AlarmMember) (*AlarmResponse, error)
	Defragment(ctx context.Context, endpoint string) (*DefragmentResponse, error)
	Status(ctx context.Context, endpoint string) (*StatusResponse, error)
	HashKV(ctx context.Context, endpoint string, rev int64) (*HashKVResponse, error)
	Snapshot(ctx context.Context) (io.ReadCloser, error)
	SnapshotWithVersion(ctx context.Context) (*SnapshotResponse, error) // since 3.7
	MoveLeader(ctx context.Context, transfereeID uint64) (*MoveLeaderResponse, error)
	Downgrade(ctx context.Context, action DowngradeAction, version string) (*DowngradeResponse, error) // since 3.7
}

type maintenance struct{ c *Client }

func NewMaintenance(c *Client) Maintenance { return &maintenance{c} }

func (m *maintenance) alarm(ctx context.Context, r *pb.AlarmRequest) (*AlarmResponse, error) {
	resp := &pb.AlarmResponse{}
	if err := m.c.ask(ctx, "maintenance/alarm", r, resp); err != nil {
		return nil, err
	}
	return (*AlarmResponse)(resp), nil
}

func (m *maintenance) AlarmList(ctx context.Context) (*AlarmResponse, error) {
	return m.alarm(ctx, &pb.AlarmRequest{})
}

func (m *maintenance) AlarmDisarm(ctx context.Context, am *AlarmMember) (*AlarmResponse, error) {
	r := &pb.AlarmRequest{Action: pb.AlarmRequest_DEACTIVATE, MemberID: am.MemberID, Alarm: am.Alarm}
	if am.MemberID != 0 || am.Alarm != pb.AlarmType_NONE {
		return m.alarm(ctx, r)
	}
	all, err := m.AlarmList(ctx)
	if err != nil {
		return nil, err
	}
	ret := AlarmResponse{}
	for _, one := range all.Alarms {
		dresp, err := m.AlarmDisarm(ctx, (*AlarmMember)(one))
		if err != nil {
			return nil, err
		}
		ret.Alarms = append(ret.Alarms, dresp.Alarms...)
	}
	return &ret, nil
}

func (m *maintenance) Defragment(ctx context.Context, endpoint string) (*DefragmentResponse, error) {
	resp := &pb.DefragmentResponse{}
	if err := m.c.dial(ctx, endpoint, "maintenance/defragment", &pb.DefragmentRequest{}, resp); err != nil {
		return nil, err
	}
	return (*DefragmentResponse)(resp), nil
}

func (m *maintenance) Status(ctx context.Context, endpoint string) (*StatusResponse, error) {
	resp := &pb.StatusResponse{}
	if err := m.c.dial(ctx, endpoint, "maintenance/status", &pb.StatusRequest{}, resp); err != nil {
		return nil, err
	}
	return (*StatusResponse)(resp), nil
}

func (m *maintenance) HashKV(ctx context.Context, endpoint string, rev int64) (*HashKVResponse, error) {
	resp := &pb.HashKVResponse{}
	if err := m.c.dial(ctx, endpoint, "maintenance/hashkv", &pb.HashKVRequest{Revision: rev}, resp); err != nil {
		return nil, err
	}
	return (*HashKVResponse)(resp), nil
}

func (m *maintenance) MoveLeader(ctx context.Context, transfereeID uint64) (*MoveLeaderResponse, error) {
	resp := &pb.MoveLeaderResponse{}
	if err := m.c.ask(ctx, "maintenance/transfer-leadership", &pb.MoveLeaderRequest{TargetID: transfereeID}, resp); err != nil {
		return nil, err
	}
	return (*MoveLeaderResponse)(resp), nil
}

// snapshotReader reads a database that came whole; it ends with its context.
type snapshotReader struct {
	ctx  context.Context
	rest []byte
}

func (s *snapshotReader) Read(p []byte) (n int, err error) {
	if err := s.ctx.Err(); err != nil {
		return 0, err
	}
	if len(s.rest) == 0 {
		return 0, io.EOF
	}
	n = copy(p, s.rest)
	s.rest = s.rest[n:]
	return n, nil
}

func (s *snapshotReader) Close() error { s.rest = nil; return nil }

func (m *maintenance) snapshot(ctx context.Context) (*pb.SnapshotResponse, error) {
	resp := &pb.SnapshotResponse{}
	return resp, m.c.ask(ctx, "maintenance/snapshot", &pb.SnapshotRequest{}, resp)
}

func (m *maintenance) Snapshot(ctx context.Context) (io.ReadCloser, error) {
	resp, err := m.snapshot(ctx)
	if err != nil {
		return nil, err
	}
	return &snapshotReader{ctx, resp.Blob}, nil
}
