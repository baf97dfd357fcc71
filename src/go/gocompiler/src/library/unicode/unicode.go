// Package unicode.
package unicode

func class(r rune) int
func inCase(text string, upper bool) string

const (
	MaxRune         = '\U0010FFFF'
	ReplacementChar = '\uFFFD'
	MaxASCII        = '\u007F'
	MaxLatin1       = '\u00FF'

	letter  = 1
	number  = 2
	upper   = 4
	lower   = 8
	blank   = 16
	control = 32
)

func IsLetter(r rune) bool  { return class(r)&letter != 0 }
func IsNumber(r rune) bool  { return class(r)&number != 0 }
func IsUpper(r rune) bool   { return class(r)&(letter|upper) == letter|upper }
func IsLower(r rune) bool   { return class(r)&(letter|lower) == letter|lower }
func IsSpace(r rune) bool   { return class(r)&blank != 0 }
func IsControl(r rune) bool { return class(r)&control != 0 }

// zeros are those of the world's writings; nine more digits follow each.
const zeros = "0٠۰߀०০੦૦୦௦౦೦൦෦๐໐༠၀႐០᠐᥆᧐᪀᪐᭐᮰᱀᱐꘠꣐꤀꧐꧰꩐꯰０"

func IsDigit(r rune) bool {
	if r < 0x80 {
		return r >= '0' && r <= '9'
	}
	for _, zero := range zeros {
		if r >= zero && r < zero+10 {
			return true
		}
	}
	return false
}

func in(r rune, ranges string) bool {
	from := rune(-1)
	for _, end := range ranges {
		if from < 0 {
			from = end
			continue
		}
		if r >= from && r <= end {
			return true
		}
		from = -1
	}
	return false
}

// Pairs of first and last ones; of others than these, letters and numbers are no such signs.
const (
	puncts  = "!#%*,/:;?@[]__{{}}¡¡§§««¶·»»¿¿‐‧‰⁃⁅⁑⁓⁞、〃〈】〔〟〰〰・・！＃％＊，／：；？＠［］｛｛｝｝｟･"
	symbols = "$$++<>^^``||~~¢©¬¬®±´´¸¸××÷÷€₿℀⅏←⏿■➿⬀⯿＄＄＋＋＜＞＾＾｀｀｜｜～～￠￦"
)

func IsPunct(r rune) bool { return in(r, puncts) }

func IsSymbol(r rune) bool {
	return in(r, symbols) || r >= 0x1F000 && r <= 0x1FAFF
}

func IsGraphic(r rune) bool { return IsPrint(r) || IsSpace(r) && !IsControl(r) }

func IsPrint(r rune) bool {
	return r == ' ' || !IsSpace(r) && !IsControl(r) && r != 0xad && r != 0xfeff &&
		(r < 0x200b || r > 0x200f) && (r < 0xd800 || r > 0xf8ff) && r >= 0 && r <= MaxRune
}

func turned(r rune, upper bool) rune {
	for _, other := range inCase(string(r), upper) {
		return other
	}
	return r
}

func ToUpper(r rune) rune { return turned(r, true) }
func ToLower(r rune) rune { return turned(r, false) }
func ToTitle(r rune) rune { return turned(r, true) }

type Range16 struct{ Lo, Hi, Stride uint16 }
type Range32 struct{ Lo, Hi, Stride uint32 }

type RangeTable struct {
	R16         []Range16
	R32         []Range32
	LatinOffset int
}

var (
	Han = &RangeTable{
		R16: []Range16{{0x2e80, 0x2e99, 1}, {0x2e9b, 0x2ef3, 1}, {0x2f00, 0x2fd5, 1}, {0x3005, 0x3007, 2},
			{0x3021, 0x3029, 1}, {0x3038, 0x303b, 1}, {0x3400, 0x4dbf, 1}, {0x4e00, 0x9fff, 1},
			{0xf900, 0xfa6d, 1}, {0xfa70, 0xfad9, 1}},
		R32: []Range32{{0x16fe2, 0x16fe3, 1}, {0x16ff0, 0x16ff1, 1}, {0x20000, 0x2a6df, 1}, {0x2a700, 0x2ebe0, 1},
			{0x2f800, 0x2fa1d, 1}, {0x30000, 0x323af, 1}},
	}
	Hiragana = &RangeTable{R16: []Range16{{0x3041, 0x3096, 1}, {0x309d, 0x309f, 1}}}
	Katakana = &RangeTable{R16: []Range16{{0x30a1, 0x30fa, 1}, {0x30fd, 0x30ff, 1}, {0x31f0, 0x31ff, 1},
		{0xff66, 0xff6f, 1}, {0xff71, 0xff9d, 1}}}
	Hangul = &RangeTable{R16: []Range16{{0x1100, 0x11ff, 1}, {0x3131, 0x318e, 1}, {0xac00, 0xd7a3, 1}}}
	Latin  = &RangeTable{R16: []Range16{{'A', 'Z', 1}, {'a', 'z', 1}, {0xaa, 0xba, 16}, {0xc0, 0xd6, 1},
		{0xd8, 0xf6, 1}, {0xf8, 0x2b8, 1}, {0x1e00, 0x1eff, 1}, {0xff21, 0xff3a, 1}, {0xff41, 0xff5a, 1}}}
	Cyrillic = &RangeTable{R16: []Range16{{0x400, 0x484, 1}, {0x487, 0x52f, 1}}}
)

func Is(rangeTab *RangeTable, r rune) bool {
	for _, it := range rangeTab.R16 {
		if r >= rune(it.Lo) && r <= rune(it.Hi) {
			return (r-rune(it.Lo))%rune(it.Stride) == 0
		}
	}
	for _, it := range rangeTab.R32 {
		if r >= rune(it.Lo) && r <= rune(it.Hi) {
			return (r-rune(it.Lo))%rune(it.Stride) == 0
		}
	}
	return false
}

func In(r rune, ranges ...*RangeTable) bool {
	for _, it := range ranges {
		if Is(it, r) {
			return true
		}
	}
	return false
}
