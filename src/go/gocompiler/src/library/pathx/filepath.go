// Package filepath.
package filepath

import (
	"errors"
	"io/fs"
	"os"
	"path"
	"strings"
)

const (
	Separator     = '/'
	ListSeparator = ':'
)

var (
	ErrBadPattern = path.ErrBadPattern
	SkipDir       = fs.SkipDir
	SkipAll       = fs.SkipAll
)

func Clean(p string) string                                { return path.Clean(p) }
func Join(elem ...string) string                           { return path.Join(elem...) }
func Split(p string) (dir, file string)                    { return path.Split(p) }
func Ext(p string) string                                  { return path.Ext(p) }
func Base(p string) string                                 { return path.Base(p) }
func Dir(p string) string                                  { return path.Dir(p) }
func IsAbs(p string) bool                                  { return path.IsAbs(p) }
func ToSlash(p string) string                              { return p }
func FromSlash(p string) string                            { return p }
func VolumeName(p string) string                           { return "" }
func Match(pattern, name string) (matched bool, err error) { return path.Match(pattern, name) }

func SplitList(p string) []string {
	if p == "" {
		return []string{}
	}
	return strings.Split(p, ":")
}

func Abs(p string) (string, error) {
	if IsAbs(p) {
		return Clean(p), nil
	}
	here, err := os.Getwd()
	return Join(here, p), err
}

func Rel(basepath, targpath string) (string, error) {
	base, target := Clean(basepath), Clean(targpath)
	if base == target {
		return ".", nil
	}
	if IsAbs(base) != IsAbs(target) {
		return "", errors.New("Rel: can't make " + targpath + " relative to " + basepath)
	}
	from, to := strings.Split(strings.Trim(base, "/"), "/"), strings.Split(strings.Trim(target, "/"), "/")
	if base == "." || base == "/" {
		from = nil
	}
	if target == "/" {
		to = nil
	}
	for len(from) > 0 && len(to) > 0 && from[0] == to[0] {
		from, to = from[1:], to[1:]
	}
	if len(from) > 0 && from[0] == ".." {
		return "", errors.New("Rel: can't make " + targpath + " relative to " + basepath)
	}
	for range from {
		to = append([]string{".."}, to...)
	}
	return strings.Join(to, "/"), nil
}

type WalkFunc func(path string, info fs.FileInfo, err error) error

func walk(p string, d fs.DirEntry, fn fs.WalkDirFunc) error {
	if err := fn(p, d, nil); err != nil || !d.IsDir() {
		if err == SkipDir && d.IsDir() {
			return nil
		}
		return err
	}
	all, err := os.ReadDir(p)
	if err != nil {
		if err = fn(p, d, err); err != nil {
			if err == SkipDir {
				return nil
			}
			return err
		}
	}
	for _, it := range all {
		if err := walk(Join(p, it.Name()), it, fn); err != nil {
			if err == SkipDir {
				break
			}
			return err
		}
	}
	return nil
}

func WalkDir(root string, fn fs.WalkDirFunc) error {
	info, err := os.Lstat(root)
	if err != nil {
		err = fn(root, nil, err)
	} else {
		err = walk(root, info.(fs.DirEntry), fn)
	}
	if err == SkipDir || err == SkipAll {
		return nil
	}
	return err
}

func Walk(root string, fn WalkFunc) error {
	return WalkDir(root, func(path string, d fs.DirEntry, err error) error {
		if d == nil {
			return fn(path, nil, err)
		}
		info, _ := d.Info()
		return fn(path, info, err)
	})
}

func Glob(pattern string) (matches []string, err error) {
	if _, err := Match(pattern, ""); err != nil {
		return nil, err
	}
	if !strings.ContainsAny(pattern, `*?[\`) {
		if _, err := os.Lstat(pattern); err != nil {
			return nil, nil
		}
		return []string{pattern}, nil
	}
	dir, file := Split(pattern)
	dirs := []string{Clean(dir)}
	if strings.ContainsAny(dir, `*?[\`) {
		if dirs, err = Glob(Clean(dir)); err != nil {
			return nil, err
		}
	}
	for _, d := range dirs {
		all, _ := os.ReadDir(d)
		for _, it := range all {
			if ok, _ := Match(file, it.Name()); ok {
				matches = append(matches, Join(d, it.Name()))
			}
		}
	}
	return matches, nil
}
