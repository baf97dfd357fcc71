package fmt

import (
	"errors"
	"io"
)

func Sprintf(format string, a ...any) string {
	p := &printer{}
	p.format(format, a)
	return p.text()
}

func Sprint(a ...any) string {
	p := &printer{}
	before := false
	for i, arg := range a {
		text := arg != nil && shape(typeOf(arg)) == stringKind
		if i > 0 && !text && !before {
			p.add(" ")
		}
		p.clear()
		p.arg(arg, 'v')
		before = text
	}
	return p.text()
}

func Sprintln(a ...any) string {
	p := &printer{}
	for i, arg := range a {
		if i > 0 {
			p.add(" ")
		}
		p.clear()
		p.arg(arg, 'v')
	}
	p.add("\n")
	return p.text()
}

func out(text string) (n int, err error) {
	write(false, text)
	return len(text), nil
}

func Printf(format string, a ...any) (n int, err error) { return out(Sprintf(format, a...)) }
func Print(a ...any) (n int, err error)                 { return out(Sprint(a...)) }
func Println(a ...any) (n int, err error)               { return out(Sprintln(a...)) }

func Fprintf(w io.Writer, format string, a ...any) (n int, err error) {
	return w.Write([]byte(Sprintf(format, a...)))
}
func Fprint(w io.Writer, a ...any) (n int, err error)   { return w.Write([]byte(Sprint(a...))) }
func Fprintln(w io.Writer, a ...any) (n int, err error) { return w.Write([]byte(Sprintln(a...))) }

func Appendf(b []byte, format string, a ...any) []byte { return append(b, Sprintf(format, a...)...) }
func Append(b []byte, a ...any) []byte                 { return append(b, Sprint(a...)...) }
func Appendln(b []byte, a ...any) []byte               { return append(b, Sprintln(a...)...) }

type wrapError struct {
	msg string
	err error
}

func (e *wrapError) Error() string { return e.msg }
func (e *wrapError) Unwrap() error { return e.err }

type wrapErrors struct {
	msg  string
	errs []error
}

func (e *wrapErrors) Error() string   { return e.msg }
func (e *wrapErrors) Unwrap() []error { return e.errs }

func Errorf(format string, a ...any) error {
	p := &printer{}
	p.format(format, a)
	text := p.text()
	switch len(p.wrapped) {
	case 0:
		return errors.New(text)
	case 1:
		return &wrapError{text, p.wrapped[0]}
	}
	return &wrapErrors{text, p.wrapped}
}
