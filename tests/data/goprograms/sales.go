// Sales read from a table, summed up by region and month.
package main

import (
	"cmp"
	"encoding/csv"
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"os"
	"slices"
	"strconv"
	"strings"
	"time"
)

const data = `date,region,product,units,price
2024-01-03,north,"Widget, large",12,9.99
2024-01-05,south,Gadget,7,24.5
2024-02-11,north,Gadget,3,24.5
2024-02-12,east,"Say ""hi""",1,100
2024-02-30,east,Broken,1,1
2024-03-01,south,Widget,many,1
2024-03-09,south,"Widget, large",30,8.75
`

type Sale struct {
	Date    time.Time
	Region  string
	Product string
	Units   int
	Price   float64
}

func (s Sale) Total() float64 { return float64(s.Units) * s.Price }

type Key struct {
	Region string
	Month  time.Month
}

type Table[R, C cmp.Ordered] struct {
	cells map[R]map[C]float64
}

func (t *Table[R, C]) Add(r R, c C, v float64) {
	if t.cells == nil {
		t.cells = make(map[R]map[C]float64)
	}
	row, ok := t.cells[r]
	if !ok {
		row = make(map[C]float64)
		t.cells[r] = row
	}
	row[c] += v
}

func (t Table[R, C]) Columns() []C {
	set := map[C]struct{}{}
	for _, row := range t.cells {
		for c := range row {
			set[c] = struct{}{}
		}
	}
	return slices.Sorted(maps.Keys(set))
}

func (t Table[R, C]) Print(w io.Writer) {
	cols := t.Columns()
	fmt.Fprintf(w, "%-8s", "")
	for _, c := range cols {
		fmt.Fprintf(w, "|%10v", c)
	}
	fmt.Fprintf(w, "|%10s\n", "sum")
	for _, r := range slices.SortedFunc(maps.Keys(t.cells), func(a, b R) int { return -cmp.Compare(a, b) }) {
		fmt.Fprintf(w, "%-8v", r)
		sum := 0.0
		for _, c := range cols {
			if v, ok := t.cells[r][c]; ok {
				fmt.Fprintf(w, "|%10.2f", v)
				sum += v
			} else {
				fmt.Fprintf(w, "|%10s", "-")
			}
		}
		fmt.Fprintf(w, "|%10.2f\n", sum)
	}
}

func load(r io.Reader) (sales []Sale, errs []error) {
	cr := csv.NewReader(r)
	header, err := cr.Read()
	if err != nil {
		return nil, []error{err}
	}
	col := map[string]int{}
	for i, h := range header {
		col[h] = i
	}
	for {
		rec, err := cr.Read()
		if err == io.EOF {
			return
		}
		line, _ := cr.FieldPos(0)
		s := Sale{Region: rec[col["region"]], Product: rec[col["product"]]}
		var e1, e2, e3 error
		s.Date, e1 = time.Parse(time.DateOnly, rec[col["date"]])
		s.Units, e2 = strconv.Atoi(rec[col["units"]])
		s.Price, e3 = strconv.ParseFloat(rec[col["price"]], 64)
		if err := cmp.Or(e1, e2, e3); err != nil {
			errs = append(errs, fmt.Errorf("line %d: %w", line, err))
			continue
		}
		sales = append(sales, s)
	}
}

func main() {
	sales, errs := load(strings.NewReader(data))
	for _, err := range errs {
		fmt.Println(err)
	}
	var t Table[string, time.Month]
	best := map[string]Sale{}
	for _, s := range sales {
		t.Add(s.Region, s.Date.Month(), s.Total())
		if s.Total() > best[s.Product].Total() {
			best[s.Product] = s
		}
	}
	t.Print(os.Stdout)
	slices.SortFunc(sales, func(a, b Sale) int {
		return cmp.Or(-cmp.Compare(a.Total(), b.Total()), a.Date.Compare(b.Date))
	})
	for i, s := range sales[:3] {
		fmt.Printf("%d. %-15s %8.2f %s\n", i+1, s.Product, s.Total(), s.Date.Format("Jan _2"))
	}
	out, err := json.MarshalIndent(best, "", " ")
	fmt.Println(string(out), err)
	w := csv.NewWriter(os.Stdout)
	w.Comma = ';'
	for _, s := range sales {
		w.Write([]string{s.Product, strconv.FormatFloat(s.Price, 'f', 2, 64), s.Date.String()})
	}
	w.Flush()
	_, err = csv.NewReader(strings.NewReader("a,b\n1,2,3\n")).ReadAll()
	fmt.Println(err)
	_, err = csv.NewReader(strings.NewReader("a,\"b\n")).ReadAll()
	fmt.Println(err)
}
