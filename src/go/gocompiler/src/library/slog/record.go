package slog

import (
	"errors"
	"fmt"
	"os"
	"strconv"
	"strings"
	"time"
)

func caller(n int) (function string, line int)

type Level int

const (
	LevelDebug Level = -4
	LevelInfo  Level = 0
	LevelWarn  Level = 4
	LevelError Level = 8

	TimeKey    = "time"
	LevelKey   = "level"
	MessageKey = "msg"
	SourceKey  = "source"
)

var levels = []string{"DEBUG", "INFO", "WARN", "ERROR"}

func (l Level) String() string {
	place := 0
	for place < 3 && l >= Level(place*4) {
		place++
	}
	if over := int(l) - (place-1)*4; over != 0 {
		return fmt.Sprintf("%s%+d", levels[place], over)
	}
	return levels[place]
}

func (l Level) Level() Level                 { return l }
func (l Level) MarshalText() ([]byte, error) { return []byte(l.String()), nil }
func (l Level) MarshalJSON() ([]byte, error) { return []byte(strconv.Quote(l.String())), nil }

func (l *Level) UnmarshalText(data []byte) error {
	name, over := strings.ToUpper(string(data)), 0
	if at := strings.IndexAny(name, "+-"); at >= 0 {
		n, err := strconv.Atoi(name[at:])
		if err != nil {
			return fmt.Errorf("slog: level string %q: %w", data, err)
		}
		name, over = name[:at], n
	}
	for place, known := range levels {
		if known == name {
			*l = Level((place-1)*4 + over)
			return nil
		}
	}
	return fmt.Errorf("slog: level string %q: %w", data, errors.New("unknown name"))
}

func (l *Level) UnmarshalJSON(data []byte) error {
	s, err := strconv.Unquote(string(data))
	if err != nil {
		return err
	}
	return l.UnmarshalText([]byte(s))
}

type Leveler interface{ Level() Level }

type LevelVar struct{ level Level }

func (v *LevelVar) Level() Level                    { return v.level }
func (v *LevelVar) Set(l Level)                     { v.level = l }
func (v *LevelVar) String() string                  { return "LevelVar(" + v.level.String() + ")" }
func (v *LevelVar) MarshalText() ([]byte, error)    { return v.level.MarshalText() }
func (v *LevelVar) UnmarshalText(data []byte) error { return v.level.UnmarshalText(data) }

type Source struct {
	Function string `json:"function"`
	File     string `json:"file"`
	Line     int    `json:"line"`
}

type Record struct {
	Time    time.Time
	Message string
	Level   Level
	PC      uintptr
	attrs   []Attr
	source  *Source
}

func NewRecord(t time.Time, level Level, msg string, pc uintptr) Record {
	r := Record{Time: t, Message: msg, Level: level, PC: pc}
	if function, line := caller(0); line > 0 {
		r.source = &Source{function, os.Args[0], line}
	}
	return r
}

func (r Record) Clone() Record    { r.attrs = append([]Attr{}, r.attrs...); return r }
func (r Record) NumAttrs() int    { return len(r.attrs) }
func (r Record) Source() *Source  { return r.source }
func (r *Record) Add(args ...any) { r.AddAttrs(attrs(args)...) }
func (r *Record) AddAttrs(attrs ...Attr) {
	r.attrs = append(r.attrs[:len(r.attrs):len(r.attrs)], attrs...)
}

func (r Record) Attrs(f func(Attr) bool) {
	for _, a := range r.attrs {
		if !f(a) {
			return
		}
	}
}
