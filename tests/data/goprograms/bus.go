// An event bus: subscribers by topic and pattern, typed handlers, once, history and a dead-letter box.
package main

import (
	"errors"
	"fmt"
	"os"
	"sort"
	"strings"
	"sync"
	"time"
)

type (
	Topic   string
	Handler func(Message) error
	Headers map[string]string

	Message struct {
		Topic
		Headers
		Body any
		At   time.Duration
		seq  uint32
	}

	subscription struct {
		id      int
		pattern Topic
		Handler
		left int
	}

	Bus struct {
		mu   sync.RWMutex
		subs map[Topic][]*subscription
		next int
		seq  uint32
		dead []Message
		log  [4]Message
	}
)

const Forever = -1

func (t Topic) Matches(pattern Topic) bool {
	have, want := strings.Split(string(t), "."), strings.Split(string(pattern), ".")
	for i, part := range want {
		switch {
		case part == ">":
			return len(have) > i
		case i >= len(have):
			return false
		case part != "*" && part != have[i]:
			return false
		}
	}
	return len(have) == len(want)
}

func (b *Bus) Subscribe(pattern Topic, times int, h Handler) (cancel func() bool) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.subs == nil {
		b.subs = make(map[Topic][]*subscription)
	}
	b.next++
	sub := &subscription{b.next, pattern, h, times}
	b.subs[pattern] = append(b.subs[pattern], sub)
	return func() bool {
		b.mu.Lock()
		defer b.mu.Unlock()
		return b.drop(sub)
	}
}

func (b *Bus) drop(sub *subscription) bool {
	all := b.subs[sub.pattern]
	for i := range all {
		if all[i] == sub {
			b.subs[sub.pattern] = append(all[:i:i], all[i+1:]...)
			return true
		}
	}
	return false
}

func (b *Bus) Publish(topic Topic, body any, headers ...Headers) (n int, err error) {
	b.mu.Lock()
	b.seq++
	m := Message{Topic: topic, Body: body, seq: b.seq}
	for _, h := range headers {
		for k, v := range h {
			if m.Headers == nil {
				m.Headers = Headers{}
			}
			m.Headers[k] = v
		}
	}
	b.log[b.seq%uint32(len(b.log))] = m
	var found []*subscription
	for pattern, subs := range b.subs {
		if topic.Matches(pattern) {
			found = append(found, subs...)
		}
	}
	sort.Slice(found, func(i, j int) bool { return found[i].id < found[j].id })
	b.mu.Unlock()
	var errs []error
	for _, sub := range found {
		if sub.left == 0 {
			continue
		}
		if err := sub.Handler(m); err != nil {
			errs = append(errs, fmt.Errorf("subscription %d: %w", sub.id, err))
			continue
		}
		n++
		if sub.left--; sub.left == 0 {
			b.mu.Lock()
			b.drop(sub)
			b.mu.Unlock()
		}
	}
	if n == 0 {
		b.dead = append(b.dead, m)
	}
	return n, errors.Join(errs...)
}

func typed[T any](f func(T)) Handler {
	return func(m Message) error {
		if body, ok := m.Body.(T); ok {
			f(body)
			return nil
		}
		return fmt.Errorf("%s: unexpected %T", m.Topic, m.Body)
	}
}

type order struct {
	id    int
	total float64
	items []string
}

func main() {
	var b Bus
	cancel := b.Subscribe("order.*", Forever, typed(func(o order) { fmt.Printf("order %+v\n", o) }))
	b.Subscribe("order.created", 1, func(m Message) error { fmt.Println("once", m.seq, m.Headers["by"]); return nil })
	b.Subscribe(">", Forever, func(m Message) error {
		if strings.HasPrefix(string(m.Topic), "log") {
			fmt.Fprintln(os.Stderr, m.Body)
			return nil
		}
		return errors.ErrUnsupported
	})
	fmt.Println(b.Publish("order.created", order{1, 9.99, []string{"pen"}}, Headers{"by": "ann"}, nil))
	fmt.Println(b.Publish("order.created", order{id: 2}))
	fmt.Println(b.Publish("order.paid", 42))
	fmt.Println(b.Publish("log.info", "to stderr"))
	fmt.Println(cancel(), cancel(), len(b.subs["order.*"]))
	fmt.Println(b.Publish("order.created.eu", &order{id: 3}))
	fmt.Println(len(b.dead), b.dead[0].Topic, b.dead[0].Body, b.dead[0].Headers == nil)
	for _, m := range b.log {
		fmt.Printf("%d %v|", m.seq, m.Topic)
	}
	fmt.Println()
	fmt.Printf("%v\n%+v\n", b.log[0], Message{Topic: "x", Headers: Headers{"b": "2", "a": "1"}, At: time.Second})
}
