// Package time. It passes as the world's clock does.
package time

import (
	"errors"
	"strconv"
)

func clock() int64
func park(key any, nanoseconds int64) bool
func unpark(key any, all bool) int

type Duration int64

const (
	Nanosecond  Duration = 1
	Microsecond          = 1000 * Nanosecond
	Millisecond          = 1000 * Microsecond
	Second               = 1000 * Millisecond
	Minute               = 60 * Second
	Hour                 = 60 * Minute
)

func (d Duration) Nanoseconds() int64  { return int64(d) }
func (d Duration) Microseconds() int64 { return int64(d) / 1e3 }
func (d Duration) Milliseconds() int64 { return int64(d) / 1e6 }
func (d Duration) Seconds() float64    { return float64(d/Second) + float64(d%Second)/1e9 }
func (d Duration) Minutes() float64    { return float64(d/Minute) + float64(d%Minute)/(60*1e9) }
func (d Duration) Hours() float64      { return float64(d/Hour) + float64(d%Hour)/(60*60*1e9) }

func (d Duration) Truncate(m Duration) Duration {
	if m <= 0 {
		return d
	}
	return d - d%m
}

func (d Duration) Round(m Duration) Duration {
	if m <= 0 {
		return d
	}
	r := d % m
	if d < 0 {
		if -r+-r < m {
			return d - r
		}
		return d - r - m
	}
	if r+r < m {
		return d - r
	}
	return d - r + m
}

func fraction(n uint64, unit uint64) string {
	text := strconv.FormatUint(n/unit, 10)
	rest := n % unit
	if rest == 0 {
		return text
	}
	digits := strconv.FormatUint(unit+rest, 10)[1:]
	for digits[len(digits)-1] == '0' {
		digits = digits[:len(digits)-1]
	}
	return text + "." + digits
}

func (d Duration) String() string {
	if d == 0 {
		return "0s"
	}
	sign := ""
	u := uint64(d)
	if d < 0 {
		sign, u = "-", -u
	}
	switch {
	case u < uint64(Microsecond):
		return sign + fraction(u, 1) + "ns"
	case u < uint64(Millisecond):
		return sign + fraction(u, uint64(Microsecond)) + "µs"
	case u < uint64(Second):
		return sign + fraction(u, uint64(Millisecond)) + "ms"
	}
	text := ""
	if u >= uint64(Hour) {
		text = strconv.FormatUint(u/uint64(Hour), 10) + "h"
	}
	if u >= uint64(Minute) {
		text += strconv.FormatUint(u/uint64(Minute)%60, 10) + "m"
	}
	return sign + text + fraction(u%uint64(Minute), uint64(Second)) + "s"
}

func (d Duration) Abs() Duration {
	if d == -1<<63 {
		return 1<<63 - 1
	}
	return max(d, -d)
}

var units = map[string]uint64{"ns": 1, "us": 1e3, "µs": 1e3, "μs": 1e3, "ms": 1e6, "s": 1e9, "m": 60e9, "h": 3600e9}

// digits reads a whole number; what is too large is no duration.
func digits(s string) (n uint64, length int, ok bool) {
	for digit(s, length) {
		if n > 1<<63/10 {
			return 0, 0, false
		}
		n = n*10 + uint64(s[length]-'0')
		length++
	}
	return n, length, true
}

func ParseDuration(s string) (Duration, error) {
	all, negative := strconv.Quote(s), false
	bad := errors.New("time: invalid duration " + all)
	if s != "" && (s[0] == '-' || s[0] == '+') {
		negative = s[0] == '-'
		s = s[1:]
	}
	if s == "0" {
		return 0, nil
	}
	if s == "" {
		return 0, bad
	}
	var total uint64
	for s != "" {
		whole, n, ok := digits(s)
		s = s[n:]
		part, scale, after := uint64(0), 1.0, 0
		if s != "" && s[0] == '.' {
			for after = 1; digit(s, after); after++ {
				if part < 1<<63/10 {
					part = part*10 + uint64(s[after]-'0')
					scale *= 10
				}
			}
			s = s[after:]
		}
		if !ok || n == 0 && after < 2 {
			return 0, bad
		}
		n = 0
		for n < len(s) && s[n] != '.' && !digit(s, n) {
			n++
		}
		if n == 0 {
			return 0, errors.New("time: missing unit in duration " + all)
		}
		unit, known := units[s[:n]]
		if !known {
			return 0, errors.New("time: unknown unit " + strconv.Quote(s[:n]) + " in duration " + all)
		}
		if whole > 1<<63/unit {
			return 0, bad
		}
		total += whole*unit + uint64(float64(part)*(float64(unit)/scale))
		if total > 1<<63 {
			return 0, bad
		}
		s = s[n:]
	}
	if negative {
		return -Duration(total), nil
	}
	if total > 1<<63-1 {
		return 0, bad
	}
	return Duration(total), nil
}
