// Package regexp looks for patterns in linear time: all ways through a pattern go along together.
package regexp

import (
	"strconv"
	"strings"
)

type Regexp struct {
	expr    string
	names   []string
	steps   []step
	longest bool
}

func Compile(expr string) (re *Regexp, err error) {
	defer func() {
		if why := recover(); why != nil {
			wrong, ok := why.(*Error)
			if !ok {
				panic(why)
			}
			re, err = nil, wrong
		}
	}()
	p := &parser{whole: expr, s: expr, names: []string{""}}
	n := p.choice()
	if p.s != "" {
		p.fail("unexpected )", expr)
	}
	re = &Regexp{expr: expr, names: p.names}
	re.write(&node{kind: isGroup, parts: []*node{n}})
	re.steps = append(re.steps, step{op: opMatch})
	return re, nil
}

func MustCompile(str string) *Regexp {
	re, err := Compile(str)
	if err != nil {
		quoted := strconv.Quote(str)
		if strconv.CanBackquote(str) {
			quoted = "`" + str + "`"
		}
		panic("regexp: Compile(" + quoted + "): " + err.Error())
	}
	return re
}

func MatchString(pattern string, s string) (matched bool, err error) {
	re, err := Compile(pattern)
	if err != nil {
		return false, err
	}
	return re.MatchString(s), nil
}

func Match(pattern string, b []byte) (matched bool, err error) {
	return MatchString(pattern, string(b))
}

func QuoteMeta(s string) string {
	var b strings.Builder
	for _, r := range s {
		if strings.ContainsRune(`\.+*?()|[]{}^$`, r) {
			b.WriteByte('\\')
		}
		b.WriteRune(r)
	}
	return b.String()
}

func (re *Regexp) String() string               { return re.expr }
func (re *Regexp) NumSubexp() int               { return len(re.names) - 1 }
func (re *Regexp) SubexpNames() []string        { return re.names }
func (re *Regexp) Longest()                     { re.longest = true }
func (re *Regexp) MatchString(s string) bool    { return re.search(s, 0) != nil }
func (re *Regexp) Match(b []byte) bool          { return re.MatchString(string(b)) }
func (re *Regexp) MarshalText() ([]byte, error) { return []byte(re.expr), nil }

func (re *Regexp) UnmarshalText(text []byte) error {
	read, err := Compile(string(text))
	if err == nil {
		*re = *read
	}
	return err
}

func (re *Regexp) SubexpIndex(name string) int {
	for i, known := range re.names {
		if name != "" && name == known {
			return i
		}
	}
	return -1
}

// each finds matches that don't touch, at most n; an empty one may not stand at the end of the last.
func (re *Regexp) each(s string, n int, f func(groups []int)) {
	last := -1
	for at := 0; at <= len(s) && n != 0; {
		groups := re.search(s, at)
		if groups == nil {
			return
		}
		if groups[1] > groups[0] || groups[0] != last {
			f(groups)
			n--
		}
		if last = groups[1]; last > at {
			at = last
			continue
		}
		for at++; at < len(s) && s[at]&0xc0 == 0x80; at++ {
		}
	}
}

func part(s string, groups []int, i int) string {
	if groups[i*2] < 0 {
		return ""
	}
	return s[groups[i*2]:groups[i*2+1]]
}

func parts(s string, groups []int) []string {
	if groups == nil {
		return nil
	}
	all := make([]string, len(groups)/2)
	for i := range all {
		all[i] = part(s, groups, i)
	}
	return all
}

func (re *Regexp) FindStringSubmatchIndex(s string) []int { return re.search(s, 0) }
func (re *Regexp) FindStringSubmatch(s string) []string   { return parts(s, re.search(s, 0)) }

func (re *Regexp) FindStringIndex(s string) (loc []int) {
	if groups := re.search(s, 0); groups != nil {
		return groups[:2]
	}
	return nil
}

func (re *Regexp) FindString(s string) string {
	groups := re.search(s, 0)
	if groups == nil {
		return ""
	}
	return part(s, groups, 0)
}

func (re *Regexp) FindAllStringSubmatchIndex(s string, n int) (all [][]int) {
	re.each(s, n, func(groups []int) { all = append(all, groups) })
	return
}

func (re *Regexp) FindAllStringIndex(s string, n int) (all [][]int) {
	re.each(s, n, func(groups []int) { all = append(all, groups[:2]) })
	return
}

func (re *Regexp) FindAllString(s string, n int) (all []string) {
	re.each(s, n, func(groups []int) { all = append(all, part(s, groups, 0)) })
	return
}

func (re *Regexp) FindAllStringSubmatch(s string, n int) (all [][]string) {
	re.each(s, n, func(groups []int) { all = append(all, parts(s, groups)) })
	return
}

func (re *Regexp) FindIndex(b []byte) []int         { return re.FindStringIndex(string(b)) }
func (re *Regexp) FindSubmatchIndex(b []byte) []int { return re.search(string(b), 0) }

func (re *Regexp) Find(b []byte) []byte {
	if groups := re.search(string(b), 0); groups != nil {
		return b[groups[0]:groups[1]:groups[1]]
	}
	return nil
}

func (re *Regexp) FindSubmatch(b []byte) (all [][]byte) {
	groups := re.search(string(b), 0)
	for i := 0; i < len(groups); i += 2 {
		if groups[i] < 0 {
			all = append(all, nil)
		} else {
			all = append(all, b[groups[i]:groups[i+1]:groups[i+1]])
		}
	}
	return
}

func (re *Regexp) FindAllIndex(b []byte, n int) [][]int {
	return re.FindAllStringIndex(string(b), n)
}

func (re *Regexp) FindAllSubmatchIndex(b []byte, n int) [][]int {
	return re.FindAllStringSubmatchIndex(string(b), n)
}

func (re *Regexp) FindAllSubmatch(b []byte, n int) (all [][][]byte) {
	for _, texts := range re.FindAllStringSubmatch(string(b), n) {
		parts := make([][]byte, len(texts))
		for i, text := range texts {
			parts[i] = []byte(text)
		}
		all = append(all, parts)
	}
	return
}

func (re *Regexp) FindAll(b []byte, n int) (all [][]byte) {
	re.each(string(b), n, func(groups []int) { all = append(all, b[groups[0]:groups[1]:groups[1]]) })
	return
}

func (re *Regexp) replace(src string, with func(groups []int) string) string {
	var b strings.Builder
	end := 0
	re.each(src, -1, func(groups []int) {
		b.WriteString(src[end:groups[0]])
		b.WriteString(with(groups))
		end = groups[1]
	})
	b.WriteString(src[end:])
	return b.String()
}

// expand has groups in the place of $1, $name and ${name}.
func (re *Regexp) expand(template, src string, groups []int) string {
	text := ""
	for {
		before, rest, found := strings.Cut(template, "$")
		text += before
		if !found {
			return text
		}
		if template = rest; strings.HasPrefix(rest, "$") {
			text, template = text+"$", rest[1:]
			continue
		}
		n := 0
		name := rest
		if strings.HasPrefix(rest, "{") {
			name, template, found = strings.Cut(rest[1:], "}")
		} else {
			for n < len(rest) && isWord(rune(rest[n])) {
				n++
			}
			name, template = rest[:n], rest[n:]
		}
		if name == "" || !found {
			text, template = text+"$", rest
			continue
		}
		i, err := strconv.Atoi(name)
		if err != nil {
			i = re.SubexpIndex(name)
		}
		if i >= 0 && i < len(groups)/2 {
			text += part(src, groups, i)
		}
	}
}

func (re *Regexp) ExpandString(dst []byte, template string, src string, match []int) []byte {
	return append(dst, re.expand(template, src, match)...)
}

func (re *Regexp) ReplaceAllString(src, repl string) string {
	return re.replace(src, func(groups []int) string { return re.expand(repl, src, groups) })
}

func (re *Regexp) ReplaceAllLiteralString(src, repl string) string {
	return re.replace(src, func([]int) string { return repl })
}

func (re *Regexp) ReplaceAllStringFunc(src string, repl func(string) string) string {
	return re.replace(src, func(groups []int) string { return repl(part(src, groups, 0)) })
}

func (re *Regexp) ReplaceAllFunc(src []byte, repl func([]byte) []byte) []byte {
	return []byte(re.ReplaceAllStringFunc(string(src), func(s string) string { return string(repl([]byte(s))) }))
}

func (re *Regexp) ReplaceAllLiteral(src, repl []byte) []byte {
	return []byte(re.ReplaceAllLiteralString(string(src), string(repl)))
}

func (re *Regexp) ReplaceAll(src, repl []byte) []byte {
	return []byte(re.ReplaceAllString(string(src), string(repl)))
}

func (re *Regexp) Split(s string, n int) []string {
	if n == 0 {
		return nil
	}
	if re.expr != "" && s == "" {
		return []string{""}
	}
	all, begin, end := []string{}, 0, 0
	for _, match := range re.FindAllStringIndex(s, n) {
		if n > 0 && len(all) == n-1 {
			break
		}
		if end = match[0]; match[1] != 0 {
			all = append(all, s[begin:end])
		}
		begin = match[1]
	}
	if end != len(s) {
		all = append(all, s[begin:])
	}
	return all
}
