package os

import (
	"io/fs"
	"strconv"
	"time"
)

// info is what is told of a file or folder.
type info struct {
	name    string
	size    int
	mode    FileMode
	changed int
}

func (i *info) Name() string               { return i.name }
func (i *info) Size() int64                { return int64(i.size) }
func (i *info) Mode() FileMode             { return i.mode }
func (i *info) Type() FileMode             { return i.mode.Type() }
func (i *info) ModTime() time.Time         { return time.UnixMicro(int64(i.changed)) }
func (i *info) IsDir() bool                { return i.mode.IsDir() }
func (i *info) Sys() any                   { return nil }
func (i *info) Info() (fs.FileInfo, error) { return i, nil }
func (i *info) String() string             { return fs.FormatDirEntry(i) }

func look(op, name string) (*info, error) {
	text, err := do(op, "look", name, "", 0)
	if err != nil {
		return nil, err
	}
	i := &info{name: name}
	for end := len(name) - 1; end >= 0; end-- {
		if name[end] == '/' && end < len(name)-1 {
			i.name = name[end+1:]
			break
		}
	}
	if text[1] == 'o' {
		i.mode = fs.ModeDir
	}
	var numbers []int
	for from, at := 0, 0; at <= len(text); at++ {
		if at == len(text) || text[at] == ' ' {
			n, _ := strconv.Atoi(text[from:at])
			numbers = append(numbers, n)
			from = at + 1
		}
	}
	i.size, i.changed = numbers[1], numbers[3]
	i.mode |= FileMode(numbers[2])
	return i, nil
}

func Stat(name string) (FileInfo, error) {
	i, err := look("stat", name)
	if err != nil {
		return nil, err
	}
	return i, nil
}

func Lstat(name string) (FileInfo, error) { return Stat(name) }

func ReadDir(name string) ([]DirEntry, error) {
	text, err := do("open", "list", name, "", 0)
	if err != nil {
		return nil, err
	}
	var all []DirEntry
	for from, at := 1, 1; at <= len(text); at++ {
		if at == len(text) || text[at] == '/' {
			i, err := look("stat", name+"/"+text[from:at])
			if err != nil {
				return all, err
			}
			all = append(all, i)
			from = at + 1
		}
	}
	return all, nil
}

func act(op, does, name string) error { _, err := do(op, does, name, "", 0); return err }

func Mkdir(name string, perm FileMode) error    { return act("mkdir", "folder", name) }
func MkdirAll(path string, perm FileMode) error { return act("mkdir", "folders", path) }
func Remove(name string) error                  { return act("remove", "remove", name) }
func RemoveAll(path string) error               { return act("unlinkat", "clear", path) }

func Chmod(name string, mode FileMode) error {
	_, err := do("chmod", "rights", name, "", int(mode.Perm()))
	return err
}

type LinkError struct {
	Op, Old, New string
	Err          error
}

func (e *LinkError) Error() string { return e.Op + " " + e.Old + " " + e.New + ": " + e.Err.Error() }
func (e *LinkError) Unwrap() error { return e.Err }

// Is knows the same errors as a path's.
func (e *LinkError) Is(target error) bool { return (&PathError{Err: e.Err}).Is(target) }

func Rename(oldpath, newpath string) error {
	_, err := do("rename", "rename", oldpath, newpath, 0)
	if e, ok := err.(*PathError); ok {
		return &LinkError{"rename", oldpath, newpath, e.Err}
	}
	return err
}

func Getwd() (dir string, err error) { return do("getwd", "where", ".", "", 0) }

// unused names something that isn't there yet.
func unused(dir, pattern string) string {
	if dir == "" {
		dir = TempDir()
	}
	before, after := pattern, ""
	for i := len(pattern) - 1; i >= 0; i-- {
		if pattern[i] == '*' {
			before, after = pattern[:i], pattern[i+1:]
			break
		}
	}
	for n := 1; ; n++ {
		name := dir + "/" + before + strconv.Itoa(n) + after
		if _, err := Stat(name); err != nil {
			return name
		}
	}
}

func CreateTemp(dir, pattern string) (*File, error) {
	return OpenFile(unused(dir, pattern), O_RDWR|O_CREATE|O_EXCL, 0600)
}

func MkdirTemp(dir, pattern string) (string, error) {
	name := unused(dir, pattern)
	return name, Mkdir(name, 0700)
}
