// Package fs: what is told of files.
package fs

import (
	"errors"
	"syscall"
	"time"
)

var (
	ErrInvalid    = errors.New("invalid argument")
	ErrPermission = errors.New("permission denied")
	ErrExist      = errors.New("file already exists")
	ErrNotExist   = errors.New("file does not exist")
	ErrClosed     = errors.New("file already closed")
	SkipDir       = errors.New("skip this directory")
	SkipAll       = errors.New("skip everything and stop the walk")
)

type PathError struct {
	Op   string
	Path string
	Err  error
}

func (e *PathError) Error() string { return e.Op + " " + e.Path + ": " + e.Err.Error() }
func (e *PathError) Unwrap() error { return e.Err }

// Is tells which of the errors above a number stands for.
func (e *PathError) Is(target error) bool {
	switch e.Err {
	case syscall.ENOENT:
		return target == ErrNotExist
	case syscall.EEXIST, syscall.ENOTEMPTY:
		return target == ErrExist
	case syscall.EACCES:
		return target == ErrPermission
	}
	return false
}

type FileMode uint32

const (
	ModeDir  FileMode = 1 << 31
	ModePerm FileMode = 0777
)

func (m FileMode) IsDir() bool     { return m&ModeDir != 0 }
func (m FileMode) IsRegular() bool { return m&ModeDir == 0 }
func (m FileMode) Perm() FileMode  { return m & ModePerm }
func (m FileMode) Type() FileMode  { return m & ModeDir }

func (m FileMode) String() string {
	text := "-"
	if m.IsDir() {
		text = "d"
	}
	for bit := 8; bit >= 0; bit-- {
		if m>>uint(bit)&1 == 1 {
			text += "xwr"[bit%3 : bit%3+1]
		} else {
			text += "-"
		}
	}
	return text
}

type FileInfo interface {
	Name() string
	Size() int64
	Mode() FileMode
	ModTime() time.Time
	IsDir() bool
	Sys() any
}

type DirEntry interface {
	Name() string
	IsDir() bool
	Type() FileMode
	Info() (FileInfo, error)
}

type WalkDirFunc func(path string, d DirEntry, err error) error

func FormatDirEntry(dir DirEntry) string {
	name := dir.Type().String()[:1] + " " + dir.Name()
	if dir.IsDir() {
		name += "/"
	}
	return name
}
