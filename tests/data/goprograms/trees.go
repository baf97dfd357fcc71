// A balanced tree walked through channels, sorts that call themselves, a queue by priority.
package main

import (
	"cmp"
	"container/heap"
	"fmt"
	"os"
	"slices"
	"strings"
)

type Tree[T any] struct {
	root *node[T]
	less func(a, b T) int
	size int
}

type node[T any] struct {
	value       T
	left, right *node[T]
	height      int
}

func NewTree[T cmp.Ordered](values ...T) *Tree[T] {
	t := &Tree[T]{less: cmp.Compare[T]}
	for _, v := range values {
		t.Insert(v)
	}
	return t
}

func (n *node[T]) h() int {
	if n == nil {
		return 0
	}
	return n.height
}

func (n *node[T]) fix() { n.height = 1 + max(n.left.h(), n.right.h()) }

func rotateRight[T any](y *node[T]) *node[T] {
	x := y.left
	y.left, x.right = x.right, y
	y.fix()
	x.fix()
	return x
}

func rotateLeft[T any](x *node[T]) *node[T] {
	y := x.right
	x.right, y.left = y.left, x
	x.fix()
	y.fix()
	return y
}

func (t *Tree[T]) Insert(v T) { t.root = t.insert(t.root, v) }

func (t *Tree[T]) insert(n *node[T], v T) *node[T] {
	if n == nil {
		t.size++
		return &node[T]{value: v, height: 1}
	}
	switch c := t.less(v, n.value); {
	case c < 0:
		n.left = t.insert(n.left, v)
	case c > 0:
		n.right = t.insert(n.right, v)
	default:
		return n
	}
	n.fix()
	if balance := n.left.h() - n.right.h(); balance > 1 {
		if t.less(v, n.left.value) > 0 {
			n.left = rotateLeft(n.left)
		}
		return rotateRight(n)
	} else if balance < -1 {
		if t.less(v, n.right.value) < 0 {
			n.right = rotateRight(n.right)
		}
		return rotateLeft(n)
	}
	return n
}

func (t *Tree[T]) Walk(visit func(depth int, v T)) {
	var walk func(*node[T], int)
	walk = func(n *node[T], depth int) {
		if n == nil {
			return
		}
		walk(n.left, depth+1)
		visit(depth, n.value)
		walk(n.right, depth+1)
	}
	walk(t.root, 0)
}

func (t *Tree[T]) Levels() (levels [][]T) {
	queue := []*node[T]{t.root}
	for len(queue) > 0 {
		var next []*node[T]
		var level []T
		for _, n := range queue {
			level = append(level, n.value)
			for _, child := range [...]*node[T]{n.left, n.right} {
				if child != nil {
					next = append(next, child)
				}
			}
		}
		levels = append(levels, level)
		queue = next
	}
	return
}

// Same walks two trees side by side through channels.
func Same[T comparable](a, b *Tree[T]) bool {
	stream := func(t *Tree[T]) <-chan T {
		ch := make(chan T)
		go func() {
			defer close(ch)
			t.Walk(func(_ int, v T) { ch <- v })
		}()
		return ch
	}
	x, y := stream(a), stream(b)
	for {
		v1, ok1 := <-x
		v2, ok2 := <-y
		if ok1 != ok2 || v1 != v2 {
			return false
		}
		if !ok1 {
			return true
		}
	}
}

func QuickSort[S ~[]E, E cmp.Ordered](s S) S {
	if len(s) < 2 {
		return s
	}
	pivot, rest := s[0], s[1:]
	var less, more S
	for _, v := range rest {
		if v < pivot {
			less = append(less, v)
		} else {
			more = append(more, v)
		}
	}
	return append(append(QuickSort(less), pivot), QuickSort(more)...)
}

func MergeSort[T any](items []T, cmp func(T, T) int) []T {
	if len(items) <= 1 {
		return items
	}
	mid := len(items) / 2
	l, r := MergeSort(items[:mid], cmp), MergeSort(items[mid:], cmp)
	out := make([]T, 0, len(items))
	for len(l) > 0 && len(r) > 0 {
		if cmp(l[0], r[0]) <= 0 {
			out, l = append(out, l[0]), l[1:]
		} else {
			out, r = append(out, r[0]), r[1:]
		}
	}
	return append(append(out, l...), r...)
}

type PQ[T any] struct {
	items []T
	less  func(a, b T) bool
}

func (q PQ[T]) Len() int           { return len(q.items) }
func (q PQ[T]) Less(i, j int) bool { return q.less(q.items[i], q.items[j]) }
func (q PQ[T]) Swap(i, j int)      { q.items[i], q.items[j] = q.items[j], q.items[i] }
func (q *PQ[T]) Push(x any)        { q.items = append(q.items, x.(T)) }
func (q *PQ[T]) Pop() any {
	last := len(q.items) - 1
	x := q.items[last]
	q.items = q.items[:last]
	return x
}

type IDs []int

func main() {
	t := NewTree(50, 30, 70, 20, 40, 60, 80, 10, 5, 1, 45)
	t.Walk(func(d int, v int) { fmt.Printf("%s%d\n", strings.Repeat("  ", d), v) })
	fmt.Println(t.Levels(), t.size)
	fmt.Println(Same(t, NewTree(1, 5, 10, 20, 30, 40, 45, 50, 60, 70, 80)), Same(NewTree("a"), NewTree("b")))
	fmt.Printf("%v %T\n", QuickSort(IDs{3, 1, 2, 9, 4}), QuickSort(IDs{2, 1}))
	words := strings.Fields("the quick brown fox jumps over the lazy dog")
	fmt.Println(MergeSort(words, func(a, b string) int {
		return cmp.Or(cmp.Compare(len(a), len(b)), strings.Compare(a, b))
	}))
	pq := &PQ[string]{less: func(a, b string) bool { return len(a) > len(b) }}
	for _, w := range []string{"go", "etcd", "raft", "consensus", "a"} {
		heap.Push(pq, w)
	}
	for pq.Len() > 0 {
		fmt.Fprint(os.Stdout, heap.Pop(pq), " ")
	}
	fmt.Println()
	i, found := slices.BinarySearchFunc(t.Levels(), 4, func(l []int, n int) int { return cmp.Compare(len(l), n) })
	fmt.Println(i, found)
}
