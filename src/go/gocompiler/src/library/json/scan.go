// Package json.
package json

import (
	"strconv"
	"strings"
)

type SyntaxError struct {
	msg    string
	Offset int64
	// cut says that the text only ended too soon.
	cut bool
}

func (e *SyntaxError) Error() string { return e.msg }

const ends = "unexpected end of JSON input"

// levels may stand within each other.
const levels = 10000

func blank(c byte) bool { return c == ' ' || c == '\n' || c == '\t' || c == '\r' }

func skip(s string, i int) int {
	for i < len(s) && blank(s[i]) {
		i++
	}
	return i
}

func character(c byte) string {
	if c == '\'' {
		return `'\''`
	}
	if c == '"' {
		return `'"'`
	}
	text := strconv.Quote(string(rune(c)))
	return "'" + text[1:len(text)-1] + "'"
}

// wrong says what can't stand at a place.
func wrong(s string, i int, where string) (int, *SyntaxError) {
	if i >= len(s) {
		return i, &SyntaxError{ends, int64(len(s)), true}
	}
	return i, &SyntaxError{"invalid character " + character(s[i]) + " " + where, int64(i + 1), false}
}

// amiss says the same within a word or number, which no blank goes on with.
func amiss(s string, i int, where string) (int, *SyntaxError) {
	if i >= len(s) {
		return i, &SyntaxError{"invalid character ' ' " + where, int64(len(s)), true}
	}
	return wrong(s, i, where)
}

func digits(s string, i int) int {
	for i < len(s) && s[i] >= '0' && s[i] <= '9' {
		i++
	}
	return i
}

func number(s string, i int) (int, *SyntaxError) {
	if s[i] == '-' {
		i++
	}
	from := i
	if i = digits(s, i); i == from {
		return amiss(s, i, "in numeric literal")
	}
	if s[from] == '0' {
		i = from + 1
	}
	if i < len(s) && s[i] == '.' {
		from = i + 1
		if i = digits(s, from); i == from {
			return amiss(s, i, "after decimal point in numeric literal")
		}
	}
	if i < len(s) && s[i]|0x20 == 'e' {
		i++
		if i < len(s) && (s[i] == '+' || s[i] == '-') {
			i++
		}
		from = i
		if i = digits(s, from); i == from {
			return amiss(s, i, "in exponent of numeric literal")
		}
	}
	return i, nil
}

func text(s string, i int) (int, *SyntaxError) {
	for i++; i < len(s); i++ {
		c := s[i]
		if c == '"' {
			return i + 1, nil
		}
		if c < ' ' {
			return wrong(s, i, "in string literal")
		}
		if c != '\\' {
			continue
		}
		i++
		if i < len(s) && s[i] == 'u' {
			for end := i + 4; i < end; {
				i++
				if i >= len(s) || !strings.Contains("0123456789abcdefABCDEF", s[i:i+1]) {
					return amiss(s, i, "in \\u hexadecimal character escape")
				}
			}
		} else if i >= len(s) || !strings.Contains(`bfnrt\/"`, s[i:i+1]) {
			return amiss(s, i, "in string escape code")
		}
	}
	return wrong(s, i, "")
}

// literal goes through a text, a number, or a word.
func literal(s string, i int) (int, *SyntaxError) {
	switch c := s[i]; {
	case c == '"':
		return text(s, i)
	case c == '-' || c >= '0' && c <= '9':
		return number(s, i)
	}
	for _, word := range []string{"true", "false", "null"} {
		if s[i] != word[0] {
			continue
		}
		for n := 1; n < len(word); n++ {
			if i+n >= len(s) || s[i+n] != word[n] {
				return amiss(s, i+n, "in literal "+word+" (expecting "+character(word[n])+")")
			}
		}
		return i + len(word), nil
	}
	return wrong(s, i, "looking for beginning of value")
}

// key goes through a name and its colon.
func key(s string, i int) (int, *SyntaxError) {
	i = skip(s, i)
	if i >= len(s) || s[i] != '"' {
		return wrong(s, i, "looking for beginning of object key string")
	}
	i, why := text(s, i)
	if why != nil {
		return i, why
	}
	if i = skip(s, i); i >= len(s) || s[i] != ':' {
		return wrong(s, i, "after object key")
	}
	return i + 1, nil
}

// value goes through the value that begins at s[i:], and says where it ends.
func value(s string, i int) (end int, why *SyntaxError) {
	var open []byte
	for why == nil {
		if i = skip(s, i); i >= len(s) {
			return wrong(s, i, "")
		}
		c := s[i]
		if c != '{' && c != '[' {
			i, why = literal(s, i)
		} else {
			if open = append(open, c); len(open) > levels {
				return i, &SyntaxError{"invalid character " + character(c) + " exceeded max depth", int64(i + 1), false}
			}
			if i = skip(s, i+1); i >= len(s) || s[i] != c+2 {
				if c == '{' {
					i, why = key(s, i)
				}
				continue
			}
		}
		// What it stands in may end with it, or go on.
		for why == nil {
			if len(open) == 0 {
				return i, nil
			}
			i = skip(s, i)
			in := open[len(open)-1]
			if i < len(s) && s[i] == in+2 {
				i, open = i+1, open[:len(open)-1]
				continue
			}
			if i < len(s) && s[i] == ',' {
				if i++; in == '{' {
					i, why = key(s, i)
				}
				break
			}
			if in == '{' {
				return wrong(s, i, "after object key:value pair")
			}
			return wrong(s, i, "after array element")
		}
	}
	return i, why
}

// check says what is wrong with a text that should be one value.
func check(s string) error {
	i, why := value(s, 0)
	if why == nil {
		if i = skip(s, i); i < len(s) {
			_, why = wrong(s, i, "after top-level value")
		}
	}
	if why != nil {
		return why
	}
	return nil
}

func Valid(data []byte) bool { return check(string(data)) == nil }
