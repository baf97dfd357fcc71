package main

import (
	"fmt"
	"math"
	"strconv"
	"strings"
	"time"
)

func main() {
	s := "  Hello, 世界! Hello.  "
	t := strings.TrimSpace(s)
	fmt.Println(len(t), strings.Count(t, "Hello"), strings.LastIndex(t, "Hello"), strings.Contains(t, "世"), strings.ContainsAny(t, "xyz!"))
	fmt.Println(strings.ToLower(t), strings.TrimLeft("xxabcxx", "x"), strings.TrimRight("xxabcxx", "x"), strings.Trim("(a)", "()"))
	before, after, found := strings.Cut("key=value=x", "=")
	fmt.Println(before, after, found, strings.SplitN("a,b,c,d", ",", 2), strings.SplitAfter("a,b", ","))
	fmt.Println(strings.FieldsFunc("a1b22c", func(r rune) bool { return r >= '0' && r <= '9' }), strings.HasPrefix(t, "He"), strings.IndexByte(t, 'l'))
	r := strings.NewReplacer("<", "&lt;", ">", "&gt;")
	fmt.Println(r.Replace("<b>bold</b>"), strings.Compare("a", "b"), strings.ReplaceAll("aaa", "a", "bb"))
	fmt.Println(strings.TrimFunc("123abc456", func(r rune) bool { return r < 'a' }), strings.IndexFunc("abC", func(r rune) bool { return r < 'a' }))
	for _, in := range []string{"42", "-7", "0x1F", "1e3", "", "99999999999999999999", "1_000"} {
		n, err := strconv.ParseInt(in, 0, 64)
		fmt.Println(n, err)
	}
	f, err := strconv.ParseFloat("1e400", 64)
	fmt.Println(f, err)
	u, err := strconv.ParseUint("-1", 10, 64)
	fmt.Println(u, err)
	q, err := strconv.Unquote(`"a\tb\u4e16"`)
	fmt.Println(q, err, strconv.Itoa(-45), strconv.FormatFloat(3.0, 'f', 2, 64), strconv.FormatBool(true), strconv.AppendInt(nil, 5, 10))
	fmt.Println(math.Sqrt(2), math.Floor(-1.5), math.Ceil(1.2), math.Abs(-3), math.Pow(2, 10), math.MaxInt64, math.Inf(1), math.Max(3, 4), math.Trunc(2.7), math.Round(2.5))
	fmt.Println(math.MaxUint32, math.Pi, math.Mod(7, 3), math.IsNaN(math.NaN()), math.Hypot(3, 4), uint64(math.MaxUint64))
	d := 90*time.Minute + 30*time.Second + 5*time.Millisecond
	fmt.Println(d, d.Hours(), d.Round(time.Minute), d.Truncate(time.Hour), time.Duration(1500)*time.Microsecond, d.Seconds())
	at := time.Unix(1618041256, 0).UTC()
	fmt.Println(at.Format("Mon, 02 Jan 2006 15:04:05 MST"), at.Format(time.Kitchen), at.Month(), at.AddDate(0, 1, -1).Format("2006/1/2"))
	for _, in := range []string{"2021-04-10T07:54:16Z", "2021-04-10T07:54:16.25+02:00", "2021-13-10T07:54:16Z", "yesterday"} {
		p, err := time.Parse(time.RFC3339, in)
		fmt.Println(p.UTC(), err)
	}
	wait, err := time.ParseDuration("1h15m30.918273645s")
	fmt.Println(wait, err)
	b := []byte("abc")
	b[0] = 'X'
	c := make([]byte, 2)
	n := copy(c, b)
	fmt.Println(string(b), n, string(c), string(append(c, "de"...)), "a" < "b", "Z" > "a")
	fmt.Println("tab\there", `raw\n`, '\x41', "\u00e9", len("\xff"), "multi"+
		"line")
}
