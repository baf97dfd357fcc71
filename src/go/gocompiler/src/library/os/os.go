// Package os: arguments, environment, exit. Files are the visit's.
package os

import (
	"errors"
	"syscall"
)

func write(errors bool, text string)
func exit(code int)
func words() []string
func environment() []string

var Args = words()

type Signal interface {
	String() string
	Signal()
}

var (
	Interrupt Signal = syscall.SIGINT
	Kill      Signal = syscall.SIGKILL
)

func Exit(code int) { exit(code) }

var (
	changed map[string]string
	removed map[string]bool
)

// Environ has what the program changed last.
func Environ() []string {
	var all []string
	for _, it := range environment() {
		if name := nameOf(it); !removed[name] {
			all = append(all, it)
		}
	}
	for name, value := range changed {
		all = append(all, name+"="+value)
	}
	return all
}

func nameOf(it string) string {
	for i := 0; i < len(it); i++ {
		if it[i] == '=' {
			return it[:i]
		}
	}
	return it
}

func LookupEnv(key string) (string, bool) {
	if value, ok := changed[key]; ok || removed[key] {
		return value, ok
	}
	for _, it := range environment() {
		if len(it) > len(key) && it[:len(key)] == key && it[len(key)] == '=' {
			return it[len(key)+1:], true
		}
	}
	return "", false
}

func Getenv(key string) string { value, _ := LookupEnv(key); return value }

func Setenv(key, value string) error {
	if key == "" || nameOf(key) != key {
		return errors.New("setenv: invalid argument")
	}
	Unsetenv(key)
	changed[key] = value
	return nil
}

func Unsetenv(key string) error {
	if changed == nil {
		changed, removed = map[string]string{}, map[string]bool{}
	}
	delete(changed, key)
	removed[key] = true
	return nil
}

func isName(c byte) bool { return c == '_' || c >= '0' && c <= '9' || c|0x20 >= 'a' && c|0x20 <= 'z' }

func Expand(s string, mapping func(string) string) string {
	text, from := "", 0
	for i := 0; i+1 < len(s); i++ {
		if s[i] != '$' {
			continue
		}
		start, end := i+1, i+1
		if s[start] == '{' {
			for start, end = i+2, i+2; end < len(s) && s[end] != '}'; end++ {
			}
		} else {
			for end < len(s) && isName(s[end]) {
				end++
			}
		}
		if start == end || end > len(s) {
			continue
		}
		text += s[from:i] + mapping(s[start:end])
		if from = end; end < len(s) && s[end] == '}' && s[i+1] == '{' {
			from++
		}
		i = from - 1
	}
	return text + s[from:]
}

func ExpandEnv(s string) string { return Expand(s, Getenv) }

func Hostname() (name string, err error) { return "etcdscope", nil }
func Executable() (string, error)        { return "/tmp/go-build/main", nil }
func UserHomeDir() (string, error)       { return Getenv("HOME"), nil }
func TempDir() string                    { return "/tmp" }
func Getpid() int                        { return 1 }
func Getppid() int                       { return 0 }
func Getuid() int                        { return 0 }
func Getgid() int                        { return 0 }
