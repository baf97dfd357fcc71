// Readers and writers around each other.
package main

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"os"
	"strings"
	"sync"
	"unicode/utf8"
)

type rot13 struct{ io.Reader }

func (r rot13) Read(p []byte) (int, error) {
	n, err := r.Reader.Read(p)
	for i, c := range p[:n] {
		switch {
		case c >= 'a' && c <= 'm', 'A' <= c && c <= 'M':
			p[i] += 13
		case c >= 'n' && c <= 'z', 'N' <= c && c <= 'Z':
			p[i] -= 13
		}
	}
	return n, err
}

type countWriter struct {
	io.Writer
	n     int64
	lines int
}

func (w *countWriter) Write(p []byte) (n int, err error) {
	n, err = w.Writer.Write(p)
	w.n += int64(n)
	w.lines += bytes.Count(p[:n], []byte{'\n'})
	return
}

var _ io.Writer = (*countWriter)(nil)

type flaky struct{ fails int }

func (f *flaky) Read(p []byte) (int, error) {
	if f.fails--; f.fails < 0 {
		return 0, io.ErrUnexpectedEOF
	}
	return copy(p, "chunk."), nil
}

func (f *flaky) Close() error { fmt.Println("closed"); return nil }

type upper struct{ w io.Writer }

func (u upper) Write(p []byte) (int, error) { return u.w.Write(bytes.ToUpper(p)) }

func process(rc io.ReadCloser) (text string, err error) {
	defer func() {
		if cerr := rc.Close(); err == nil {
			err = cerr
		}
	}()
	data, err := io.ReadAll(rc)
	if err != nil {
		return string(data), fmt.Errorf("reading: %w", err)
	}
	return string(data), nil
}

func main() {
	io.Copy(os.Stdout, rot13{strings.NewReader("Lbh penpxrq gur pbqr!\n")})
	var buf bytes.Buffer
	cw := &countWriter{Writer: io.MultiWriter(&buf, upper{os.Stdout})}
	fmt.Fprintf(cw, "%s\n%v\n", "first line", []int{1, 2, 3})
	written, err := io.Copy(cw, io.LimitReader(strings.NewReader("abcdefghij"), 4))
	fmt.Println()
	fmt.Println(written, err, cw.n, cw.lines, buf.Len())
	text, err := process(&flaky{fails: 2})
	fmt.Printf("%q %v %t\n", text, err, errors.Is(err, io.ErrUnexpectedEOF))
	fmt.Println(process(io.NopCloser(strings.NewReader("fine"))))

	pr, pw := io.Pipe()
	var wg sync.WaitGroup
	wg.Add(1)
	go func() {
		defer wg.Done()
		defer pw.Close()
		for i := 0; i < 3; i++ {
			fmt.Fprintf(pw, "msg %d;", i)
		}
	}()
	var copied strings.Builder
	tee := io.TeeReader(pr, &copied)
	data, _ := io.ReadAll(tee)
	wg.Wait()
	fmt.Println(string(data) == copied.String(), copied.String())

	var head [5]byte
	r := strings.NewReader("你好, world")
	n, err := io.ReadFull(r, head[:])
	fmt.Println(n, err, head, utf8.Valid(head[:]), utf8.RuneCount(head[:]))
	r.Seek(0, io.SeekStart)
	ch, size, _ := r.ReadRune()
	fmt.Printf("%c %d %U %d left\n", ch, size, ch, r.Len())
	_, err = io.ReadAtLeast(strings.NewReader("ab"), make([]byte, 4), 3)
	fmt.Println(err, err == io.ErrUnexpectedEOF)
	sr := io.NewSectionReader(strings.NewReader("0123456789"), 2, 5)
	b, _ := io.ReadAll(sr)
	fmt.Println(string(b), sr.Size())
	mr := io.MultiReader(strings.NewReader("a"), bytes.NewReader([]byte("b")), bytes.NewBufferString("c"))
	b, _ = io.ReadAll(mr)
	fmt.Println(string(b))
	buf.Reset()
	buf.WriteString("line1\nline2\nrest")
	for {
		line, err := buf.ReadString('\n')
		fmt.Printf("%q ", line)
		if err != nil {
			fmt.Println(err)
			break
		}
	}
	if _, ok := io.Reader(r).(io.Closer); !ok {
		fmt.Println("not a closer")
	}
	fmt.Fprintln(io.Discard, "nothing")
	io.WriteString(os.Stdout, "done\n")
}
