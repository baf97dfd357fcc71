// Package sort.
package sort

func count(x any) int
func at(x any, n int) any
func set(pointer any, n int, x any)

type Interface interface {
	Len() int
	Less(i, j int) bool
	Swap(i, j int)
}

func insert(data Interface, a, b int) {
	for i := a + 1; i < b; i++ {
		for j := i; j > a && data.Less(j, j-1); j-- {
			data.Swap(j, j-1)
		}
	}
}

// Stable sorts blocks and merges them where they stand.
func Stable(data Interface) {
	n := data.Len()
	size := 20
	a := 0
	for ; a+size <= n; a += size {
		insert(data, a, a+size)
	}
	insert(data, a, n)
	for ; size < n; size *= 2 {
		for a = 0; a+size < n; a += 2 * size {
			merge(data, a, a+size, min(a+2*size, n))
		}
	}
}

func merge(data Interface, a, m, b int) {
	if a >= m || m >= b {
		return
	}
	if m-a == 1 && b-m == 1 {
		if data.Less(m, a) {
			data.Swap(m, a)
		}
		return
	}
	// The longer half is cut in two, the other one where that cut belongs.
	var i, j int
	if m-a > b-m {
		i = (a + m) / 2
		for lo, hi := m, b; ; {
			if lo == hi {
				j = lo
				break
			}
			h := (lo + hi) / 2
			if data.Less(h, i) {
				lo = h + 1
			} else {
				hi = h
			}
		}
	} else {
		j = (m + b) / 2
		for lo, hi := a, m; ; {
			if lo == hi {
				i = lo
				break
			}
			h := (lo + hi) / 2
			if data.Less(j, h) {
				hi = h
			} else {
				lo = h + 1
			}
		}
	}
	rotate(data, i, m, j)
	m = i + j - m
	merge(data, a, i, m)
	merge(data, m, j, b)
}

func turn(data Interface, a, b int) {
	for b--; a < b; a, b = a+1, b-1 {
		data.Swap(a, b)
	}
}

func rotate(data Interface, a, m, b int) {
	turn(data, a, m)
	turn(data, m, b)
	turn(data, a, b)
}

func Sort(data Interface) { Stable(data) }

func IsSorted(data Interface) bool {
	for i := data.Len() - 1; i > 0; i-- {
		if data.Less(i, i-1) {
			return false
		}
	}
	return true
}

type reverse struct{ Interface }

func (r reverse) Less(i, j int) bool { return r.Interface.Less(j, i) }

func Reverse(data Interface) Interface { return &reverse{data} }

type IntSlice []int

func (x IntSlice) Len() int           { return len(x) }
func (x IntSlice) Less(i, j int) bool { return x[i] < x[j] }
func (x IntSlice) Swap(i, j int)      { x[i], x[j] = x[j], x[i] }

type Float64Slice []float64

func (x Float64Slice) Len() int           { return len(x) }
func (x Float64Slice) Less(i, j int) bool { return x[i] < x[j] }
func (x Float64Slice) Swap(i, j int)      { x[i], x[j] = x[j], x[i] }

type StringSlice []string

func (x StringSlice) Len() int           { return len(x) }
func (x StringSlice) Less(i, j int) bool { return x[i] < x[j] }
func (x StringSlice) Swap(i, j int)      { x[i], x[j] = x[j], x[i] }

func Ints(x []int)         { Sort(IntSlice(x)) }
func Float64s(x []float64) { Sort(Float64Slice(x)) }
func Strings(x []string)   { Sort(StringSlice(x)) }

type anySlice struct {
	slice any
	less  func(i, j int) bool
}

func (x anySlice) Len() int           { return count(x.slice) }
func (x anySlice) Less(i, j int) bool { return x.less(i, j) }
func (x anySlice) Swap(i, j int) {
	a, b := at(x.slice, i), at(x.slice, j)
	set(x.slice, i, b)
	set(x.slice, j, a)
}

func Slice(x any, less func(i, j int) bool)       { Stable(anySlice{x, less}) }
func SliceStable(x any, less func(i, j int) bool) { Stable(anySlice{x, less}) }

func Search(n int, f func(int) bool) int {
	i, j := 0, n
	for i < j {
		h := (i + j) / 2
		if !f(h) {
			i = h + 1
		} else {
			j = h
		}
	}
	return i
}

func SearchInts(a []int, x int) int { return Search(len(a), func(i int) bool { return a[i] >= x }) }
func SearchStrings(a []string, x string) int {
	return Search(len(a), func(i int) bool { return a[i] >= x })
}

func SearchFloat64s(a []float64, x float64) int {
	return Search(len(a), func(i int) bool { return a[i] >= x })
}

func Find(n int, cmp func(int) int) (i int, found bool) {
	i = Search(n, func(i int) bool { return cmp(i) <= 0 })
	return i, i < n && cmp(i) == 0
}

func (x IntSlice) Sort()                  { Sort(x) }
func (x Float64Slice) Sort()              { Sort(x) }
func (x StringSlice) Sort()               { Sort(x) }
func (p IntSlice) Search(x int) int       { return SearchInts(p, x) }
func (p StringSlice) Search(x string) int { return SearchStrings(p, x) }

func IntsAreSorted(x []int) bool         { return IsSorted(IntSlice(x)) }
func Float64sAreSorted(x []float64) bool { return IsSorted(Float64Slice(x)) }
func StringsAreSorted(x []string) bool   { return IsSorted(StringSlice(x)) }
func SliceIsSorted(x any, less func(i, j int) bool) bool {
	return IsSorted(anySlice{x, less})
}
