package main

import (
	"bufio"
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"log"
	"log/slog"
	"os"
	"path/filepath"
	"regexp"
	"sort"
	"strconv"
	"strings"
	"sync"
	"time"
)

type traceKey struct{}

type tracing struct{ slog.Handler }

func (h tracing) Handle(ctx context.Context, r slog.Record) error {
	if id, ok := ctx.Value(traceKey{}).(string); ok {
		r.AddAttrs(slog.String("trace", id))
	}
	n := 0
	r.Attrs(func(a slog.Attr) bool { n++; return true })
	r.Add("attrs", n)
	return h.Handler.Handle(ctx, r)
}

type Weekday int

func (d Weekday) MarshalJSON() ([]byte, error) { return json.Marshal(time.Weekday(d).String()) }

type Duration struct{ time.Duration }

func (d *Duration) UnmarshalJSON(b []byte) error {
	var v any
	if err := json.Unmarshal(b, &v); err != nil {
		return err
	}
	switch v := v.(type) {
	case float64:
		d.Duration = time.Duration(v)
	case string:
		var err error
		d.Duration, err = time.ParseDuration(v)
		return err
	default:
		return errors.New("invalid duration")
	}
	return nil
}

type Config struct {
	Timeout Duration            `json:"timeout"`
	Retry   *Duration           `json:"retry"`
	Limits  map[string]Duration `json:"limits"`
	List    []Duration          `json:"list"`
}

var linePattern = regexp.MustCompile(`^(\w+)\s*=\s*"?([^"]*)"?$`)

func parse(r io.Reader) (map[string]string, error) {
	out := map[string]string{}
	s := bufio.NewScanner(r)
	for n := 1; s.Scan(); n++ {
		line := strings.TrimSpace(s.Text())
		if line == "" || strings.HasPrefix(line, "#") {
			continue
		}
		m := linePattern.FindStringSubmatch(line)
		if m == nil {
			return nil, fmt.Errorf("line %d: %q: %w", n, line, strconv.ErrSyntax)
		}
		out[m[1]] = m[2]
	}
	return out, s.Err()
}

func main() {
	h := slog.NewTextHandler(os.Stdout, &slog.HandlerOptions{ReplaceAttr: func(_ []string, a slog.Attr) slog.Attr {
		if a.Key == slog.TimeKey {
			a.Value = slog.StringValue("now")
		}
		if a.Key == slog.LevelKey {
			a.Value = slog.StringValue(strings.ToLower(a.Value.String()))
		}
		return a
	}})
	ctx := context.WithValue(context.Background(), traceKey{}, "abc")
	slog.New(tracing{h}).InfoContext(ctx, "traced", "a", 1)
	slog.New(h).With(slog.Group("g", slog.Int("a", 1))).Error("x", "err", fmt.Errorf("w: %w", io.EOF))
	var c Config
	err := json.Unmarshal([]byte(`{"timeout":"5s","retry":1000,"limits":{"a":"1m"},"list":["1s",2]}`), &c)
	fmt.Println(err, c.Timeout, c.Retry, c.Limits, c.List)
	fmt.Println(json.Unmarshal([]byte(`{"timeout":true}`), &c))
	out, err := json.Marshal(map[Weekday]Weekday{1: 2})
	fmt.Println(string(out), err)
	out, err = json.Marshal([]Weekday{0, 6})
	fmt.Println(string(out), err)
	m, err := parse(strings.NewReader("# c\na = 1\nb=\"two words\"\n"))
	fmt.Println(m, err)
	_, err = parse(strings.NewReader("a = 1\n???"))
	fmt.Println(err, errors.Is(err, strconv.ErrSyntax))
	var buf bytes.Buffer
	l := log.New(&buf, "[app] ", log.Lmsgprefix)
	l.Printf("%d items", 3)
	l.SetFlags(0)
	l.Println("a", 1, true)
	fmt.Print(buf.String())
	fmt.Println(filepath.Ext("a/b.json"), strings.TrimSuffix(filepath.Base("a/b.json"), ".json"))
	var sm sync.Map
	for i := range 5 {
		sm.Store(i, i*i)
	}
	var keys []int
	sm.Range(func(k, v any) bool { keys = append(keys, k.(int)+v.(int)); return true })
	sort.Sort(sort.Reverse(sort.IntSlice(keys)))
	fmt.Println(keys)
	r := bufio.NewReader(io.MultiReader(strings.NewReader("ab"), strings.NewReader("c\nd")))
	for {
		line, err := r.ReadString('\n')
		fmt.Printf("%q %v\n", line, err)
		if err != nil {
			break
		}
	}
	t := time.Date(2024, 12, 31, 23, 59, 59, 0, time.UTC)
	fmt.Println(t.AddDate(0, 2, 0).Format("Mon 02 Jan"), t.Truncate(24*time.Hour), t.Weekday(), t.Add(time.Second).Year(), t.Format(time.StampMilli))
	timer := time.AfterFunc(time.Hour, func() {})
	fmt.Println(timer.Stop(), timer.Stop(), timer.Reset(time.Hour))
	fmt.Printf("%v %+v %s %q %x %08.3f %-5d| %5t %U %c %p\n", c.Timeout, struct {
		A int
		B *int
	}{1, nil}, []string{"a"}, []string{"b"}, "hi", 3.14159, 42, true, '中', 'é', nil)
	defer fmt.Println("not printed")
	log.SetFlags(0)
	log.Fatalf("fatal: %v", io.ErrUnexpectedEOF)
}
