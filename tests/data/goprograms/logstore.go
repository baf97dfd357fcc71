// A store of one file that only grows, with an index and a prompt.
package main

import (
	"bufio"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"sort"
	"strconv"
	"strings"
	"sync"
	"time"
)

// Store is an append-only log with an index, as "build your own database" texts make it.
type Store struct {
	mu    sync.RWMutex
	f     *os.File
	index map[string]int64
	size  int64
	ttl   map[string]time.Time
}

var (
	ErrNotFound = errors.New("key not found")
	ErrClosed   = fmt.Errorf("store: %w", os.ErrClosed)
)

func Open(path string) (*Store, error) {
	f, err := os.OpenFile(path, os.O_RDWR|os.O_CREATE, 0o644)
	if err != nil {
		return nil, err
	}
	s := &Store{f: f, index: map[string]int64{}, ttl: map[string]time.Time{}}
	return s, s.replay()
}

func (s *Store) replay() error {
	r := bufio.NewReader(s.f)
	for {
		line, err := r.ReadString('\n')
		if err == io.EOF {
			return nil
		} else if err != nil {
			return err
		}
		op, rest, _ := strings.Cut(strings.TrimSuffix(line, "\n"), " ")
		key, _, _ := strings.Cut(rest, " ")
		switch op {
		case "set":
			s.index[key] = s.size
		case "del":
			delete(s.index, key)
		default:
			return fmt.Errorf("bad record %q at %d", op, s.size)
		}
		s.size += int64(len(line))
	}
}

func (s *Store) append(format string, args ...any) (int64, error) {
	at := s.size
	n, err := fmt.Fprintf(s.f, format+"\n", args...)
	s.size += int64(n)
	return at, err
}

func (s *Store) Set(key, value string) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	at, err := s.append("set %s %s", key, strconv.Quote(value))
	if err == nil {
		s.index[key] = at
	}
	return err
}

func (s *Store) Get(key string) (string, error) {
	s.mu.RLock()
	defer s.mu.RUnlock()
	at, ok := s.index[key]
	if !ok {
		return "", fmt.Errorf("get %q: %w", key, ErrNotFound)
	}
	buf := make([]byte, 256)
	n, err := s.f.ReadAt(buf, at)
	if err != nil && err != io.EOF {
		return "", err
	}
	line, _, _ := strings.Cut(string(buf[:n]), "\n")
	return strconv.Unquote(strings.SplitN(line, " ", 3)[2])
}

func (s *Store) Delete(keys ...string) (n int, err error) {
	for _, k := range keys {
		if _, ok := s.index[k]; ok {
			n++
			delete(s.index, k)
			if _, e := s.append("del %s", k); e != nil {
				err = errors.Join(err, e)
			}
		}
	}
	return
}

func (s *Store) Keys(prefix string) (keys []string) {
	for k := range s.index {
		if strings.HasPrefix(k, prefix) {
			keys = append(keys, k)
		}
	}
	sort.Strings(keys)
	return
}

func repl(s *Store, in io.Reader, out io.Writer) {
	sc := bufio.NewScanner(in)
	for fmt.Fprint(out, "> "); sc.Scan(); fmt.Fprint(out, "> ") {
		f := strings.Fields(sc.Text())
		if len(f) == 0 {
			continue
		}
		var msg any
		switch cmd, args := strings.ToLower(f[0]), f[1:]; {
		case cmd == "set" && len(args) >= 2:
			msg = s.Set(args[0], strings.Join(args[1:], " "))
		case cmd == "get" && len(args) == 1:
			v, err := s.Get(args[0])
			if msg = v; err != nil {
				msg = err
			}
		case cmd == "del":
			msg, _ = s.Delete(args...)
		case cmd == "keys":
			msg = s.Keys(strings.Join(args, ""))
		case cmd == "quit":
			fmt.Fprintln(out, "bye")
			return
		default:
			msg = fmt.Sprintf("usage: set|get|del|keys, not %q", f[0])
		}
		fmt.Fprintln(out, msg)
	}
}

func main() {
	dir, _ := os.MkdirTemp("", "kv-*")
	defer os.RemoveAll(dir)
	path := filepath.Join(dir, "data.log")
	s, err := Open(path)
	fmt.Println(err)
	repl(s, strings.NewReader("set a hello world\nset b 2\n\nGET a\nget z\nset a bye\nget a\ndel b q\nkeys\nfly\nquit\nset c 3"), os.Stdout)
	s.f.Close()
	again, err := Open(path)
	v, err2 := again.Get("a")
	fmt.Println(err, v, err2, again.Keys(""), again.size)
	again.f.Close()
	fmt.Println(errors.Is(again.Set("x", "y"), os.ErrClosed), errors.Is(ErrClosed, os.ErrClosed))
	info, err := os.Stat(path)
	fmt.Println(info.Size(), info.Name(), info.Mode().IsRegular(), err)
	os.WriteFile(path, []byte("set a \"1\"\nboo x\n"), 0o600)
	_, err = Open(path)
	fmt.Println(err)
	err = filepath.WalkDir(dir, func(p string, d os.DirEntry, err error) error {
		rel, _ := filepath.Rel(dir, p)
		fmt.Println(rel, d.IsDir())
		return err
	})
	fmt.Println(err)
	_, err = Open(filepath.Join(dir, "no", "such"))
	fmt.Println(errors.Is(err, os.ErrNotExist))
}
