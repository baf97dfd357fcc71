// Package path.
package path

import (
	"errors"
	"strings"
)

var ErrBadPattern = errors.New("syntax error in pattern")

func Clean(path string) string {
	if path == "" {
		return "."
	}
	rooted := path[0] == '/'
	var parts []string
	for _, part := range strings.Split(path, "/") {
		switch {
		case part == "" || part == ".":
		case part == ".." && len(parts) > 0 && parts[len(parts)-1] != "..":
			parts = parts[:len(parts)-1]
		case part != ".." || !rooted:
			parts = append(parts, part)
		}
	}
	clean := strings.Join(parts, "/")
	if rooted {
		return "/" + clean
	}
	if clean == "" {
		return "."
	}
	return clean
}

func Join(elem ...string) string {
	var all []string
	for _, it := range elem {
		if it != "" {
			all = append(all, it)
		}
	}
	if len(all) == 0 {
		return ""
	}
	return Clean(strings.Join(all, "/"))
}

func Split(path string) (dir, file string) {
	i := strings.LastIndex(path, "/")
	return path[:i+1], path[i+1:]
}

func Ext(path string) string {
	_, file := Split(path)
	if i := strings.LastIndex(file, "."); i >= 0 {
		return file[i:]
	}
	return ""
}

func Base(path string) string {
	if path == "" {
		return "."
	}
	path = strings.TrimRight(path, "/")
	if path == "" {
		return "/"
	}
	_, file := Split(path)
	return file
}

func IsAbs(path string) bool { return strings.HasPrefix(path, "/") }

func Dir(path string) string {
	dir, _ := Split(path)
	return Clean(dir)
}

// among takes [a-z] off a pattern, and says whether a letter is in it.
func among(pattern []rune, r rune) (rest []rune, in bool, err error) {
	not := len(pattern) > 0 && pattern[0] == '^'
	if not {
		pattern = pattern[1:]
	}
	one := func() (rune, bool) {
		if len(pattern) > 0 && pattern[0] == '\\' {
			pattern = pattern[1:]
		} else if len(pattern) == 0 || pattern[0] == '-' || pattern[0] == ']' {
			return 0, false
		}
		if len(pattern) == 0 {
			return 0, false
		}
		c := pattern[0]
		pattern = pattern[1:]
		return c, len(pattern) > 0
	}
	for first := true; first || len(pattern) > 0 && pattern[0] != ']'; first = false {
		low, ok := one()
		high := low
		if ok && pattern[0] == '-' {
			pattern = pattern[1:]
			high, ok = one()
		}
		if !ok {
			return nil, false, ErrBadPattern
		}
		in = in || r >= low && r <= high
	}
	return pattern[1:], in != not, nil
}

func match(pattern, name []rune) (bool, error) {
	for len(pattern) > 0 {
		c := pattern[0]
		pattern = pattern[1:]
		if c == '*' {
			for i := 0; ; i++ {
				if ok, err := match(pattern, name[i:]); ok || err != nil {
					return ok, err
				}
				if i == len(name) || name[i] == '/' {
					return false, nil
				}
			}
		}
		r, fits := rune(-1), false
		if len(name) > 0 {
			r = name[0]
		}
		switch c {
		case '?':
			fits = r >= 0 && r != '/'
		case '[':
			rest, in, err := among(pattern, r)
			if err != nil {
				return false, err
			}
			pattern, fits = rest, in && r >= 0
		case '\\':
			if len(pattern) == 0 {
				return false, ErrBadPattern
			}
			c = pattern[0]
			pattern = pattern[1:]
			fits = c == r
		default:
			fits = c == r
		}
		if !fits {
			return false, nil
		}
		name = name[1:]
	}
	return len(name) == 0, nil
}

func Match(pattern, name string) (matched bool, err error) {
	return match([]rune(pattern), []rune(name))
}
