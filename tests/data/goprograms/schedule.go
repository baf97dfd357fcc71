// Jobs by the words of cron.
package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"sort"
	"strconv"
	"strings"
	"sync"
	"time"
)

// Schedule says when a job is due next.
type Schedule interface {
	Next(time.Time) time.Time
}

type every time.Duration

func (e every) Next(t time.Time) time.Time { return t.Truncate(time.Duration(e)).Add(time.Duration(e)) }

type bitset uint64

func (b bitset) has(n int) bool { return b&(1<<uint(n)) != 0 }

type spec struct{ minute, hour, dom, month, dow bitset }

var bounds = [...]struct {
	name     string
	min, max int
}{{"minute", 0, 59}, {"hour", 0, 23}, {"day of month", 1, 31}, {"month", 1, 12}, {"day of week", 0, 6}}

type FieldError struct {
	Field string
	Value string
	Err   error
}

func (e *FieldError) Error() string { return fmt.Sprintf("%s %q: %v", e.Field, e.Value, e.Err) }
func (e *FieldError) Unwrap() error { return e.Err }

func parseField(s string, min, max int) (bits bitset, err error) {
	for _, part := range strings.Split(s, ",") {
		step := 1
		if i := strings.IndexByte(part, '/'); i >= 0 {
			if step, err = strconv.Atoi(part[i+1:]); err != nil {
				return
			}
			part = part[:i]
		}
		lo, hi := min, max
		if part != "*" {
			from, to, ranged := strings.Cut(part, "-")
			if lo, err = strconv.Atoi(from); err != nil {
				return
			}
			if hi = lo; ranged {
				if hi, err = strconv.Atoi(to); err != nil {
					return
				}
			}
		}
		if lo < min || hi > max || lo > hi {
			return 0, fmt.Errorf("%d-%d out of %d-%d", lo, hi, min, max)
		}
		for ; lo <= hi; lo += step {
			bits |= 1 << lo
		}
	}
	return bits, nil
}

func Parse(s string) (Schedule, error) {
	if d, ok := strings.CutPrefix(s, "@every "); ok {
		v, err := time.ParseDuration(d)
		return every(v), err
	}
	fields := strings.Fields(s)
	if len(fields) != len(bounds) {
		return nil, fmt.Errorf("want %d fields, got %d", len(bounds), len(fields))
	}
	var sp spec
	for i, to := range []*bitset{&sp.minute, &sp.hour, &sp.dom, &sp.month, &sp.dow} {
		b := bounds[i]
		var err error
		if *to, err = parseField(fields[i], b.min, b.max); err != nil {
			return nil, &FieldError{b.name, fields[i], err}
		}
	}
	return sp, nil
}

func (s spec) Next(t time.Time) time.Time {
	t = t.Truncate(time.Minute).Add(time.Minute)
	for limit := t.AddDate(5, 0, 0); t.Before(limit); {
		switch {
		case !s.month.has(int(t.Month())):
			t = time.Date(t.Year(), t.Month()+1, 1, 0, 0, 0, 0, t.Location())
		case !s.dom.has(t.Day()) || !s.dow.has(int(t.Weekday())):
			t = time.Date(t.Year(), t.Month(), t.Day()+1, 0, 0, 0, 0, t.Location())
		case !s.hour.has(t.Hour()):
			t = t.Truncate(time.Hour).Add(time.Hour)
		case !s.minute.has(t.Minute()):
			t = t.Add(time.Minute)
		default:
			return t
		}
	}
	return time.Time{}
}

type Entry struct {
	Name string
	Schedule
	next time.Time
	runs int
}

type Cron struct {
	sync.Mutex
	entries []*Entry
	clock   func() time.Time
	log     []string
}

func (c *Cron) Add(name, spec string) error {
	s, err := Parse(spec)
	if err != nil {
		return fmt.Errorf("job %s: %w", name, err)
	}
	c.entries = append(c.entries, &Entry{Name: name, Schedule: s, next: s.Next(c.clock())})
	return nil
}

func (c *Cron) Tick() bool {
	c.Lock()
	defer c.Unlock()
	sort.SliceStable(c.entries, func(i, j int) bool { return c.entries[i].next.Before(c.entries[j].next) })
	e := c.entries[0]
	e.runs++
	c.log = append(c.log, e.next.Format("Jan 02 15:04 ")+e.Name)
	e.next = e.Next(e.next)
	return len(c.log) < 12
}

func main() {
	start := time.Date(2024, 2, 28, 22, 50, 30, 0, time.UTC)
	c := &Cron{clock: func() time.Time { return start }}
	for _, job := range [][2]string{{"backup", "0 23 * * *"}, {"report", "*/15 22-23 * * 1-5"}, {"leap", "5 0 29 2 *"}, {"beat", "@every 20m"}, {"bad", "61 * * * *"}, {"worse", "x * * * *"}, {"short", "* *"}} {
		if err := c.Add(job[0], job[1]); err != nil {
			var fe *FieldError
			fmt.Println(err, errors.As(err, &fe), errors.Is(err, strconv.ErrSyntax))
		}
	}
	for c.Tick() {
	}
	fmt.Println(strings.Join(c.log, "\n"))
	ctx, cancel := context.WithTimeout(context.Background(), 250*time.Millisecond)
	defer cancel()
	n := 0
	for t := time.NewTicker(100 * time.Millisecond); ; {
		select {
		case <-t.C:
			n++
			continue
		case <-ctx.Done():
			t.Stop()
		}
		break
	}
	fmt.Fprintln(os.Stdout, n, ctx.Err())
}
