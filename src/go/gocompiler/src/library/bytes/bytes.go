// Package bytes: what strings does, for slices of bytes.
package bytes

import "strings"

const MinRead = 512

func Equal(a, b []byte) bool          { return string(a) == string(b) }
func Compare(a, b []byte) int         { return strings.Compare(string(a), string(b)) }
func Index(s, sep []byte) int         { return strings.Index(string(s), string(sep)) }
func LastIndex(s, sep []byte) int     { return strings.LastIndex(string(s), string(sep)) }
func IndexByte(b []byte, c byte) int  { return strings.IndexByte(string(b), c) }
func IndexRune(s []byte, r rune) int  { return strings.IndexRune(string(s), r) }
func IndexAny(s []byte, c string) int { return strings.IndexAny(string(s), c) }
func Contains(b, sub []byte) bool     { return Index(b, sub) >= 0 }
func ContainsRune(b []byte, r rune) bool {
	return IndexRune(b, r) >= 0
}
func ContainsAny(b []byte, chars string) bool { return IndexAny(b, chars) >= 0 }
func Count(s, sep []byte) int                 { return strings.Count(string(s), string(sep)) }
func HasPrefix(s, prefix []byte) bool         { return strings.HasPrefix(string(s), string(prefix)) }
func HasSuffix(s, suffix []byte) bool         { return strings.HasSuffix(string(s), string(suffix)) }
func EqualFold(s, t []byte) bool              { return strings.EqualFold(string(s), string(t)) }

func IndexFunc(s []byte, f func(r rune) bool) int { return strings.IndexFunc(string(s), f) }
func LastIndexFunc(s []byte, f func(r rune) bool) int {
	return strings.LastIndexFunc(string(s), f)
}
func LastIndexAny(s []byte, chars string) int       { return strings.LastIndexAny(string(s), chars) }
func ContainsFunc(b []byte, f func(rune) bool) bool { return IndexFunc(b, f) >= 0 }
func LastIndexByte(s []byte, c byte) int            { return strings.LastIndexByte(string(s), c) }

func Clone(b []byte) []byte {
	if b == nil {
		return nil
	}
	return append([]byte{}, b...)
}

func ToUpper(s []byte) []byte { return []byte(strings.ToUpper(string(s))) }
func ToLower(s []byte) []byte { return []byte(strings.ToLower(string(s))) }
func ToTitle(s []byte) []byte { return []byte(strings.ToTitle(string(s))) }
func ToValidUTF8(s, replacement []byte) []byte {
	return []byte(strings.ToValidUTF8(string(s), string(replacement)))
}
func Title(s []byte) []byte                          { return []byte(strings.Title(string(s))) }
func Map(mapping func(r rune) rune, s []byte) []byte { return []byte(strings.Map(mapping, string(s))) }
func Repeat(b []byte, count int) []byte              { return []byte(strings.Repeat(string(b), count)) }
func ReplaceAll(s, old, new []byte) []byte           { return Replace(s, old, new, -1) }
func Runes(s []byte) []rune                          { return []rune(string(s)) }
func Join(s [][]byte, sep []byte) []byte {
	all := []byte{}
	for i, it := range s {
		if i > 0 {
			all = append(all, sep...)
		}
		all = append(all, it...)
	}
	return all
}

func Replace(s, old, new []byte, n int) []byte {
	return []byte(strings.Replace(string(s), string(old), string(new), n))
}

// within is the part of s that a text between such ends is.
func within(s []byte, before int, part string) []byte {
	if part == "" {
		return nil
	}
	return s[before : before+len(part)]
}

func TrimFunc(s []byte, f func(r rune) bool) []byte {
	left := strings.TrimLeftFunc(string(s), f)
	return within(s, len(s)-len(left), strings.TrimRightFunc(left, f))
}

func TrimLeftFunc(s []byte, f func(r rune) bool) []byte {
	left := strings.TrimLeftFunc(string(s), f)
	return within(s, len(s)-len(left), left)
}

func TrimRightFunc(s []byte, f func(r rune) bool) []byte {
	return s[:len(strings.TrimRightFunc(string(s), f))]
}

func TrimSpace(s []byte) []byte {
	left := strings.TrimLeftFunc(string(s), isSpace)
	return within(s, len(s)-len(left), strings.TrimSpace(left))
}

func isSpace(r rune) bool { return strings.TrimSpace(string(r)) == "" }

func among(cutset string) func(rune) bool {
	return func(r rune) bool { return strings.ContainsRune(cutset, r) }
}

func Trim(s []byte, cutset string) []byte      { return TrimFunc(s, among(cutset)) }
func TrimLeft(s []byte, cutset string) []byte  { return TrimLeftFunc(s, among(cutset)) }
func TrimRight(s []byte, cutset string) []byte { return TrimRightFunc(s, among(cutset)) }

func TrimPrefix(s, prefix []byte) []byte { s, _ = CutPrefix(s, prefix); return s }
func TrimSuffix(s, suffix []byte) []byte { s, _ = CutSuffix(s, suffix); return s }

func Cut(s, sep []byte) (before, after []byte, found bool) {
	if i := Index(s, sep); i >= 0 {
		return s[:i], s[i+len(sep):], true
	}
	return s, nil, false
}

func CutPrefix(s, prefix []byte) (after []byte, found bool) {
	if !HasPrefix(s, prefix) {
		return s, false
	}
	return s[len(prefix):], true
}

func CutSuffix(s, suffix []byte) (before []byte, found bool) {
	if !HasSuffix(s, suffix) {
		return s, false
	}
	return s[:len(s)-len(suffix)], true
}

// parts are the same bytes, cut where their text was.
func parts(s []byte, texts []string, between int) [][]byte {
	if texts == nil {
		return nil
	}
	all, at := [][]byte{}, 0
	for _, text := range texts {
		end := at + len(text)
		all = append(all, s[at:end:end])
		at = end + between
	}
	return all
}

func SplitN(s, sep []byte, n int) [][]byte {
	return parts(s, strings.SplitN(string(s), string(sep), n), len(sep))
}

func SplitAfterN(s, sep []byte, n int) [][]byte {
	return parts(s, strings.SplitAfterN(string(s), string(sep), n), 0)
}

func Split(s, sep []byte) [][]byte      { return SplitN(s, sep, -1) }
func SplitAfter(s, sep []byte) [][]byte { return SplitAfterN(s, sep, -1) }

func FieldsFunc(s []byte, f func(rune) bool) [][]byte {
	all := [][]byte{}
	for _, field := range strings.FieldsFunc(string(s), f) {
		all = append(all, []byte(field))
	}
	return all
}

func Fields(s []byte) [][]byte { return FieldsFunc(s, isSpace) }

func each(all [][]byte) func(yield func([]byte) bool) {
	return func(yield func([]byte) bool) {
		for _, it := range all {
			if !yield(it) {
				return
			}
		}
	}
}

func SplitSeq(s, sep []byte) func(yield func([]byte) bool)      { return each(Split(s, sep)) }
func SplitAfterSeq(s, sep []byte) func(yield func([]byte) bool) { return each(SplitAfter(s, sep)) }
func FieldsSeq(s []byte) func(yield func([]byte) bool)          { return each(Fields(s)) }
func FieldsFuncSeq(s []byte, f func(rune) bool) func(yield func([]byte) bool) {
	return each(FieldsFunc(s, f))
}

func Lines(s []byte) func(yield func([]byte) bool) {
	all := SplitAfter(s, []byte("\n"))
	if n := len(all); len(all[n-1]) == 0 {
		all = all[:n-1]
	}
	return each(all)
}
