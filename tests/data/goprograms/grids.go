// Arrays of arrays, structs as keys, values that are compared and copied whole.
package main

import (
	"fmt"
	"sort"
	"strings"
)

const N = 8

type Grid [N][N]byte

type Pos struct{ Row, Col int }

type Move struct {
	From, To Pos
	Kind     rune
}

var dirs = [...]Pos{{-1, 0}, {1, 0}, {0, -1}, {0, 1}}

var start = Grid{
	0: {0: '#', 1: '#', 7: '#'},
	2: {2: '#', '#', '#', '#'},
	5: {1: '#', 3: '#'},
	7: {7: 'G'},
}

func (p Pos) Add(q Pos) Pos { return Pos{p.Row + q.Row, p.Col + q.Col} }

func (p Pos) In(g *Grid) bool {
	return p.Row >= 0 && p.Row < len(g) && p.Col >= 0 && p.Col < len(g[p.Row])
}

func (g Grid) With(p Pos, b byte) Grid {
	g[p.Row][p.Col] = b
	return g
}

func (g *Grid) Set(p Pos, b byte) { g[p.Row][p.Col] = b }

func (g Grid) String() string {
	var b strings.Builder
	for _, row := range g {
		for _, c := range row {
			if c == 0 {
				c = '.'
			}
			b.WriteByte(c)
		}
		b.WriteByte('\n')
	}
	return b.String()
}

func (g *Grid) path(from Pos, goal byte) (path []Pos, seen int) {
	before := map[Pos]Pos{from: from}
	queue := []Pos{from}
	for len(queue) > 0 {
		at := queue[0]
		queue = queue[1:]
		if g[at.Row][at.Col] == goal {
			for at != from {
				path = append([]Pos{at}, path...)
				at = before[at]
			}
			return path, len(before)
		}
		for _, d := range dirs {
			next := at.Add(d)
			if _, known := before[next]; known || !next.In(g) || g[next.Row][next.Col] == '#' {
				continue
			}
			before[next] = at
			queue = append(queue, next)
		}
	}
	return nil, len(before)
}

func transpose(m [2][3]int) (t [3][2]int) {
	for i, row := range m {
		for j := range row {
			t[j][i] = row[j]
		}
	}
	return
}

func main() {
	g := start
	path, seen := g.path(Pos{1, 0}, 'G')
	for i, p := range path {
		g.Set(p, '0'+byte(i%10))
	}
	fmt.Print(g)
	fmt.Println(len(path), seen, g == start, start == start.With(Pos{0, 0}, '#'))
	copied := g
	copied[0][0]++
	fmt.Println(copied[0][0], g[0][0], copied != g)
	fmt.Println(transpose([2][3]int{{1, 2, 3}, {4, 5, 6}}))
	counts := map[[2]string]map[Pos]int{}
	for i, w := range []string{"a b", "b a", "a b", "c"} {
		var key [2]string
		copy(key[:], strings.Fields(w))
		if counts[key] == nil {
			counts[key] = map[Pos]int{}
		}
		counts[key][Pos{i % 2, 0}]++
	}
	fmt.Println(len(counts), counts[[2]string{"a", "b"}], counts[[2]string{"c"}], counts)
	moves := map[Move]string{{Pos{1, 2}, Pos{3, 4}, 'x'}: "takes", {To: Pos{1, 1}}: "enters"}
	fmt.Println(moves[Move{Pos{1, 2}, Pos{3, 4}, 'x'}], moves[Move{Kind: 'x'}] == "", moves)
	type pair struct {
		any
		n int
	}
	fmt.Println(pair{1, 2} == pair{1, 2}, pair{"1", 2} == pair{1, 2}, any(Pos{}) == any(Pos{}), any(Pos{}) == any([2]int{}))
	tri := make([][]int, 6)
	for i := range tri {
		tri[i] = make([]int, i+1)
		tri[i][0], tri[i][i] = 1, 1
		for j := 1; j < i; j++ {
			tri[i][j] = tri[i-1][j-1] + tri[i-1][j]
		}
	}
	fmt.Println(tri)
	s := []int{1, 2, 3, 4, 5}
	t := s[1:3]
	t = append(t, 99)
	u := append(s[:1:1], 7)
	fmt.Println(s, t, u, len(t), cap(t), cap(s[2:4:4]))
	arr := [5]int{4: 1, 2: 3}
	p := &arr
	for i := range p {
		p[i] *= 2
	}
	sl := p[1:4]
	sl[0] = 8
	sort.Sort(sort.Reverse(sort.IntSlice(p[:])))
	fmt.Println(arr, len(p), [3]int(sl[:3]))
	defer func() { fmt.Println(recover()) }()
	i := 9
	fmt.Println(p[i%10])
}
