// Package utf8.
package utf8

const (
	RuneError = '\uFFFD'
	RuneSelf  = 0x80
	MaxRune   = '\U0010FFFF'
	UTFMax    = 4
)

func RuneLen(r rune) int {
	if !ValidRune(r) {
		return -1
	}
	return len(string(r))
}

func ValidRune(r rune) bool { return r >= 0 && r < 0xd800 || r > 0xdfff && r <= MaxRune }

func RuneCountInString(s string) (n int) {
	for range s {
		n++
	}
	return
}

func RuneCount(p []byte) int { return RuneCountInString(string(p)) }

func DecodeRuneInString(s string) (rune, int) {
	if s == "" {
		return RuneError, 0
	}
	first, size := RuneError, len(s)
	for i, r := range s[:min(len(s), UTFMax)] {
		if i > 0 {
			size = i
			break
		}
		first = r
	}
	if size > UTFMax {
		size = UTFMax
	}
	if first == RuneError && (size != 3 || s[:3] != "\uFFFD") {
		size = 1
	}
	return first, min(size, len(string(first)))
}

func DecodeRune(p []byte) (rune, int) { return DecodeRuneInString(string(p[:min(len(p), UTFMax)])) }

func DecodeLastRuneInString(s string) (rune, int) {
	for n := min(len(s), UTFMax); n > 1; n-- {
		if r, size := DecodeRuneInString(s[len(s)-n:]); size == n {
			return r, size
		}
	}
	if s == "" {
		return RuneError, 0
	}
	return DecodeRuneInString(s[len(s)-1:])
}

func DecodeLastRune(p []byte) (rune, int) { return DecodeLastRuneInString(string(p)) }

func EncodeRune(p []byte, r rune) int    { return copy(p, string(r)) }
func AppendRune(p []byte, r rune) []byte { return append(p, string(r)...) }
func RuneStart(b byte) bool              { return b&0xC0 != 0x80 }
func Valid(p []byte) bool                { return ValidString(string(p)) }
func FullRune(p []byte) bool             { return FullRuneInString(string(p)) }

func ValidString(s string) bool {
	for i, r := range s {
		if r == RuneError && (i+3 > len(s) || s[i:i+3] != "\uFFFD") {
			return false
		}
	}
	return true
}

func FullRuneInString(s string) bool {
	if s == "" {
		return false
	}
	wanted := 1
	for _, first := range []byte{0xc2, 0xe0, 0xf0} {
		if s[0] >= first && s[0] < 0xf5 {
			wanted++
		}
	}
	r, _ := DecodeRuneInString(s)
	return len(s) >= wanted || r != RuneError || len(s) > 1 && RuneStart(s[1])
}
