// Package base64.
package base64

import "strconv"

const (
	StdPadding rune = '='
	NoPadding  rune = -1

	letters = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789"
)

type Encoding struct {
	letters string
	places  map[byte]uint
	pad     rune
}

func NewEncoding(encoder string) *Encoding {
	places := map[byte]uint{}
	for i := 0; i < len(encoder); i++ {
		places[encoder[i]] = uint(i)
	}
	return &Encoding{encoder, places, StdPadding}
}

func (enc Encoding) WithPadding(padding rune) *Encoding { enc.pad = padding; return &enc }

var (
	StdEncoding    = NewEncoding(letters + "+/")
	URLEncoding    = NewEncoding(letters + "-_")
	RawStdEncoding = StdEncoding.WithPadding(NoPadding)
	RawURLEncoding = URLEncoding.WithPadding(NoPadding)
)

func (enc *Encoding) EncodedLen(n int) int {
	if enc.pad == NoPadding {
		return n/3*4 + (n%3*8+5)/6
	}
	return (n + 2) / 3 * 4
}

func (enc *Encoding) DecodedLen(n int) int {
	if enc.pad == NoPadding {
		return n * 6 / 8
	}
	return n / 4 * 3
}

func (enc *Encoding) EncodeToString(src []byte) string {
	out := make([]byte, 0, enc.EncodedLen(len(src)))
	for i := 0; i < len(src); i += 3 {
		n, bits := uint(0), 0
		for _, b := range src[i:min(i+3, len(src))] {
			n |= uint(b) << (16 - bits)
			bits += 8
		}
		for at := 18; at >= 0; at -= 6 {
			if 24-at < bits+6 {
				out = append(out, enc.letters[n>>at&63])
			} else if enc.pad != NoPadding {
				out = append(out, byte(enc.pad))
			}
		}
	}
	return string(out)
}

func (enc *Encoding) Encode(dst, src []byte) { copy(dst, enc.EncodeToString(src)) }

func (enc *Encoding) AppendEncode(dst, src []byte) []byte {
	return append(dst, enc.EncodeToString(src)...)
}

type CorruptInputError int64

func (e CorruptInputError) Error() string {
	return "illegal base64 data at input byte " + strconv.FormatInt(int64(e), 10)
}

func (enc *Encoding) DecodeString(s string) ([]byte, error) {
	out := make([]byte, 0, len(s)*6/8)
	n, count := uint(0), 0
	i := 0
	next := func() bool {
		for i < len(s) && (s[i] == '\n' || s[i] == '\r') {
			i++
		}
		return i < len(s)
	}
	for next() {
		c := s[i]
		i++
		place, ok := enc.places[c]
		if ok {
			n = n<<6 | place
			if count++; count == 4 {
				out = append(out, byte(n>>16), byte(n>>8), byte(n))
				n, count = 0, 0
			}
			continue
		}
		if rune(c) != enc.pad || count < 2 {
			return out, CorruptInputError(i - 1)
		}
		if count == 2 {
			if !next() {
				return out, CorruptInputError(len(s))
			}
			if rune(s[i]) != enc.pad {
				return out, CorruptInputError(i - 1)
			}
			i++
		}
		if out = ending(out, n, count); next() {
			return out, CorruptInputError(i)
		}
		return out, nil
	}
	if count == 1 || count > 0 && enc.pad != NoPadding {
		return out, CorruptInputError(i - count)
	}
	return ending(out, n, count), nil
}

// ending has the bytes of two or three letters.
func ending(out []byte, n uint, count int) []byte {
	if count == 3 {
		return append(out, byte(n>>10), byte(n>>2))
	}
	if count == 2 {
		return append(out, byte(n>>4))
	}
	return out
}

func (enc *Encoding) Decode(dst, src []byte) (n int, err error) {
	out, err := enc.DecodeString(string(src))
	return copy(dst, out), err
}
