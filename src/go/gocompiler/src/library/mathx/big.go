// Package big: whole numbers without a limit.
package big

// Int is a sign and digits of 32 bits, the lowest first and none of them an idle zero.
type Int struct {
	neg bool
	abs []uint32
}

func NewInt(x int64) *Int { return new(Int).SetInt64(x) }

func (z *Int) set(abs []uint32, neg bool) *Int {
	z.abs, z.neg = abs, neg && len(abs) > 0
	return z
}

func (z *Int) Set(x *Int) *Int         { return z.set(x.abs, x.neg) }
func (z *Int) SetUint64(x uint64) *Int { return z.set(of(x), false) }
func (z *Int) Neg(x *Int) *Int         { return z.set(x.abs, !x.neg) }
func (z *Int) Abs(x *Int) *Int         { return z.set(x.abs, false) }
func (z *Int) Mul(x, y *Int) *Int      { return z.set(times(x.abs, y.abs), x.neg != y.neg) }
func (z *Int) Sub(x, y *Int) *Int      { return z.Add(x, new(Int).Neg(y)) }
func (z *Int) Lsh(x *Int, n uint) *Int { return z.set(shifted(x.abs, n), x.neg) }
func (x *Int) BitLen() int             { return width(x.abs) }
func (x *Int) IsInt64() bool           { return x.BitLen() < 64 || x.neg && x.String() == "-9223372036854775808" }
func (x *Int) IsUint64() bool          { return !x.neg && x.BitLen() <= 64 }
func (x *Int) CmpAbs(y *Int) int       { return compare(x.abs, y.abs) }
func (x *Int) Bit(i int) uint          { return uint(new(Int).Rsh(x, uint(i)).Uint64() & 1) }

func (z *Int) SetInt64(x int64) *Int {
	n := uint64(x)
	if x < 0 {
		n = -n
	}
	return z.set(of(n), x < 0)
}

func (x *Int) Uint64() (n uint64) {
	for i := min(len(x.abs), 2) - 1; i >= 0; i-- {
		n = n<<32 | uint64(x.abs[i])
	}
	return
}

func (x *Int) Int64() int64 {
	if x.neg {
		return -int64(x.Uint64())
	}
	return int64(x.Uint64())
}

func (x *Int) Sign() int {
	if x.neg {
		return -1
	}
	return min(len(x.abs), 1)
}

func (x *Int) Cmp(y *Int) int {
	if x.neg != y.neg {
		if x.neg {
			return -1
		}
		return 1
	}
	if x.neg {
		return compare(y.abs, x.abs)
	}
	return compare(x.abs, y.abs)
}

func (z *Int) Add(x, y *Int) *Int {
	switch {
	case x.neg == y.neg:
		return z.set(plus(x.abs, y.abs), x.neg)
	case compare(x.abs, y.abs) >= 0:
		return z.set(minus(x.abs, y.abs), x.neg)
	}
	return z.set(minus(y.abs, x.abs), y.neg)
}

// Rsh rounds down, below zero too.
func (z *Int) Rsh(x *Int, n uint) *Int {
	if x.neg {
		one := NewInt(1)
		return z.Neg(z.Add(z.set(lowered(new(Int).Add(x, one).abs, n), false), one))
	}
	return z.set(lowered(x.abs, n), false)
}

func (z *Int) QuoRem(x, y, r *Int) (*Int, *Int) {
	quo, rem := divide(x.abs, y.abs)
	neg := x.neg
	z.set(quo, neg != y.neg)
	return z, r.set(rem, neg)
}

// DivMod leaves a rest that is never below zero.
func (z *Int) DivMod(x, y, m *Int) (*Int, *Int) {
	by := *y
	if z.QuoRem(x, &by, m); m.neg {
		step := NewInt(1)
		if !by.neg {
			step.neg = true
		}
		z.Add(z, step)
		m.Add(m, new(Int).Abs(&by))
	}
	return z, m
}

func (z *Int) Quo(x, y *Int) *Int { z.QuoRem(x, y, new(Int)); return z }
func (z *Int) Rem(x, y *Int) *Int { new(Int).QuoRem(x, y, z); return z }
func (z *Int) Div(x, y *Int) *Int { z.DivMod(x, y, new(Int)); return z }
func (z *Int) Mod(x, y *Int) *Int { new(Int).DivMod(x, y, z); return z }

// Exp is x to the power of y, modulo m if there is one.
func (z *Int) Exp(x, y, m *Int) *Int {
	result, base := NewInt(1), new(Int).Set(x)
	if y.neg && (m == nil || m.Sign() == 0) {
		return z.Set(result)
	}
	if y.neg {
		if base = new(Int).ModInverse(x, m); base == nil {
			return nil
		}
	}
	for i := 0; i < y.BitLen(); i++ {
		if y.abs[i/32]>>uint(i%32)&1 == 1 {
			result.Mul(result, base)
		}
		if i < y.BitLen()-1 {
			base.Mul(base, base)
		}
		if m != nil && m.Sign() != 0 {
			result.Mod(result, m)
			base.Mod(base, m)
		}
	}
	return z.Set(result)
}

// GCD also finds factors: a*x + b*y is what a and b have in common.
func (z *Int) GCD(x, y, a, b *Int) *Int {
	r, next := new(Int).Set(a), new(Int).Set(b)
	s, after := NewInt(1), NewInt(0)
	for next.Sign() != 0 {
		q, rest := new(Int).QuoRem(r, next, new(Int))
		r, next = next, rest
		s, after = after, new(Int).Sub(s, q.Mul(q, after))
	}
	if r.neg {
		r.Neg(r)
		s.Neg(s)
	}
	if y != nil && b.Sign() != 0 {
		y.Quo(new(Int).Sub(r, new(Int).Mul(s, a)), b)
	}
	if x != nil {
		x.Set(s)
	}
	return z.Set(r)
}

func (z *Int) ModInverse(g, n *Int) *Int {
	x := new(Int)
	if new(Int).GCD(x, nil, new(Int).Mod(g, n), n).Cmp(NewInt(1)) != 0 {
		return nil
	}
	return z.Mod(x, n)
}

func (z *Int) MulRange(a, b int64) *Int {
	z.SetInt64(1)
	if a <= 0 && b >= 0 {
		return z.SetInt64(0)
	}
	for ; a <= b; a++ {
		z.Mul(z, NewInt(a))
	}
	return z
}

func (z *Int) Binomial(n, k int64) *Int {
	if k = min(k, n-k); k < 0 {
		return z.SetInt64(0)
	}
	return z.Quo(new(Int).MulRange(n-k+1, n), new(Int).MulRange(1, k))
}

func (z *Int) Sqrt(x *Int) *Int {
	if x.neg {
		panic("square root of negative number")
	}
	root := new(Int).Lsh(NewInt(1), uint(x.BitLen()+1)/2)
	for {
		next := new(Int).Rsh(new(Int).Add(root, new(Int).Quo(x, max1(root))), 1)
		if next.Cmp(root) >= 0 {
			return z.Set(root)
		}
		root = next
	}
}

func max1(x *Int) *Int {
	if x.Sign() == 0 {
		return NewInt(1)
	}
	return x
}

// ProbablyPrime asks the first primes, which know all numbers of up to 81 bits, and n more.
func (x *Int) ProbablyPrime(n int) bool {
	one := NewInt(1)
	if x.Cmp(one) <= 0 {
		return false
	}
	rest := new(Int).Sub(x, one)
	odd, twos := new(Int).Set(rest), 0
	for ; odd.Bit(0) == 0; twos++ {
		odd.Rsh(odd, 1)
	}
	asked := 0
next:
	for p := int64(2); asked < 13+n; p++ {
		for d := int64(2); d*d <= p; d++ {
			if p%d == 0 {
				continue next
			}
		}
		asked++
		prime := NewInt(p)
		if x.Cmp(prime) == 0 {
			return true
		}
		if new(Int).Mod(x, prime).Sign() == 0 {
			return false
		}
		power := new(Int).Exp(prime, odd, x)
		if power.Cmp(one) == 0 {
			continue
		}
		for i := 0; power.Cmp(rest) != 0; i++ {
			if i == twos-1 {
				return false
			}
			power.Mod(power.Mul(power, power), x)
		}
	}
	return true
}
