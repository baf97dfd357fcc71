package main

import (
	"fmt"
	"regexp"
	"strings"
)

func main() {
	for _, expr := range []string{`a+b`, `^/services/([^/]+)/(\d+)$`, `(a|ab)(c|bcd)(d*)`, `x*`, `(?i)hello\s+(?P<name>\w+)`, `a{2,3}`, `a{2,3}?`, `[^a-c]+`, `\bfoo\b`, `(?m)^\w+$`, `(?s).+`, `.+`, `(a*)*`, `(a|b)*?c`, `[[:alpha:]]+`, `\p{Han}+`, `[\d.]+`, `(?:ab)+`, `$`, `^`, ``, `a||b`, `\x41\x{42}`, `[a\]b-]+`, `\Qa.b\E`, `(a)(b)?`, `é+`, `(?U)a+`, `[\w.+-]+@[\w-]+\.[\w.-]+`, `x{0}y`, `(\w+)\s(\w+)`} {
		re, err := regexp.Compile(expr)
		if err != nil {
			fmt.Println(err)
			continue
		}
		for _, s := range []string{"", "aaab", "/services/order/17", "abcd", "Say HELLO  Bob now", "foo\nbar baz", "中文 mixed AB", "a.b c-d", "me@example.org, you@x.io", "éée y"} {
			fmt.Println(expr, "|", re.MatchString(s), re.FindStringSubmatchIndex(s), re.FindAllStringIndex(s, -1), re.FindAllString(s, 2))
		}
	}
	for _, bad := range []string{`(`, `)`, `a)`, `[a`, `*`, `a**`, `a{2}{3}`, `\`, `\8`, `[z-a]`, `(?P<n>a)(?P<n>b)`, `(?P<a`, `(?z)`, `a{1001}`, `a{3,2}`, `[[:foo:]]`, `\p{Nope}`, `(?i`, `+a`, `a++`, `(?=a)`, `\y`, `[a-\d]`} {
		_, err := regexp.Compile(bad)
		fmt.Println(bad, "→", err)
	}
	re := regexp.MustCompile(`(?P<key>\w+)=(?P<value>\w*)`)
	fmt.Println(re.ReplaceAllString("a=1 b=2 c=", "${value}:$key"), re.ReplaceAllString("a=1", "$key_x$$"), re.ReplaceAllLiteralString("a=1", "$1"), re.ReplaceAllStringFunc("a=1 b", strings.ToUpper))
	fmt.Printf("%q %q %d %q %d\n", re.FindStringSubmatch("x: a=1"), re.FindAllStringSubmatch("a=1 b=2", -1), re.NumSubexp(), re.SubexpNames(), re.SubexpIndex("value"))
	fmt.Printf("%q %q %q %q\n", regexp.MustCompile(`,\s*`).Split("a, b,c", -1), regexp.MustCompile(`a`).Split("banana", 2), regexp.MustCompile(``).Split("abc", -1), regexp.MustCompile(`x*`).ReplaceAllString("abxd", "-"))
	fmt.Println(regexp.QuoteMeta("a.b*c[1]"), re, string(re.Find([]byte("zz=3"))))
	long := strings.Repeat("a", 200)
	fmt.Println(regexp.MustCompile(`(a?){30}a{30}$`).MatchString(long[:40]), regexp.MustCompile(`(x+x+)+y`).MatchString(strings.Repeat("x", 60)))
	defer func() { fmt.Println(recover()) }()
	regexp.MustCompile(`a(`)
}
