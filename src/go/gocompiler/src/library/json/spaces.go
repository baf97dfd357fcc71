package json

import (
	"bytes"
	"strings"
)

// within is where a text that begins at s[i:] ends; the value is a right one.
func within(s string, i int) int {
	for i++; s[i] != '"'; i++ {
		if s[i] == '\\' {
			i++
		}
	}
	return i + 1
}

// escaped has no letters that a page would take for its own.
func escaped(s string) string {
	if strings.IndexAny(s, "<>&\u2028\u2029") < 0 {
		return s
	}
	return strings.NewReplacer("<", `\u003c`, ">", `\u003e`, "&", `\u0026`, "\u2028", `\u2028`, "\u2029", `\u2029`).Replace(s)
}

func compact(s string, html bool) (string, error) {
	if err := check(s); err != nil {
		return "", err
	}
	var b strings.Builder
	from := 0
	for i := 0; i < len(s); {
		if s[i] == '"' {
			i = within(s, i)
		} else if blank(s[i]) {
			b.WriteString(s[from:i])
			i++
			from = i
		} else {
			i++
		}
	}
	b.WriteString(s[from:])
	if html {
		return escaped(b.String()), nil
	}
	return b.String(), nil
}

func indented(s, prefix, indent string) (string, error) {
	if err := check(s); err != nil {
		return "", err
	}
	var b strings.Builder
	depth := 0
	line := func(more int) { depth += more; b.WriteString("\n" + prefix + strings.Repeat(indent, depth)) }
	end := len(strings.TrimRight(s, " \t\r\n"))
	for i := skip(s, 0); i < end; i = skip(s, i) {
		from := i
		switch c := s[i]; c {
		case '"':
			i = within(s, i)
			b.WriteString(s[from:i])
		case '{', '[':
			if i = skip(s, i+1); s[i] == c+2 {
				i++
				b.WriteString(string([]byte{c, c + 2}))
				continue
			}
			b.WriteByte(c)
			line(1)
		case '}', ']':
			i++
			line(-1)
			b.WriteByte(c)
		case ',':
			i++
			b.WriteByte(c)
			line(0)
		case ':':
			i++
			b.WriteString(": ")
		default:
			for i < end && !blank(s[i]) && strings.IndexByte(",]}", s[i]) < 0 {
				i++
			}
			b.WriteString(s[from:i])
		}
	}
	b.WriteString(s[end:])
	return b.String(), nil
}

func Compact(dst *bytes.Buffer, src []byte) error {
	s, err := compact(string(src), false)
	dst.WriteString(s)
	return err
}

func Indent(dst *bytes.Buffer, src []byte, prefix, indent string) error {
	s, err := indented(string(src), prefix, indent)
	dst.WriteString(s)
	return err
}

func HTMLEscape(dst *bytes.Buffer, src []byte) { dst.WriteString(escaped(string(src))) }
