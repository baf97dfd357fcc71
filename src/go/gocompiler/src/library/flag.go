// Package flag.
package flag

import (
	"errors"
	"fmt"
	"io"
	"os"
	"sort"
	"strconv"
	"strings"
	"time"
)

type Value interface {
	String() string
	Set(string) error
}

type Flag struct {
	Name, Usage string
	Value       Value
	DefValue    string
}

var ErrHelp = errors.New("flag: help requested")

type own struct {
	set    func(string) error
	show   func() string
	kind   string
	isBool bool
}

func (v *own) Set(s string) error { return v.set(s) }
func (v *own) String() string     { return v.show() }

type ErrorHandling int

const (
	ContinueOnError ErrorHandling = iota
	ExitOnError
	PanicOnError
)

type FlagSet struct {
	Usage    func()
	name     string
	all      map[string]*Flag
	given    map[string]*Flag
	args     []string
	parsed   bool
	handling ErrorHandling
	out      io.Writer
}

func NewFlagSet(name string, h ErrorHandling) *FlagSet {
	return &FlagSet{name: name, all: map[string]*Flag{}, given: map[string]*Flag{}, handling: h}
}

var CommandLine = NewFlagSet(os.Args[0], ExitOnError)

var Usage = func() {
	fmt.Fprintf(CommandLine.Output(), "Usage of %s:\n", CommandLine.name)
	PrintDefaults()
}

func (f *FlagSet) Var(value Value, name string, usage string) {
	f.all[name] = &Flag{name, usage, value, value.String()}
}

func number(err error) error {
	if errors.Is(err, strconv.ErrRange) {
		return errors.New("value out of range")
	}
	return errors.New("parse error")
}

func (f *FlagSet) StringVar(p *string, name string, value string, usage string) {
	*p = value
	f.Var(&own{func(s string) error { *p = s; return nil }, func() string { return *p }, "string", false}, name, usage)
}

func (f *FlagSet) IntVar(p *int, name string, value int, usage string) {
	*p = value
	f.Var(&own{func(s string) error {
		v, err := strconv.ParseInt(s, 0, 64)
		if err != nil {
			return number(err)
		}
		*p = int(v)
		return nil
	}, func() string { return strconv.Itoa(*p) }, "int", false}, name, usage)
}

func (f *FlagSet) Int64Var(p *int64, name string, value int64, usage string) {
	*p = value
	f.Var(&own{func(s string) error {
		v, err := strconv.ParseInt(s, 0, 64)
		if err != nil {
			return number(err)
		}
		*p = v
		return nil
	}, func() string { return strconv.FormatInt(*p, 10) }, "int", false}, name, usage)
}

func (f *FlagSet) UintVar(p *uint, name string, value uint, usage string) {
	*p = value
	f.Var(&own{func(s string) error {
		v, err := strconv.ParseUint(s, 0, 64)
		if err != nil {
			return number(err)
		}
		*p = uint(v)
		return nil
	}, func() string { return strconv.FormatUint(uint64(*p), 10) }, "uint", false}, name, usage)
}

func (f *FlagSet) Uint64Var(p *uint64, name string, value uint64, usage string) {
	*p = value
	f.Var(&own{func(s string) error {
		v, err := strconv.ParseUint(s, 0, 64)
		if err != nil {
			return number(err)
		}
		*p = v
		return nil
	}, func() string { return strconv.FormatUint(*p, 10) }, "uint", false}, name, usage)
}

func (f *FlagSet) Float64Var(p *float64, name string, value float64, usage string) {
	*p = value
	f.Var(&own{func(s string) error {
		v, err := strconv.ParseFloat(s, 64)
		if err != nil {
			return number(err)
		}
		*p = v
		return nil
	}, func() string { return strconv.FormatFloat(*p, 'g', -1, 64) }, "float", false}, name, usage)
}

func (f *FlagSet) BoolVar(p *bool, name string, value bool, usage string) {
	*p = value
	f.Var(&own{func(s string) error {
		v, err := strconv.ParseBool(s)
		if err != nil {
			return number(err)
		}
		*p = v
		return nil
	}, func() string { return strconv.FormatBool(*p) }, "", true}, name, usage)
}

func (f *FlagSet) DurationVar(p *time.Duration, name string, value time.Duration, usage string) {
	*p = value
	f.Var(&own{func(s string) error {
		v, err := time.ParseDuration(s)
		if err != nil {
			return number(err)
		}
		*p = v
		return nil
	}, func() string { return p.String() }, "duration", false}, name, usage)
}

func (f *FlagSet) Func(name, usage string, fn func(string) error) {
	f.Var(&own{fn, func() string { return "" }, "value", false}, name, usage)
}

func (f *FlagSet) String(name string, value string, usage string) *string {
	p := new(string)
	f.StringVar(p, name, value, usage)
	return p
}

func (f *FlagSet) Int(name string, value int, usage string) *int {
	p := new(int)
	f.IntVar(p, name, value, usage)
	return p
}

func (f *FlagSet) Int64(name string, value int64, usage string) *int64 {
	p := new(int64)
	f.Int64Var(p, name, value, usage)
	return p
}

func (f *FlagSet) Uint(name string, value uint, usage string) *uint {
	p := new(uint)
	f.UintVar(p, name, value, usage)
	return p
}

func (f *FlagSet) Uint64(name string, value uint64, usage string) *uint64 {
	p := new(uint64)
	f.Uint64Var(p, name, value, usage)
	return p
}

func (f *FlagSet) Float64(name string, value float64, usage string) *float64 {
	p := new(float64)
	f.Float64Var(p, name, value, usage)
	return p
}

func (f *FlagSet) Bool(name string, value bool, usage string) *bool {
	p := new(bool)
	f.BoolVar(p, name, value, usage)
	return p
}

func (f *FlagSet) Duration(name string, value time.Duration, usage string) *time.Duration {
	p := new(time.Duration)
	f.DurationVar(p, name, value, usage)
	return p
}

func (f *FlagSet) sorted(all map[string]*Flag) []*Flag {
	var names []string
	for name := range all {
		names = append(names, name)
	}
	sort.Strings(names)
	flags := make([]*Flag, len(names))
	for i, name := range names {
		flags[i] = all[name]
	}
	return flags
}

func (f *FlagSet) VisitAll(fn func(*Flag)) {
	for _, it := range f.sorted(f.all) {
		fn(it)
	}
}

func (f *FlagSet) Visit(fn func(*Flag)) {
	for _, it := range f.sorted(f.given) {
		fn(it)
	}
}

func (f *FlagSet) Name() string            { return f.name }
func (f *FlagSet) SetOutput(out io.Writer) { f.out = out }

func (f *FlagSet) Output() io.Writer {
	if f.out == nil {
		return os.Stderr
	}
	return f.out
}

func (f *FlagSet) Set(name, value string) error {
	it, ok := f.all[name]
	if !ok {
		return fmt.Errorf("no such flag -%v", name)
	}
	if err := it.Value.Set(value); err != nil {
		return err
	}
	f.given[name] = it
	return nil
}

func (f *FlagSet) Lookup(name string) *Flag { return f.all[name] }

// UnquoteUsage takes the name of a value out of the usage, where it stands in back quotes.
func UnquoteUsage(it *Flag) (name string, usage string) {
	name = "value"
	if v, ok := it.Value.(*own); ok {
		name = v.kind
	}
	parts := strings.SplitN(it.Usage, "`", 3)
	if len(parts) == 3 {
		return parts[1], strings.Join(parts, "")
	}
	return name, it.Usage
}

func (f *FlagSet) PrintDefaults() {
	f.VisitAll(func(it *Flag) {
		text := "  -" + it.Name
		kind, usage := UnquoteUsage(it)
		if kind != "" {
			text += " " + kind
		}
		if len(text) <= 4 {
			text += "\t"
		} else {
			text += "\n    \t"
		}
		text += strings.ReplaceAll(usage, "\n", "\n    \t")
		v, _ := it.Value.(*own)
		isText := v != nil && v.kind == "string"
		zero := it.DefValue == "" || !isText && (it.DefValue == "0" || it.DefValue == "false" || it.DefValue == "0s")
		if isText && !zero {
			text += fmt.Sprintf(" (default %q)", it.DefValue)
		} else if !zero {
			text += fmt.Sprintf(" (default %v)", it.DefValue)
		}
		fmt.Fprint(f.Output(), text, "\n")
	})
}

func (f *FlagSet) usage() {
	if f.Usage != nil {
		f.Usage()
	} else if f == CommandLine {
		Usage()
	} else {
		fmt.Fprintf(f.Output(), "Usage of %s:\n", f.name)
		f.PrintDefaults()
	}
}

func (f *FlagSet) fail(format string, a ...any) error {
	err := fmt.Errorf(format, a...)
	fmt.Fprintln(f.Output(), err)
	f.usage()
	return err
}

func (f *FlagSet) one() (bool, error) {
	if len(f.args) == 0 {
		return false, nil
	}
	s := f.args[0]
	if len(s) < 2 || s[0] != '-' {
		return false, nil
	}
	dashes := 1
	if s[1] == '-' {
		dashes = 2
		if len(s) == 2 {
			f.args = f.args[1:]
			return false, nil
		}
	}
	name := s[dashes:]
	if name == "" || name[0] == '-' || name[0] == '=' {
		return false, f.fail("bad flag syntax: %s", s)
	}
	f.args = f.args[1:]
	value, there := "", false
	for i := 1; i < len(name); i++ {
		if name[i] == '=' {
			value, there, name = name[i+1:], true, name[:i]
			break
		}
	}
	it, ok := f.all[name]
	if !ok {
		if name == "help" || name == "h" {
			f.usage()
			return false, ErrHelp
		}
		return false, f.fail("flag provided but not defined: -%s", name)
	}
	v, isOwn := it.Value.(*own)
	if isOwn && v.isBool {
		if !there {
			value = "true"
		}
		if err := it.Value.Set(value); err != nil {
			return false, f.fail("invalid boolean value %q for -%s: %v", value, name, err)
		}
	} else {
		if !there && len(f.args) > 0 {
			value, there, f.args = f.args[0], true, f.args[1:]
		}
		if !there {
			return false, f.fail("flag needs an argument: -%s", name)
		}
		if err := it.Value.Set(value); err != nil {
			return false, f.fail("invalid value %q for flag -%s: %v", value, name, err)
		}
	}
	f.given[name] = it
	return true, nil
}

func (f *FlagSet) Parse(arguments []string) error {
	f.parsed = true
	f.args = arguments
	for {
		seen, err := f.one()
		if seen {
			continue
		}
		if err == nil {
			return nil
		}
		switch f.handling {
		case ExitOnError:
			if err == ErrHelp {
				os.Exit(0)
			}
			os.Exit(2)
		case PanicOnError:
			panic(err)
		}
		return err
	}
}

func (f *FlagSet) Parsed() bool   { return f.parsed }
func (f *FlagSet) Args() []string { return f.args }
func (f *FlagSet) NArg() int      { return len(f.args) }
func (f *FlagSet) NFlag() int     { return len(f.given) }
func (f *FlagSet) Arg(i int) string {
	if i < 0 || i >= len(f.args) {
		return ""
	}
	return f.args[i]
}

func Var(value Value, name string, usage string)     { CommandLine.Var(value, name, usage) }
func Func(name, usage string, fn func(string) error) { CommandLine.Func(name, usage, fn) }
func StringVar(p *string, name string, value string, usage string) {
	CommandLine.StringVar(p, name, value, usage)
}
func String(name string, value string, usage string) *string {
	return CommandLine.String(name, value, usage)
}
func IntVar(p *int, name string, value int, usage string) {
	CommandLine.IntVar(p, name, value, usage)
}
func Int(name string, value int, usage string) *int {
	return CommandLine.Int(name, value, usage)
}
func Int64Var(p *int64, name string, value int64, usage string) {
	CommandLine.Int64Var(p, name, value, usage)
}
func Int64(name string, value int64, usage string) *int64 {
	return CommandLine.Int64(name, value, usage)
}
func UintVar(p *uint, name string, value uint, usage string) {
	CommandLine.UintVar(p, name, value, usage)
}
func Uint(name string, value uint, usage string) *uint {
	return CommandLine.Uint(name, value, usage)
}
func Uint64Var(p *uint64, name string, value uint64, usage string) {
	CommandLine.Uint64Var(p, name, value, usage)
}
func Uint64(name string, value uint64, usage string) *uint64 {
	return CommandLine.Uint64(name, value, usage)
}
func Float64Var(p *float64, name string, value float64, usage string) {
	CommandLine.Float64Var(p, name, value, usage)
}
func Float64(name string, value float64, usage string) *float64 {
	return CommandLine.Float64(name, value, usage)
}
func BoolVar(p *bool, name string, value bool, usage string) {
	CommandLine.BoolVar(p, name, value, usage)
}
func Bool(name string, value bool, usage string) *bool {
	return CommandLine.Bool(name, value, usage)
}
func DurationVar(p *time.Duration, name string, value time.Duration, usage string) {
	CommandLine.DurationVar(p, name, value, usage)
}
func Duration(name string, value time.Duration, usage string) *time.Duration {
	return CommandLine.Duration(name, value, usage)
}

func Parse()                       { CommandLine.Parse(os.Args[1:]) }
func Parsed() bool                 { return CommandLine.parsed }
func Args() []string               { return CommandLine.args }
func NArg() int                    { return len(CommandLine.args) }
func NFlag() int                   { return CommandLine.NFlag() }
func Arg(i int) string             { return CommandLine.Arg(i) }
func PrintDefaults()               { CommandLine.PrintDefaults() }
func Lookup(n string) *Flag        { return CommandLine.Lookup(n) }
func Set(name, value string) error { return CommandLine.Set(name, value) }
func Visit(fn func(*Flag))         { CommandLine.Visit(fn) }
func VisitAll(fn func(*Flag))      { CommandLine.VisitAll(fn) }
