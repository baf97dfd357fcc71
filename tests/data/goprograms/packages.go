package main

import (
	"bufio"
	"bytes"
	"container/heap"
	"container/list"
	"context"
	"crypto/md5"
	"crypto/sha256"
	"encoding/base64"
	"encoding/hex"
	"errors"
	"fmt"
	"hash/crc32"
	"hash/fnv"
	"io"
	"math/bits"
	"math/rand/v2"
	"net"
	"os"
	"path"
	"path/filepath"
	"reflect"
	"sort"
	"strconv"
	"strings"
	"sync"
	"text/tabwriter"
	"time"
	"unicode"
	"unicode/utf8"
)

type jobs []int

func (j jobs) Len() int           { return len(j) }
func (j jobs) Less(a, b int) bool { return j[a] < j[b] }
func (j jobs) Swap(a, b int)      { j[a], j[b] = j[b], j[a] }
func (j *jobs) Push(x any)        { *j = append(*j, x.(int)) }
func (j *jobs) Pop() any {
	old := *j
	x := old[len(old)-1]
	*j = old[:len(old)-1]
	return x
}

func texts() {
	fmt.Printf("%q %q %q\n", strings.Fields("  a b\u3000c "), strings.SplitN("a,b,c", ",", 2), strings.SplitAfter("a,b", ","))
	fmt.Println(strings.Title("hello wörld it's"), strings.ToUpper("straße ßé中"), strings.ToLower("ÀÉÎ Σ"), strings.EqualFold("ÄB", "äb"), strings.LastIndexByte("abca", 'a'), strings.IndexAny("golang", "ny"), strings.LastIndexAny("golang", "go"))
	fmt.Println(strings.TrimRight("xx中中", "中"), strings.TrimFunc("123abc456", unicode.IsDigit), strings.Replace("aaaa", "a", "b", 2), strings.Replace("ab", "", "-", -1), strings.Count("cheese", "e"), strings.Count("five", ""))
	r := strings.NewReplacer("<", "&lt;", ">", "&gt;", "a", "1", "aa", "2")
	fmt.Println(r.Replace("<aaa>"), strings.ToValidUTF8("a\xffb\xff\xfe", "?"), strings.ContainsFunc("abc", unicode.IsUpper))
	reader := strings.NewReader("héllo")
	for {
		c, size, err := reader.ReadRune()
		if err != nil {
			fmt.Println(err)
			break
		}
		fmt.Print(string(c), size, " ")
	}
	var b bytes.Buffer
	b.WriteString("line one\nline two\nrest")
	b.WriteByte('!')
	b.WriteRune('中')
	fmt.Fprintf(&b, " %03d", 7)
	line, err := b.ReadString('\n')
	fmt.Printf("%q %v %d ", line, err, b.Len())
	next, _ := b.ReadBytes('\n')
	fmt.Printf("%q %q\n", next, b.String())
	fmt.Println(bytes.Equal([]byte("a"), []byte("a")), bytes.Contains([]byte("abc"), []byte("bc")), string(bytes.TrimSpace([]byte(" x "))), string(bytes.ToUpper([]byte("up"))), bytes.Fields([]byte("a b")), string(bytes.Join([][]byte{[]byte("a"), []byte("b")}, []byte("-"))))
	br := bufio.NewReader(strings.NewReader("first\nsecond\r\nlast"))
	s, err := br.ReadString('\n')
	fmt.Printf("%q %v ", s, err)
	l, prefix, err := br.ReadLine()
	fmt.Printf("%q %v %v ", l, prefix, err)
	p, err := br.Peek(2)
	fmt.Printf("%q %v ", p, err)
	s, err = br.ReadString('\n')
	fmt.Printf("%q %v\n", s, err)
	sc := bufio.NewScanner(strings.NewReader("the quick\n brown  fox"))
	sc.Split(bufio.ScanWords)
	for sc.Scan() {
		fmt.Print(sc.Text(), "|")
	}
	sc = bufio.NewScanner(strings.NewReader("a中b"))
	sc.Split(bufio.ScanRunes)
	for sc.Scan() {
		fmt.Print(sc.Text(), "|")
	}
	sc = bufio.NewScanner(strings.NewReader(strings.Repeat("x", 70000)))
	fmt.Println(sc.Scan(), sc.Err())
	var n, m int
	var word string
	fmt.Println(fmt.Sscanf("7-x 9", "%d-%s %d", &n, &word, &m))
	fmt.Println(n, word, m)
	in := strings.NewReader("12 abc\n5\nlast line\n")
	fmt.Println(fmt.Fscan(in, &n, &word))
	fmt.Println(fmt.Fscanln(in, &m))
	fmt.Println(n, word, m, string(fmt.Appendf(nil, "%05d", 42)))
	for _, c := range "aZ5 中é!$\t٣Ⅷ，" {
		fmt.Print(string(c), unicode.IsLetter(c), unicode.IsDigit(c), unicode.IsNumber(c), unicode.IsUpper(c), unicode.IsSpace(c), unicode.IsPunct(c), unicode.IsSymbol(c), unicode.Is(unicode.Han, c), " ")
	}
	fmt.Println()
	fmt.Println(utf8.RuneCountInString("héé中"), utf8.ValidString("a\xff"), utf8.RuneLen('中'))
	c, size := utf8.DecodeRuneInString("中文")
	d, dsize := utf8.DecodeLastRuneInString("a\xff")
	fmt.Println(c, size, d, dsize, strconv.Quote("\u3000\u200b\x00é\U0001F600"), strconv.QuoteToASCII("é😀"), strconv.Quote("a\xffb"))
}

func sums() {
	fmt.Printf("%x\n%x\n%x\n", sha256.Sum256([]byte("abc")), md5.Sum([]byte("abc")), sha256.Sum256([]byte(strings.Repeat("long", 50))))
	h := fnv.New32a()
	io.WriteString(h, "key")
	h64 := fnv.New64()
	h64.Write([]byte("key"))
	fmt.Println(h.Sum32(), h64.Sum64(), crc32.ChecksumIEEE([]byte("hello")), hex.EncodeToString(h.Sum(nil)))
	e := base64.StdEncoding.EncodeToString([]byte("etcd?>"))
	fmt.Println(e, base64.URLEncoding.EncodeToString([]byte("etcd?>")), base64.RawStdEncoding.EncodeToString([]byte("a")))
	for _, s := range []string{"ZXRjZA==", "ZXRjZA=", "ZXRjZA", "ZX!j", "ZXRj\nZA==", "=", "ZXRjZA==x"} {
		d, err := base64.StdEncoding.DecodeString(s)
		fmt.Printf("%q %v; ", d, err)
	}
	for _, s := range []string{"6869", "6", "zz"} {
		d, err := hex.DecodeString(s)
		fmt.Printf("%q %v; ", d, err)
	}
	fmt.Println(bits.Len(255), bits.OnesCount(255), bits.TrailingZeros(8), bits.LeadingZeros64(1), bits.Reverse8(1), bits.RotateLeft32(1, 31))
	r := rand.New(rand.NewPCG(1, 2))
	fmt.Println(r.IntN(100), r.IntN(100), r.Float64(), r.Perm(5), r.Uint64(), r.Int64N(1000), r.Int32N(7))
}

func structures() {
	j := &jobs{5, 2, 8}
	heap.Init(j)
	heap.Push(j, 3)
	for j.Len() > 0 {
		fmt.Print(heap.Pop(j), " ")
	}
	l := list.New()
	four := l.PushBack(4)
	one := l.PushFront(1)
	l.InsertBefore(3, four)
	l.InsertAfter(2, one)
	l.MoveToFront(four)
	l.Remove(one)
	for e := l.Front(); e != nil; e = e.Next() {
		fmt.Print(e.Value, " ")
	}
	fmt.Println(l.Len())
	w := tabwriter.NewWriter(os.Stdout, 0, 8, 2, ' ', 0)
	fmt.Fprintln(w, "NAME\tADDR\tTTL")
	fmt.Fprintln(w, "order-1\t10.0.0.1:8080\t9")
	fmt.Fprintln(w, "中文\t\t10")
	fmt.Fprintln(w, "no tabs")
	fmt.Fprintln(w, "a\tb")
	w.Flush()
	w = tabwriter.NewWriter(os.Stdout, 5, 0, 1, '.', tabwriter.AlignRight|tabwriter.Debug)
	fmt.Fprintln(w, "a\tbbb\tc")
	fmt.Fprintln(w, "aaaaaaa\tb\tcc")
	fmt.Fprint(w, "x\ty")
	w.Flush()
	fmt.Println()
	fmt.Println(path.Join("a", "../b", "/c/"), path.Base("/a/b.go"), path.Ext("x.tar.gz"), path.Dir("/a/b"), path.Clean("a//b/./../c"), path.Clean("/.."), path.Clean("../../a"))
	fmt.Println(path.Match("*.go", "main.go"))
	fmt.Println(path.Match("[a-c]?[^x]", "b中y"))
	fmt.Println(path.Match("[", "a"))
	fmt.Println(filepath.Rel("/a/b", "/a/c/d"))
	fmt.Println(net.JoinHostPort("::1", "80"), net.JoinHostPort("h", "1"))
	for _, a := range []string{"h:1", "[::1]:80", "h", "::1", "[::1]"} {
		host, port, err := net.SplitHostPort(a)
		fmt.Print(host, " ", port, " ", err, "; ")
	}
	i, found := sort.Find(5, func(i int) int { return 3 - i })
	fmt.Println(i, found, reflect.TypeOf(3.5), reflect.TypeOf(l), reflect.TypeOf([]string{}).Elem().Kind(), reflect.DeepEqual([]int{1}, []int{1}), reflect.DeepEqual(map[string][]int{"a": {1}}, map[string][]int{"a": {2}}))
}

func contexts() {
	cause := errors.New("because")
	ctx, cancel := context.WithCancelCause(context.Background())
	done := make(chan bool)
	stop := context.AfterFunc(ctx, func() { fmt.Println("after"); close(done) })
	free := context.WithoutCancel(ctx)
	cancel(cause)
	<-done
	fmt.Println(ctx.Err(), context.Cause(ctx), stop(), free.Err())
	ctx, cancel2 := context.WithTimeoutCause(context.Background(), time.Millisecond, cause)
	defer cancel2()
	<-ctx.Done()
	fmt.Println(ctx.Err(), context.Cause(ctx))
	once := sync.OnceFunc(func() { fmt.Println("once") })
	once()
	once()
	err := errors.Join(cause, nil, fmt.Errorf("wrap: %w", io.EOF))
	fmt.Println(err, errors.Is(err, io.EOF), errors.Join(nil) == nil)
	pr, pw := io.Pipe()
	go func() { fmt.Fprint(pw, "through the pipe"); pw.Close() }()
	all, err := io.ReadAll(io.TeeReader(io.LimitReader(pr, 7), io.Discard))
	fmt.Println(string(all), err)
	var two strings.Builder
	n, err := io.Copy(io.MultiWriter(&two, io.Discard), io.MultiReader(strings.NewReader("a"), strings.NewReader("b")))
	fmt.Println(two.String(), n, err)
}

func main() {
	texts()
	sums()
	structures()
	contexts()
}
