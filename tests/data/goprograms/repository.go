// Records with indexes in transactions, and transfers between accounts.
package main

import (
	"context"
	"errors"
	"fmt"
	"log"
	"strings"
	"sync"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/client/v3/concurrency"
)

// A small ORM-like repository over etcd, with indexes kept in transactions.
type Entity interface {
	comparable
	Key() string
	Indexes() map[string]string
}

type Codec[T any] struct {
	Marshal   func(T) string
	Unmarshal func(string) (T, error)
}

type Repo[T Entity] struct {
	cli    *clientv3.Client
	prefix string
	codec  Codec[T]
}

var ErrConflict = errors.New("somebody changed it")

func (r Repo[T]) path(parts ...string) string { return r.prefix + "/" + strings.Join(parts, "/") }

func (r Repo[T]) Get(ctx context.Context, key string) (v T, rev int64, err error) {
	resp, err := r.cli.Get(ctx, r.path("data", key))
	if err != nil || len(resp.Kvs) == 0 {
		return v, 0, err
	}
	v, err = r.codec.Unmarshal(string(resp.Kvs[0].Value))
	return v, resp.Kvs[0].ModRevision, err
}

func (r Repo[T]) Save(ctx context.Context, v T, rev int64) (int64, error) {
	old, cur, err := r.Get(ctx, v.Key())
	if err != nil {
		return 0, err
	}
	if cur != rev {
		return 0, fmt.Errorf("save %s: %w", v.Key(), ErrConflict)
	}
	ops := []clientv3.Op{clientv3.OpPut(r.path("data", v.Key()), r.codec.Marshal(v))}
	var zero T
	if old != zero {
		for name, value := range old.Indexes() {
			if v.Indexes()[name] != value {
				ops = append(ops, clientv3.OpDelete(r.path(name, value, v.Key())))
			}
		}
	}
	for name, value := range v.Indexes() {
		ops = append(ops, clientv3.OpPut(r.path(name, value, v.Key()), ""))
	}
	resp, err := r.cli.Txn(ctx).If(clientv3.Compare(clientv3.ModRevision(r.path("data", v.Key())), "=", rev)).Then(ops...).Commit()
	if err != nil {
		return 0, err
	}
	if !resp.Succeeded {
		return 0, ErrConflict
	}
	return resp.Header.Revision, nil
}

func (r Repo[T]) FindBy(ctx context.Context, index, value string) ([]T, error) {
	resp, err := r.cli.Get(ctx, r.path(index, value)+"/", clientv3.WithPrefix(), clientv3.WithKeysOnly())
	if err != nil {
		return nil, err
	}
	var out []T
	for _, kv := range resp.Kvs {
		key := string(kv.Key[strings.LastIndexByte(string(kv.Key), '/')+1:])
		v, _, err := r.Get(ctx, key)
		if err != nil {
			return out, err
		}
		out = append(out, v)
	}
	return out, nil
}

type User struct{ Name, City, Role string }

func (u User) Key() string                { return u.Name }
func (u User) Indexes() map[string]string { return map[string]string{"city": u.City, "role": u.Role} }

func main() {
	cli, err := clientv3.New(clientv3.Config{Endpoints: []string{"localhost:2379", "localhost:22379"}, DialTimeout: time.Second})
	if err != nil {
		log.Fatal(err)
	}
	defer cli.Close()
	ctx, cancel := context.WithTimeout(context.Background(), 10*time.Second)
	defer cancel()
	repo := Repo[User]{cli, "/users", Codec[User]{
		Marshal: func(u User) string { return strings.Join([]string{u.Name, u.City, u.Role}, "|") },
		Unmarshal: func(s string) (u User, err error) {
			f := strings.Split(s, "|")
			if len(f) != 3 {
				return u, fmt.Errorf("bad record %q", s)
			}
			return User{f[0], f[1], f[2]}, nil
		},
	}}
	rev, err := repo.Save(ctx, User{"ann", "oslo", "admin"}, 0)
	fmt.Println(rev > 0, err)
	_, err = repo.Save(ctx, User{"ann", "rome", "admin"}, 0)
	fmt.Println(err, errors.Is(err, ErrConflict))
	repo.Save(ctx, User{"bob", "oslo", "guest"}, 0)
	rev2, err := repo.Save(ctx, User{"ann", "rome", "admin"}, rev)
	fmt.Println(rev2-rev, err)
	for _, q := range [][2]string{{"city", "oslo"}, {"city", "rome"}, {"role", "guest"}, {"role", "none"}} {
		us, err := repo.FindBy(ctx, q[0], q[1])
		fmt.Println(q, us, err)
	}
	cli.Put(ctx, "/users/data/eve", "broken")
	_, _, err = repo.Get(ctx, "eve")
	fmt.Println(err)

	const accounts = 4
	for i := range accounts {
		cli.Put(ctx, fmt.Sprint("/acct/", i), "100")
	}
	var wg sync.WaitGroup
	retries := make([]int, 8)
	for w := range retries {
		wg.Add(1)
		go func() {
			defer wg.Done()
			_, err := concurrency.NewSTM(cli, func(s concurrency.STM) error {
				retries[w]++
				from, to := fmt.Sprint("/acct/", w%accounts), fmt.Sprint("/acct/", (w*3+1)%accounts)
				var a, b int
				fmt.Sscan(s.Get(from), &a)
				fmt.Sscan(s.Get(to), &b)
				if from == to {
					return nil
				}
				s.Put(from, fmt.Sprint(a-10*w))
				s.Put(to, fmt.Sprint(b+10*w))
				return nil
			})
			if err != nil {
				log.Println(err)
			}
		}()
	}
	wg.Wait()
	resp, _ := cli.Get(ctx, "/acct/", clientv3.WithPrefix())
	sum := 0
	for _, kv := range resp.Kvs {
		var n int
		fmt.Sscan(string(kv.Value), &n)
		sum += n
		fmt.Print(string(kv.Key), "=", n, " ")
	}
	fmt.Println(sum)
	stm, err := concurrency.NewSTM(cli, func(s concurrency.STM) error {
		s.Del("/acct/0")
		fmt.Println(s.Rev("/acct/1") > 0, s.Get("/acct/0") == "")
		return errors.New("changed my mind")
	}, concurrency.WithIsolation(concurrency.RepeatableReads), concurrency.WithPrefetch("/acct/1"))
	fmt.Println(stm == nil, err)
}
