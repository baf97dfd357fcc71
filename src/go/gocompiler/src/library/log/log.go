// Package log.
package log

import (
	"fmt"
	"io"
	"os"
	"strconv"
	"time"
)

func caller(n int) (function string, line int)

const (
	Ldate = 1 << iota
	Ltime
	Lmicroseconds
	Llongfile
	Lshortfile
	LUTC
	Lmsgprefix
	LstdFlags = Ldate | Ltime
)

type Logger struct {
	out    io.Writer
	prefix string
	flags  int
}

var std = New(os.Stderr, "", LstdFlags)

func New(out io.Writer, prefix string, flag int) *Logger { return &Logger{out, prefix, flag} }
func Default() *Logger                                   { return std }

func (l *Logger) say(text string) {
	head := ""
	now := time.Now()
	if l.flags&LUTC != 0 {
		now = now.UTC()
	}
	if l.flags&Ldate != 0 {
		head += now.Format("2006/01/02 ")
	}
	if l.flags&Lmicroseconds != 0 {
		head += now.Format("15:04:05.000000 ")
	} else if l.flags&Ltime != 0 {
		head += now.Format("15:04:05 ")
	}
	if l.flags&(Lshortfile|Llongfile) != 0 {
		if _, line := caller(0); line == 0 {
			head += "???:0: "
		} else {
			head += os.Args[0] + ":" + strconv.Itoa(line) + ": "
		}
	}
	if l.flags&Lmsgprefix != 0 {
		head += l.prefix
	} else {
		head = l.prefix + head
	}
	if text == "" || text[len(text)-1] != '\n' {
		text += "\n"
	}
	l.out.Write([]byte(head + text))
}

func (l *Logger) Output(calldepth int, s string) error { l.say(s); return nil }
func (l *Logger) Writer() io.Writer                    { return l.out }

func (l *Logger) SetPrefix(prefix string)        { l.prefix = prefix }
func (l *Logger) SetFlags(flag int)              { l.flags = flag }
func (l *Logger) SetOutput(w io.Writer)          { l.out = w }
func (l *Logger) Prefix() string                 { return l.prefix }
func (l *Logger) Flags() int                     { return l.flags }
func (l *Logger) Print(v ...any)                 { l.say(fmt.Sprint(v...)) }
func (l *Logger) Printf(format string, v ...any) { l.say(fmt.Sprintf(format, v...)) }
func (l *Logger) Println(v ...any)               { l.say(fmt.Sprintln(v...)) }
func (l *Logger) Fatal(v ...any)                 { l.say(fmt.Sprint(v...)); os.Exit(1) }
func (l *Logger) Fatalf(format string, v ...any) { l.say(fmt.Sprintf(format, v...)); os.Exit(1) }
func (l *Logger) Fatalln(v ...any)               { l.say(fmt.Sprintln(v...)); os.Exit(1) }
func (l *Logger) Panic(v ...any)                 { s := fmt.Sprint(v...); l.say(s); panic(s) }
func (l *Logger) Panicf(format string, v ...any) { s := fmt.Sprintf(format, v...); l.say(s); panic(s) }
func (l *Logger) Panicln(v ...any)               { s := fmt.Sprintln(v...); l.say(s); panic(s) }

func Output(calldepth int, s string) error { return std.Output(calldepth+1, s) }
func Writer() io.Writer                    { return std.out }

func SetPrefix(prefix string)        { std.SetPrefix(prefix) }
func SetFlags(flag int)              { std.SetFlags(flag) }
func SetOutput(w io.Writer)          { std.SetOutput(w) }
func Flags() int                     { return std.flags }
func Prefix() string                 { return std.prefix }
func Print(v ...any)                 { std.Print(v...) }
func Printf(format string, v ...any) { std.Printf(format, v...) }
func Println(v ...any)               { std.Println(v...) }
func Fatal(v ...any)                 { std.Fatal(v...) }
func Fatalf(format string, v ...any) { std.Fatalf(format, v...) }
func Fatalln(v ...any)               { std.Fatalln(v...) }
func Panic(v ...any)                 { std.Panic(v...) }
func Panicf(format string, v ...any) { std.Panicf(format, v...) }
func Panicln(v ...any)               { std.Panicln(v...) }
