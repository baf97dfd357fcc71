// The tasks of a small scheduler: a heap by deadline, a list of what was done, and tables of both.
package main

import (
	"container/heap"
	"container/list"
	"fmt"
	"io"
	"os"
	"strings"
	"text/tabwriter"
	"time"
)

type Task struct {
	Name     string
	Due      time.Duration
	Priority int
	after    []string
	index    int
}

type queue []*Task

func (q queue) Len() int { return len(q) }
func (q queue) Less(i, j int) bool {
	if q[i].Due != q[j].Due {
		return q[i].Due < q[j].Due
	}
	return q[i].Priority > q[j].Priority
}
func (q queue) Swap(i, j int) {
	q[i], q[j] = q[j], q[i]
	q[i].index, q[j].index = i, j
}
func (q *queue) Push(x any) {
	t := x.(*Task)
	t.index = len(*q)
	*q = append(*q, t)
}
func (q *queue) Pop() any {
	old := *q
	t := old[len(old)-1]
	old[len(old)-1] = nil
	*q = old[:len(old)-1]
	t.index = -1
	return t
}

type Scheduler struct {
	queue
	waiting map[string][]*Task
	done    *list.List
}

func (s *Scheduler) Add(tasks ...*Task) {
	for _, t := range tasks {
		open := 0
		for _, name := range t.after {
			s.waiting[name] = append(s.waiting[name], t)
			open++
		}
		if open == 0 {
			heap.Push(&s.queue, t)
		}
	}
}

func (s *Scheduler) Run() {
	for s.Len() > 0 {
		t := heap.Pop(&s.queue).(*Task)
		s.done.PushBack(t)
		next := s.waiting[t.Name]
		delete(s.waiting, t.Name)
		for _, w := range next {
			for i, name := range w.after {
				if name == t.Name {
					w.after = append(w.after[:i], w.after[i+1:]...)
					break
				}
			}
			if len(w.after) == 0 {
				heap.Push(&s.queue, w)
			}
		}
	}
}

func table(out io.Writer, flags uint, head string, rows ...[]any) {
	w := tabwriter.NewWriter(out, 0, 8, 2, ' ', flags)
	fmt.Fprintln(w, strings.ReplaceAll(head, " ", "\t"))
	for _, row := range rows {
		for i, cell := range row {
			if i > 0 {
				fmt.Fprint(w, "\t")
			}
			fmt.Fprint(w, cell)
		}
		fmt.Fprintln(w)
	}
	if err := w.Flush(); err != nil {
		fmt.Println(err)
	}
}

func main() {
	s := Scheduler{waiting: map[string][]*Task{}, done: list.New()}
	build := &Task{Name: "build", Due: 3 * time.Minute}
	lint := &Task{Name: "lint", Due: time.Minute, Priority: 1}
	s.Add(build, lint,
		&Task{Name: "test", Due: time.Second, after: []string{"build"}},
		&Task{Name: "deploy", after: []string{"test", "lint"}},
		&Task{Name: "größer", Due: time.Minute, Priority: 5})
	build.Due = 2 * time.Second
	heap.Fix(&s.queue, build.index)
	s.Run()
	var rows [][]any
	for e := s.done.Front(); e != nil; e = e.Next() {
		t := e.Value.(*Task)
		rows = append(rows, []any{t.Name, t.Due, t.Priority, len(s.waiting)})
	}
	table(os.Stdout, 0, "NAME DUE PRIORITY WAITING", rows...)
	table(os.Stdout, tabwriter.AlignRight|tabwriter.Debug, "NAME DUE PRIORITY ", rows[:2]...)
	w := tabwriter.NewWriter(os.Stdout, 5, 0, 1, '.', 0)
	fmt.Fprintf(w, "a\tb\tc\nlonger\t\tx\n\nalone\nnew\tcolumns\t\nand\tno end\tof it")
	w.Flush()
	fmt.Println()
	w.Init(os.Stdout, 8, 8, 0, '\t', 0)
	fmt.Fprintln(w, "tabs\tfill\tcolumns\n1\t123456789\tx")
	w.Flush()
	l := list.New()
	four := l.PushBack(4)
	one := l.PushFront(1)
	l.InsertBefore(3, four)
	l.InsertAfter(2, one)
	l.MoveToBack(one)
	l.MoveAfter(four, l.Front())
	l.Remove(l.Front().Next().Next())
	l.PushBackList(l)
	for e := l.Back(); e != nil; e = e.Prev() {
		fmt.Print(e.Value, " ")
	}
	fmt.Println(l.Len())
}
