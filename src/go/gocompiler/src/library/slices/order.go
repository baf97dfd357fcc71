package slices

import "cmp"

// SortStableFunc merges ever longer runs.
func SortStableFunc[S ~[]E, E any](x S, compare func(a, b E) int) {
	if len(x) < 2 {
		return
	}
	half := len(x) / 2
	SortStableFunc[S, E](x[:half], compare)
	SortStableFunc[S, E](x[half:], compare)
	if compare(x[half], x[half-1]) >= 0 {
		return
	}
	left := append([]E{}, x[:half]...)
	i, j := 0, half
	for n := 0; i < len(left); n++ {
		if j < len(x) && compare(x[j], left[i]) < 0 {
			x[n] = x[j]
			j++
		} else {
			x[n] = left[i]
			i++
		}
	}
}

func SortFunc[S ~[]E, E any](x S, compare func(a, b E) int) { SortStableFunc(x, compare) }
func Sort[S ~[]E, E cmp.Ordered](x S)                       { SortStableFunc(x, cmp.Compare[E]) }

func IsSortedFunc[S ~[]E, E any](x S, compare func(a, b E) int) bool {
	for i := len(x) - 1; i > 0; i-- {
		if compare(x[i], x[i-1]) < 0 {
			return false
		}
	}
	return true
}

func IsSorted[S ~[]E, E cmp.Ordered](x S) bool { return IsSortedFunc(x, cmp.Compare[E]) }
