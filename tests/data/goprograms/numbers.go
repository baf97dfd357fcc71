// Numbers as Go has them: constants of any size, iota, sizes that overflow, shifts, bits.
package main

import (
	"fmt"
	"math"
	"strconv"
)

type ByteSize float64

const (
	_           = iota
	KB ByteSize = 1 << (10 * iota)
	MB
	GB
	TB
	_
	_
	ZB
)

type Weekday uint

const (
	Sunday Weekday = iota
	Monday
	Tuesday
	_
	Thursday
	Days = iota
)

type Flags uint8

const (
	FlagA Flags = 1 << iota
	FlagB
	_
	FlagD
	FlagAll = FlagA | FlagB | FlagD
)

const (
	a, b = iota, iota * 10
	c, d
	e, f = "s", len("héllo")
	Big  = 1 << 100
	Huge = Big >> 98
	Mask = ^uint32(0) >> 4
	Half = 1 / 2.0
	Char = 'a' + 1
	Long = 3 * 1_000_000_007 % 97
)

func (s ByteSize) String() string {
	units := []struct {
		size ByteSize
		name string
	}{{GB, "GB"}, {MB, "MB"}, {KB, "KB"}}
	for _, u := range units {
		if s >= u.size {
			return fmt.Sprintf("%.2f%s", s/u.size, u.name)
		}
	}
	return strconv.FormatFloat(float64(s), 'f', -1, 64) + "B"
}

func (f Flags) Has(all ...Flags) bool {
	for _, x := range all {
		if f&x != x {
			return false
		}
	}
	return true
}

func hash(text string) (h uint32) {
	h = 2166136261
	for i := 0; i < len(text); i++ {
		h ^= uint32(text[i])
		h *= 16777619
	}
	return
}

func gcd[T ~int | ~int64](a, b T) T {
	for b != 0 {
		a, b = b, a%b
	}
	return a
}

func main() {
	fmt.Println(KB, MB*1.5, ByteSize(2e10), ByteSize(12), ZB > TB)
	fmt.Println(Thursday, Days, a, b, c, d, e, f, Huge, Mask, Half, Char, Long, Big>>97)
	fmt.Printf("%T %T %T %T %[1]v\n", Char, Half, Mask, FlagAll)
	fl := FlagA | FlagD
	fmt.Printf("%04b %v %v %08b %x\n", fl, fl.Has(FlagA, FlagD), fl.Has(FlagB), fl&^FlagA, ^fl)
	var (
		i8  int8   = math.MaxInt8
		u8  uint8  = 255
		i16        = int16(math.MinInt16)
		u32 uint32 = 1 << 31
		i64        = int64(math.MaxInt64)
		u64        = uint64(math.MaxUint64)
	)
	i8++
	u8 += 2
	i16--
	u32 <<= 1
	i64++
	u64 *= u64
	fmt.Println(i8, u8, i16, u32, i64, u64, -i8, i64/-1)
	n := 70
	fmt.Println(1<<n == 0, -8>>1, uint8(200)>>3, int32(-1)>>n, uint64(1)<<63, 1<<(n%8))
	x := 0x7fff_ffff
	fmt.Println(int32(x)+1, uint16(x), int8(x>>3), 0b1011, 0o17, 017, 'x', "\x41\u00e9\101")
	y := 3.99
	neg := -y
	fmt.Println(int(y), int(neg), uint8(int(neg)), math.Round(neg), math.Trunc(y), 7/2*2.0, 7/2.0)
	fmt.Println(hash("etcd"), hash(""), gcd(84, int64(36)), gcd(-12, 18))
	fmt.Println(0.1+0.2, float32(0.1)+float32(0.2), 1e21, 1e20, 1e-7, 100000000.0, float32(16777216)+1)
	zero := 0.0
	fmt.Println(1/zero, -1/zero, zero/zero == zero/zero, math.IsNaN(zero/zero), math.Inf(-1))
	fmt.Println(math.MaxUint32, math.Pi, math.Sqrt2, uint64(math.MaxUint64), math.SmallestNonzeroFloat64)
	for _, s := range []string{"12", "-0x1f", "0b11", "1e3", "99999999999999999999", "", "٣"} {
		v, err := strconv.ParseInt(s, 0, 64)
		fmt.Println(v, err)
	}
	_, err := strconv.Atoi("12a")
	u, err2 := strconv.ParseUint("300", 10, 8)
	fmt.Println(err, u, err2, strconv.Itoa(-45), strconv.FormatInt(-255, 16), strconv.Quote("a\t\"é\x00"))
	defer func() { fmt.Println(recover()) }()
	fmt.Println(x / (n - 70))
}
