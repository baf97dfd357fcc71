// Package unsafe: how large values are, on a machine of 64 bits.
package unsafe

func typeOf(x any) int
func shape(t int) int
func part(t, n int) int

// room says how many bytes a type takes, and at which multiple it begins.
func room(t int) (size, align int) {
	switch kind := shape(t); kind {
	case 1, 3, 8:
		return 1, 1
	case 4, 9:
		return 2, 2
	case 5, 10, 13:
		return 4, 4
	case 20, 24:
		return 16, 8
	case 23:
		return 24, 8
	case 17:
		size, align = room(part(t, -1))
		return size * part(t, -4), align
	case 25:
		align, last := 1, 1
		for i := 0; i < part(t, -3); i++ {
			n, at := room(part(t, i))
			size = (size+at-1)/at*at + n
			align, last = max(align, at), n
		}
		if last == 0 && size > 0 {
			size++
		}
		return (size + align - 1) / align * align, align
	}
	return 8, 8
}

func Sizeof[T any](x T) uintptr {
	size, _ := room(part(typeOf(&x), -1))
	return uintptr(size)
}

func Alignof[T any](x T) uintptr {
	_, align := room(part(typeOf(&x), -1))
	return uintptr(align)
}
