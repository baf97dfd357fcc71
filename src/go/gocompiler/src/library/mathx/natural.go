package big

func trimmed(x []uint32) []uint32 {
	for len(x) > 0 && x[len(x)-1] == 0 {
		x = x[:len(x)-1]
	}
	return x
}

func of(n uint64) []uint32 { return trimmed([]uint32{uint32(n), uint32(n >> 32)}) }

func compare(x, y []uint32) int {
	if len(x) != len(y) {
		return max(-1, min(len(x)-len(y), 1))
	}
	for i := len(x) - 1; i >= 0; i-- {
		if x[i] != y[i] {
			if x[i] < y[i] {
				return -1
			}
			return 1
		}
	}
	return 0
}

func plus(x, y []uint32) []uint32 {
	if len(x) < len(y) {
		x, y = y, x
	}
	sum, carry := make([]uint32, 0, len(x)+1), uint64(0)
	for i, digit := range x {
		carry += uint64(digit)
		if i < len(y) {
			carry += uint64(y[i])
		}
		sum = append(sum, uint32(carry))
		carry >>= 32
	}
	return trimmed(append(sum, uint32(carry)))
}

// minus wants x to be no less than y.
func minus(x, y []uint32) []uint32 {
	rest, borrowed := make([]uint32, len(x)), int64(0)
	for i, digit := range x {
		borrowed += int64(digit)
		if i < len(y) {
			borrowed -= int64(y[i])
		}
		rest[i] = uint32(borrowed)
		borrowed >>= 32
	}
	return trimmed(rest)
}

func times(x, y []uint32) []uint32 {
	all := make([]uint32, len(x)+len(y))
	for i, a := range x {
		carry := uint64(0)
		for j, b := range y {
			carry += uint64(a)*uint64(b) + uint64(all[i+j])
			all[i+j] = uint32(carry)
			carry >>= 32
		}
		all[i+len(y)] = uint32(carry)
	}
	return trimmed(all)
}

// short divides by one digit.
func short(x []uint32, y uint32) (quo []uint32, rem uint32) {
	quo, rest := make([]uint32, len(x)), uint64(0)
	for i := len(x) - 1; i >= 0; i-- {
		rest = rest<<32 | uint64(x[i])
		quo[i] = uint32(rest / uint64(y))
		rest %= uint64(y)
	}
	return trimmed(quo), uint32(rest)
}

func shifted(x []uint32, n uint) []uint32 {
	all := make([]uint32, int(n/32), int(n/32)+len(x)+1)
	carry := uint64(0)
	for _, digit := range x {
		carry |= uint64(digit) << (n % 32)
		all = append(all, uint32(carry))
		carry >>= 32
	}
	return trimmed(append(all, uint32(carry)))
}

func lowered(x []uint32, n uint) []uint32 {
	if int(n/32) >= len(x) {
		return nil
	}
	x = append(append([]uint32{}, x[n/32:]...), 0)
	for i := 0; i < len(x)-1; i++ {
		x[i] = uint32((uint64(x[i+1])<<32 | uint64(x[i])) >> (n % 32))
	}
	return trimmed(x)
}

func width(x []uint32) (n int) {
	if len(x) == 0 {
		return 0
	}
	for top := x[len(x)-1]; top > 0; top >>= 1 {
		n++
	}
	return n + (len(x)-1)*32
}

// divide guesses each digit from the highest ones, which are moved up until the guess is off by
// two at most.
func divide(x, y []uint32) (quo, rem []uint32) {
	if len(y) == 0 {
		panic("division by zero")
	}
	if compare(x, y) < 0 {
		return nil, x
	}
	if len(y) == 1 {
		quo, rest := short(x, y[0])
		return quo, of(uint64(rest))
	}
	up := uint(-width(y) & 31)
	y, rem = shifted(y, up), shifted(x, up)
	n := len(y)
	quo = make([]uint32, len(rem)-n+1)
	for i := len(rem) - n; i >= 0; i-- {
		if len(rem) < n+i {
			continue
		}
		top := uint64(rem[n+i-1])
		if len(rem) > n+i {
			top |= uint64(rem[n+i]) << 32
		}
		guess := min(top/uint64(y[n-1]), 1<<32-1)
		part := shifted(times(y, of(guess)), uint(i)*32)
		for compare(part, rem) > 0 {
			guess--
			part = minus(part, shifted(y, uint(i)*32))
		}
		quo[i], rem = uint32(guess), minus(rem, part)
	}
	return trimmed(quo), lowered(rem, up)
}
