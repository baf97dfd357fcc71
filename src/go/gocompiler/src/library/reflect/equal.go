package reflect

func count(x any) int
func at(x any, n int) any
func keys(m any) []any
func pointed(x any) any
func address(x any) int
func isNil(x any) bool

func DeepEqual(x, y any) bool { return equal(x, y, map[[2]int]bool{}) }

// equal takes pairs that it is looking at already for the same.
func equal(x, y any, seen map[[2]int]bool) bool {
	if x == nil || y == nil {
		return x == y
	}
	t := typeOf(x)
	if t != typeOf(y) {
		return false
	}
	kind := Kind(shape(t))
	switch kind {
	case Func:
		return isNil(x) && isNil(y)
	case Map, Pointer, Slice:
		if isNil(x) != isNil(y) || count(x) != count(y) {
			return false
		}
		pair := [2]int{address(x), address(y)}
		if isNil(x) || pair[0] == pair[1] || seen[pair] {
			return true
		}
		seen[pair] = true
	case Array, Struct:
	default:
		return x == y
	}
	if kind == Pointer {
		return equal(pointed(x), pointed(y), seen)
	}
	if kind == Map {
		other := keys(y)
		for i, key := range keys(x) {
			if !equal(key, other[i], seen) {
				return false
			}
		}
	}
	for i := 0; i < count(x); i++ {
		if !equal(at(x, i), at(y, i), seen) {
			return false
		}
	}
	return true
}
