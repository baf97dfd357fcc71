// Texts: runes and bytes, reading words, wrapping lines, a table, a few ciphers.
package main

import (
	"fmt"
	"os"
	"sort"
	"strconv"
	"strings"
)

type align int

const (
	left align = iota
	right
	center
)

type column struct {
	title string
	align
	width int
}

type Table struct {
	columns []column
	rows    [][]string
}

func NewTable(titles ...string) *Table {
	t := new(Table)
	for _, title := range titles {
		a := left
		switch title[0] {
		case '>':
			a = right
		case '^':
			a = center
		}
		title = strings.TrimLeft(title, "<>^")
		t.columns = append(t.columns, column{title, a, len([]rune(title))})
	}
	return t
}

func (t *Table) Row(cells ...any) *Table {
	row := make([]string, len(t.columns))
	for i, cell := range cells {
		switch c := cell.(type) {
		case float64:
			row[i] = strconv.FormatFloat(c, 'f', 2, 64)
		case []string:
			row[i] = strings.Join(c, "+")
		default:
			row[i] = fmt.Sprint(c)
		}
		t.columns[i].width = max(t.columns[i].width, len([]rune(row[i])))
	}
	t.rows = append(t.rows, row)
	return t
}

func (c column) cell(text string) string {
	free := c.width - len([]rune(text))
	before := 0
	switch c.align {
	case right:
		before = free
	case center:
		before = free / 2
	}
	return strings.Repeat(" ", before) + text + strings.Repeat(" ", free-before)
}

func (t *Table) WriteTo(w interface{ WriteString(string) (int, error) }) (n int64, err error) {
	line := func(cell func(int, column) string, sep string) {
		var parts []string
		for i, c := range t.columns {
			parts = append(parts, cell(i, c))
		}
		m, _ := w.WriteString(strings.TrimRight(strings.Join(parts, sep), " ") + "\n")
		n += int64(m)
	}
	line(func(_ int, c column) string { return c.cell(c.title) }, " | ")
	line(func(_ int, c column) string { return strings.Repeat("-", c.width) }, "-+-")
	for _, row := range t.rows {
		line(func(i int, c column) string { return c.cell(row[i]) }, " | ")
	}
	return n, nil
}

func reverse(s string) string {
	r := []rune(s)
	for i, j := 0, len(r)-1; i < j; i, j = i+1, j-1 {
		r[i], r[j] = r[j], r[i]
	}
	return string(r)
}

func caesar(s string, by rune) string {
	return strings.Map(func(r rune) rune {
		switch {
		case r >= 'a' && r <= 'z':
			return 'a' + (r-'a'+by+26)%26
		case r == ' ':
			return -1
		}
		return r
	}, s)
}

func wrap(text string, width int) (lines []string) {
	var line []byte
	for _, word := range strings.Fields(text) {
		if len(line) > 0 && len(line)+1+len(word) > width {
			lines, line = append(lines, string(line)), line[:0]
		}
		if len(line) > 0 {
			line = append(line, ' ')
		}
		line = append(line, word...)
	}
	return append(lines, string(line))
}

func main() {
	t := NewTable("name", ">size", "^kind", "parts")
	t.Row("etcd", 1234.5, "db", []string{"raft", "bbolt"}).Row("größe", 3, nil).Row("世界", -1.0, true, 'x')
	n, err := t.WriteTo(os.Stdout)
	fmt.Println(n, err)
	fmt.Println(reverse("héllo, 世界"), caesar("hello world", 3), caesar(caesar("abc", 1), -1))
	for i, l := range wrap("The quick brown fox jumps over the lazy dog and runs away.", 16) {
		fmt.Printf("%2d %-16s|\n", i+1, l)
	}
	b := []byte("bytes")
	b[0] -= 32
	c := b[:2]
	c = append(c, 'X')
	fmt.Println(string(b), string(c), len("世界"), len([]rune("世界")), "世界"[0], string("世界"[3:]), "a" < "b", "Z" < "a")
	counts := map[rune]int{}
	for _, r := range "mississippi" {
		counts[r]++
	}
	letters := make([]string, 0, len(counts))
	for r, n := range counts {
		letters = append(letters, fmt.Sprintf("%c%d", r, n))
	}
	sort.Strings(letters)
	fmt.Println(letters, strings.Title("go is fun"), strings.EqualFold("Go", "GO"))
	r := strings.NewReplacer("<", "&lt;", ">", "&gt;")
	fmt.Println(r.Replace("<b>bold</b>"), strings.SplitN("a,b,c,d", ",", 2), strings.SplitAfter("a.b.c", "."))
	before, after, found := strings.Cut("key=value=x", "=")
	fmt.Println(before, after, found, strings.TrimFunc("123abc456", func(r rune) bool { return r < 'a' }))
	raw := `a\n"b"` + "\t|\u00e9|\x41|\101|\U0001F600"
	fmt.Println(raw, len(raw))
	fmt.Printf("%q %+q %x\n", raw, raw, raw[:3])
	var word string
	var num int
	k, err := fmt.Sscanf("item 42", "%s %d", &word, &num)
	fmt.Println(k, err, word, num)
}
