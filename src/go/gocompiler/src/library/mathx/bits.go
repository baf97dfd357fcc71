// Package bits.
package bits

const UintSize = 64

func Len64(x uint64) (n int) {
	for ; x != 0; x >>= 1 {
		n++
	}
	return
}

func OnesCount64(x uint64) (n int) {
	for ; x != 0; x &= x - 1 {
		n++
	}
	return
}

func TrailingZeros64(x uint64) int {
	if x == 0 {
		return 64
	}
	return Len64(x&-x) - 1
}

func reversed(x uint64, size, step int) (r uint64) {
	for i := 0; i < size; i += step {
		r = r<<uint(step) | x&(uint64(1)<<uint(step)-1)
		x >>= uint(step)
	}
	return
}

func Len(x uint) int                 { return Len64(uint64(x)) }
func Len8(x uint8) int               { return Len64(uint64(x)) }
func Len16(x uint16) int             { return Len64(uint64(x)) }
func Len32(x uint32) int             { return Len64(uint64(x)) }
func OnesCount(x uint) int           { return OnesCount64(uint64(x)) }
func OnesCount8(x uint8) int         { return OnesCount64(uint64(x)) }
func OnesCount16(x uint16) int       { return OnesCount64(uint64(x)) }
func OnesCount32(x uint32) int       { return OnesCount64(uint64(x)) }
func LeadingZeros(x uint) int        { return 64 - Len(x) }
func LeadingZeros8(x uint8) int      { return 8 - Len8(x) }
func LeadingZeros16(x uint16) int    { return 16 - Len16(x) }
func LeadingZeros32(x uint32) int    { return 32 - Len32(x) }
func LeadingZeros64(x uint64) int    { return 64 - Len64(x) }
func TrailingZeros(x uint) int       { return TrailingZeros64(uint64(x)) }
func TrailingZeros8(x uint8) int     { return min(TrailingZeros64(uint64(x)), 8) }
func TrailingZeros16(x uint16) int   { return min(TrailingZeros64(uint64(x)), 16) }
func TrailingZeros32(x uint32) int   { return min(TrailingZeros64(uint64(x)), 32) }
func Reverse(x uint) uint            { return uint(reversed(uint64(x), 64, 1)) }
func Reverse8(x uint8) uint8         { return uint8(reversed(uint64(x), 8, 1)) }
func Reverse16(x uint16) uint16      { return uint16(reversed(uint64(x), 16, 1)) }
func Reverse32(x uint32) uint32      { return uint32(reversed(uint64(x), 32, 1)) }
func Reverse64(x uint64) uint64      { return reversed(x, 64, 1) }
func ReverseBytes16(x uint16) uint16 { return uint16(reversed(uint64(x), 16, 8)) }
func ReverseBytes32(x uint32) uint32 { return uint32(reversed(uint64(x), 32, 8)) }
func ReverseBytes64(x uint64) uint64 { return reversed(x, 64, 8) }

func RotateLeft64(x uint64, k int) uint64 { s := uint(k) & 63; return x<<s | x>>(64-s) }
func RotateLeft32(x uint32, k int) uint32 { s := uint(k) & 31; return x<<s | x>>(32-s) }
func RotateLeft16(x uint16, k int) uint16 { s := uint(k) & 15; return x<<s | x>>(16-s) }
func RotateLeft8(x uint8, k int) uint8    { s := uint(k) & 7; return x<<s | x>>(8-s) }
func RotateLeft(x uint, k int) uint       { return uint(RotateLeft64(uint64(x), k)) }

func Add64(x, y, carry uint64) (sum, carryOut uint64) {
	sum = x + y + carry
	return sum, (x&y | (x|y)&^sum) >> 63
}

func Sub64(x, y, borrow uint64) (diff, borrowOut uint64) {
	diff = x - y - borrow
	return diff, (^x&y | ^(x^y)&diff) >> 63
}

func Mul64(x, y uint64) (hi, lo uint64) {
	x0, x1, y0, y1 := x&0xffffffff, x>>32, y&0xffffffff, y>>32
	t := x1*y0 + x0*y0>>32
	w := t&0xffffffff + x0*y1
	return x1*y1 + t>>32 + w>>32, x * y
}
