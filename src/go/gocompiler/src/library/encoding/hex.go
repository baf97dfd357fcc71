// Package hex.
package hex

import (
	"errors"
	"fmt"
)

const digits = "0123456789abcdef"

var ErrLength = errors.New("encoding/hex: odd length hex string")

type InvalidByteError byte

func (e InvalidByteError) Error() string {
	return fmt.Sprintf("encoding/hex: invalid byte: %#U", rune(e))
}

func EncodedLen(n int) int { return n * 2 }
func DecodedLen(x int) int { return x / 2 }

func EncodeToString(src []byte) string {
	out := make([]byte, 0, len(src)*2)
	for _, b := range src {
		out = append(out, digits[b>>4], digits[b&15])
	}
	return string(out)
}

func Encode(dst, src []byte) int { return copy(dst, EncodeToString(src)) }

func value(c byte) (byte, bool) {
	switch {
	case c >= '0' && c <= '9':
		return c - '0', true
	case c >= 'a' && c <= 'f':
		return c - 'a' + 10, true
	case c >= 'A' && c <= 'F':
		return c - 'A' + 10, true
	}
	return 0, false
}

func DecodeString(s string) ([]byte, error) {
	out := make([]byte, 0, len(s)/2)
	high := byte(0)
	for i := 0; i < len(s); i++ {
		n, ok := value(s[i])
		if !ok {
			return out, InvalidByteError(s[i])
		}
		if i%2 == 1 {
			out = append(out, high<<4|n)
		}
		high = n
	}
	if len(s)%2 == 1 {
		return out, ErrLength
	}
	return out, nil
}

func Decode(dst, src []byte) (int, error) {
	out, err := DecodeString(string(src))
	return copy(dst, out), err
}

func AppendEncode(dst, src []byte) []byte { return append(dst, EncodeToString(src)...) }

// Dump shows sixteen bytes a line, with their places before them and their letters behind.
func Dump(data []byte) string {
	out := ""
	for from := 0; from < len(data); from += 16 {
		line := data[from:min(from+16, len(data))]
		out += fmt.Sprintf("%08x", from)
		letters := ""
		for i := 0; i < 16; i++ {
			if i%8 == 0 {
				out += " "
			}
			if i >= len(line) {
				out += "   "
				continue
			}
			out += fmt.Sprintf(" %02x", line[i])
			if line[i] < ' ' || line[i] > '~' {
				letters += "."
			} else {
				letters += string(rune(line[i]))
			}
		}
		out += "  |" + letters + "|\n"
	}
	return out
}
