package concurrency

import (
	"context"
	"errors"
	"fmt"
	"sync"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	v3 "go.etcd.io/etcd/client/v3"
)

var (
	ErrLocked         = errors.New("mutex: Locked by another session")
	ErrSessionExpired = errors.New("mutex: session is expired")
	ErrLockReleased   = errors.New("mutex: lock has already been released") // since 3.7
)

// Mutex: whoever made the oldest key holds the lock.
type Mutex struct {
	s     *Session
	pfx   string
	myKey string
	myRev int64
	hdr   *pb.ResponseHeader
}

func NewMutex(s *Session, pfx string) *Mutex { return &Mutex{s, pfx + "/", "", -1, nil} }

func (m *Mutex) tryAcquire(ctx context.Context) (*v3.TxnResponse, error) {
	s := m.s
	m.myKey = fmt.Sprintf("%s%x", m.pfx, s.Lease())
	cmp := v3.Compare(v3.CreateRevision(m.myKey), "=", 0)
	put := v3.OpPut(m.myKey, "", v3.WithLease(s.Lease()))
	get := v3.OpGet(m.myKey)
	getOwner := v3.OpGet(m.pfx, v3.WithFirstCreate()...)
	resp, err := s.client.Txn(ctx).If(cmp).Then(put, getOwner).Else(get, getOwner).Commit()
	if err != nil {
		return nil, err
	}
	m.myRev = resp.Header.Revision
	if !resp.Succeeded {
		m.myRev = resp.Responses[0].GetResponseRange().Kvs[0].CreateRevision
	}
	return resp, nil
}

func (m *Mutex) owns(resp *v3.TxnResponse) bool {
	ownerKey := resp.Responses[1].GetResponseRange().Kvs
	if len(ownerKey) == 0 || ownerKey[0].CreateRevision == m.myRev {
		m.hdr = resp.Header
		return true
	}
	return false
}

func (m *Mutex) TryLock(ctx context.Context) error {
	resp, err := m.tryAcquire(ctx)
	if err != nil || m.owns(resp) {
		return err
	}
	if _, err := m.s.client.Delete(ctx, m.myKey); err != nil {
		return err
	}
	m.myKey, m.myRev = "\x00", -1
	return ErrLocked
}

func (m *Mutex) Lock(ctx context.Context) error {
	resp, err := m.tryAcquire(ctx)
	if err != nil || m.owns(resp) {
		return err
	}
	client := m.s.client
	if _, err := waitDeletes(ctx, client, m.pfx, m.myRev-1); err != nil {
		m.Unlock(client.Ctx())
		return err
	}
	gresp, err := client.Get(ctx, m.myKey)
	if err != nil {
		m.Unlock(client.Ctx())
		return err
	}
	if len(gresp.Kvs) == 0 {
		return ErrSessionExpired
	}
	m.hdr = gresp.Header
	return nil
}

func (m *Mutex) Unlock(ctx context.Context) error {
	if m.myKey == "" || m.myRev <= 0 || m.myKey == "\x00" { // since 3.7
		return ErrLockReleased // since 3.7
	} // since 3.7
	if _, err := m.s.client.Delete(ctx, m.myKey); err != nil {
		return err
	}
	m.myKey, m.myRev = "\x00", -1
	return nil
}

func (m *Mutex) IsOwner() v3.Cmp            { return v3.Compare(v3.CreateRevision(m.myKey), "=", m.myRev) }
func (m *Mutex) Key() string                { return m.myKey }
func (m *Mutex) Header() *pb.ResponseHeader { return m.hdr }

type lockerMutex struct{ *Mutex }

func (lm *lockerMutex) Lock() {
	if err := lm.Mutex.Lock(lm.s.client.Ctx()); err != nil {
		panic(err)
	}
}

func (lm *lockerMutex) Unlock() {
	if err := lm.Mutex.Unlock(lm.s.client.Ctx()); err != nil {
		panic(err)
	}
}

func NewLocker(s *Session, pfx string) sync.Locker { return &lockerMutex{NewMutex(s, pfx)} }
