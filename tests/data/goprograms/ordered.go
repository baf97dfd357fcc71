// Sets and maps that keep an order: generic types over each other, with constraints of their own.
package main

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"iter"
	"maps"
	"slices"
	"strconv"
	"strings"
)

type Set[T comparable] struct{ m map[T]struct{} }

func NewSet[T comparable](items ...T) *Set[T] {
	s := &Set[T]{m: map[T]struct{}{}}
	s.Add(items...)
	return s
}

func (s *Set[T]) Add(items ...T) *Set[T] {
	for _, it := range items {
		s.m[it] = struct{}{}
	}
	return s
}

func (s *Set[T]) Contains(it T) bool { _, ok := s.m[it]; return ok }
func (s *Set[T]) Len() int           { return len(s.m) }
func (s *Set[T]) All() iter.Seq[T]   { return maps.Keys(s.m) }

func Intersect[T comparable](first *Set[T], rest ...*Set[T]) *Set[T] {
	out := NewSet[T]()
next:
	for it := range first.m {
		for _, other := range rest {
			if !other.Contains(it) {
				continue next
			}
		}
		out.Add(it)
	}
	return out
}

func Sorted[T cmp.Ordered](s *Set[T]) []T { return slices.Sorted(s.All()) }

type OrderedMap[K cmp.Ordered, V any] struct {
	keys   []K
	values map[K]V
}

func (m *OrderedMap[K, V]) Set(k K, v V) {
	if m.values == nil {
		m.values = make(map[K]V)
	}
	if _, ok := m.values[k]; !ok {
		i, _ := slices.BinarySearch(m.keys, k)
		m.keys = slices.Insert(m.keys, i, k)
	}
	m.values[k] = v
}

func (m *OrderedMap[K, V]) Delete(k K) bool {
	i, ok := slices.BinarySearch(m.keys, k)
	if ok {
		m.keys = slices.Delete(m.keys, i, i+1)
		delete(m.values, k)
	}
	return ok
}

func (m *OrderedMap[K, V]) All() iter.Seq2[K, V] {
	return func(yield func(K, V) bool) {
		for _, k := range m.keys {
			if !yield(k, m.values[k]) {
				return
			}
		}
	}
}

func (m *OrderedMap[K, V]) Range(from, to K) iter.Seq2[K, V] {
	return func(yield func(K, V) bool) {
		for k, v := range m.All() {
			if k < from {
				continue
			}
			if k >= to || !yield(k, v) {
				return
			}
		}
	}
}

type Grouped[K cmp.Ordered, V any] struct{ OrderedMap[K, []V] }

func GroupBy[K cmp.Ordered, V any](all []V, key func(V) K) *Grouped[K, V] {
	g := new(Grouped[K, V])
	for _, v := range all {
		k := key(v)
		g.Set(k, append(g.values[k], v))
	}
	return g
}

type Number interface {
	~int | ~int64 | ~uint8 | ~float64
}

type Level uint8

const (
	Debug Level = iota + 1
	Info
	Warn
)

func (l Level) String() string { return [...]string{"?", "debug", "info", "warn"}[l] }

func SumMap[K comparable, V Number](m map[K]V) (sum V) {
	for _, v := range m {
		sum += v
	}
	return sum
}

func ParseAll[T any](texts []string, parse func(string) (T, error)) ([]T, error) {
	var errs []error
	out := make([]T, 0, len(texts))
	for _, text := range texts {
		v, err := parse(text)
		if err != nil {
			errs = append(errs, err)
			continue
		}
		out = append(out, v)
	}
	return out, errors.Join(errs...)
}

type Page[T any] struct {
	Items []T            `json:"items"`
	Next  *int           `json:"next,omitempty"`
	Meta  map[string]any `json:"meta"`
}

func main() {
	a, b := NewSet(1, 2, 3, 4), NewSet(2, 4, 6)
	fmt.Println(Sorted(Intersect(a, b)), Sorted(Intersect(a, b, NewSet(4))), a.Len())
	var m OrderedMap[string, int]
	for i, w := range strings.Fields("delta alpha charlie bravo echo alpha") {
		m.Set(w, i)
	}
	for k, v := range m.Range("b", "e") {
		fmt.Print(k, ":", v, " ")
	}
	fmt.Println(m.Delete("bravo"), m.Delete("bravo"), m.keys)
	g := GroupBy([]string{"ant", "bee", "cow", "hare", "wolf"}, func(s string) int { return len(s) })
	for n, words := range g.All() {
		fmt.Println(n, words)
	}
	fmt.Println(SumMap(map[string]float64{"a": 1.5, "b": 2}), SumMap(map[int]Level{1: Debug, 2: Info}))
	ints, err := ParseAll([]string{"1", "x", "3", ""}, strconv.Atoi)
	fmt.Println(ints, err)
	next := 2
	text, err := json.Marshal(Page[Level]{Items: []Level{Debug, Warn}, Next: &next})
	fmt.Println(string(text), err)
	var p Page[struct{ Name string }]
	err = json.Unmarshal([]byte(`{"items":[{"name":"x"},{"Name":"y"}],"meta":{"n":1.5}}`), &p)
	fmt.Printf("%+v %v\n", p, err)
	fmt.Printf("%T %T %v\n", p, g, Info)
	people := []struct {
		Name string
		Age  int
	}{{"Ann", 30}, {"Bob", 25}, {"Cid", 30}}
	slices.SortFunc(people, func(a, b struct {
		Name string
		Age  int
	}) int {
		return cmp.Or(-cmp.Compare(a.Age, b.Age), cmp.Compare(a.Name, b.Name))
	})
	fmt.Println(people)
}
