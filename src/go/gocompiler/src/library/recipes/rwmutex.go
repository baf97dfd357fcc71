package recipe

import (
	v3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/client/v3/concurrency"
)

// RWMutex has one key for each reader or writer. A reader waits for earlier writers, and a writer for everyone earlier.
type RWMutex struct {
	session *concurrency.Session
	prefix  string
	own     *RemoteKV
}

func NewRWMutex(s *concurrency.Session, prefix string) *RWMutex {
	return &RWMutex{session: s, prefix: prefix + "/"}
}

func (m *RWMutex) RLock() error   { return m.acquire(m.prefix+"read", m.prefix+"write") }
func (m *RWMutex) Lock() error    { return m.acquire(m.prefix+"write", m.prefix) }
func (m *RWMutex) RUnlock() error { return m.own.Delete() }
func (m *RWMutex) Unlock() error  { return m.own.Delete() }

func (m *RWMutex) acquire(group, rivals string) error {
	client := m.session.Client()
	own, err := createUnder(client, group, "", m.session.Lease())
	if err != nil {
		return err
	}
	m.own = own
	for {
		ahead, err := client.Get(forever, rivals, append(v3.WithLastRev(), v3.WithMaxModRev(m.own.revision-1))...)
		if err != nil || len(ahead.Kvs) == 0 {
			return err
		}
		await(client, string(ahead.Kvs[0].Key), deletion, v3.WithRev(m.own.revision))
	}
}
