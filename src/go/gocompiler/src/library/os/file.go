package os

import (
	"errors"
	"io"
	"io/fs"
	"syscall"
)

func file(does, path, data string, number int) (answer string, code int, why string)
func input() (line string, code int, why string)

const (
	O_RDONLY = 0
	O_WRONLY = 1
	O_RDWR   = 2
	O_APPEND = 0x400
	O_CREATE = 0x40
	O_EXCL   = 0x80
	O_SYNC   = 0x101000
	O_TRUNC  = 0x200

	PathSeparator     = '/'
	PathListSeparator = ':'
	DevNull           = "/dev/null"

	ModeDir  = fs.ModeDir
	ModePerm = fs.ModePerm
)

type (
	PathError = fs.PathError
	FileMode  = fs.FileMode
	FileInfo  = fs.FileInfo
	DirEntry  = fs.DirEntry
)

var (
	ErrInvalid          = fs.ErrInvalid
	ErrPermission       = fs.ErrPermission
	ErrExist            = fs.ErrExist
	ErrNotExist         = fs.ErrNotExist
	ErrClosed           = fs.ErrClosed
	ErrDeadlineExceeded = errors.New("i/o timeout")
	ErrProcessDone      = errors.New("os: process already finished")
)

func IsNotExist(err error) bool   { return errors.Is(err, ErrNotExist) }
func IsExist(err error) bool      { return errors.Is(err, ErrExist) }
func IsPermission(err error) bool { return errors.Is(err, ErrPermission) }

// do does one thing with the visit's files; op is what Go calls it.
func do(op, does, path, data string, number int) (string, error) {
	answer, code, _ := file(does, path, data, number)
	if code != 0 {
		return "", &PathError{op, path, syscall.Errno(code)}
	}
	return answer, nil
}

// File is read and written at a place of its own. What was read ahead is still to be given.
type File struct {
	name   string
	screen int
	flag   int
	at     int
	ahead  string
	ended  bool
	closed bool
}

var (
	Stdin  = &File{name: "/dev/stdin", screen: 3}
	Stdout = &File{name: "/dev/stdout", screen: 1}
	Stderr = &File{name: "/dev/stderr", screen: 2}
)

func Open(name string) (*File, error)   { return OpenFile(name, O_RDONLY, 0) }
func Create(name string) (*File, error) { return OpenFile(name, O_RDWR|O_CREATE|O_TRUNC, 0666) }

func OpenFile(name string, flag int, perm FileMode) (*File, error) {
	info, err := look("open", name)
	wrong := func(why syscall.Errno) (*File, error) { return nil, &PathError{"open", name, why} }
	switch {
	case err == nil && flag&(O_CREATE|O_EXCL) == O_CREATE|O_EXCL:
		return wrong(syscall.EEXIST)
	case err == nil && info.IsDir() && flag&(O_WRONLY|O_RDWR) != 0:
		return wrong(syscall.EISDIR)
	case err == nil && flag&O_TRUNC == 0 || err != nil && (flag&O_CREATE == 0 || !IsNotExist(err)):
	default:
		if err = WriteFile(name, nil, perm); err != nil {
			return nil, err
		}
	}
	if err != nil {
		return nil, err
	}
	return &File{name: name, flag: flag}, nil
}

func (f *File) Name() string { return f.name }
func (f *File) Fd() uintptr  { return uintptr(f.screen % 3) }
func (f *File) Sync() error  { return nil }

func (f *File) fails(op string, why error) error { return &PathError{op, f.name, why} }

func (f *File) Close() error {
	if f == nil {
		return ErrInvalid
	}
	if f.closed {
		return f.fails("close", ErrClosed)
	}
	f.closed = true
	return nil
}

func (f *File) Read(b []byte) (n int, err error) {
	switch {
	case f == nil:
		return 0, ErrInvalid
	case f.closed:
		return 0, f.fails("read", ErrClosed)
	case f.flag&O_WRONLY != 0 || f.screen == 1 || f.screen == 2:
		return 0, f.fails("read", errors.New("bad file descriptor"))
	case f.ahead == "" && f.screen == 3 && !f.ended:
		f.ahead, _, _ = input()
		f.ended = f.ahead == ""
	case f.ahead == "" && f.screen == 0:
		if f.ahead, err = do("read", "read", f.name, "", f.at); err != nil {
			return 0, err
		}
	}
	if f.ahead == "" && len(b) > 0 {
		return 0, io.EOF
	}
	n = copy(b, f.ahead)
	f.ahead = f.ahead[n:]
	f.at += n
	return n, nil
}

func (f *File) WriteString(s string) (n int, err error) {
	if f == nil {
		return 0, ErrInvalid
	}
	if f.closed {
		return 0, f.fails("write", ErrClosed)
	}
	if f.screen == 1 || f.screen == 2 {
		write(f.screen == 2, s)
		return len(s), nil
	}
	if f.flag&(O_WRONLY|O_RDWR) == 0 {
		return 0, f.fails("write", errors.New("bad file descriptor"))
	}
	at := f.at
	if f.flag&O_APPEND != 0 {
		at = -2
	}
	if _, err = do("write", "write", f.name, s, at); err != nil {
		return 0, err
	}
	f.at, f.ahead = f.at+len(s), ""
	return len(s), nil
}

func (f *File) Write(b []byte) (n int, err error) { return f.WriteString(string(b)) }

func (f *File) Seek(offset int64, whence int) (ret int64, err error) {
	from := 0
	if whence == io.SeekCurrent {
		from = f.at
	} else if whence == io.SeekEnd {
		info, err := f.Stat()
		if err != nil {
			return 0, err
		}
		from = int(info.Size())
	}
	if from+int(offset) < 0 {
		return 0, f.fails("seek", syscall.EINVAL)
	}
	f.at, f.ahead = from+int(offset), ""
	return int64(f.at), nil
}

// elsewhere does something as if the file stood there.
func (f *File) elsewhere(op string, off int64, does func() (int, error)) (n int, err error) {
	if off < 0 {
		return 0, f.fails(op, errors.New("negative offset"))
	}
	at, ahead := f.at, f.ahead
	f.at, f.ahead = int(off), ""
	n, err = does()
	f.at, f.ahead = at, ahead
	return
}

func (f *File) ReadAt(b []byte, off int64) (n int, err error) {
	n, err = f.elsewhere("readat", off, func() (int, error) { return io.ReadFull(f, b) })
	if err == io.ErrUnexpectedEOF {
		err = io.EOF
	}
	return
}

func (f *File) WriteAt(b []byte, off int64) (n int, err error) {
	if f.flag&O_APPEND != 0 {
		return 0, errors.New("os: invalid use of WriteAt on file opened with O_APPEND")
	}
	return f.elsewhere("writeat", off, func() (int, error) { return f.Write(b) })
}

func (f *File) Truncate(size int64) error { f.ahead = ""; return Truncate(f.name, size) }

func Truncate(name string, size int64) error {
	text, err := do("truncate", "read", name, "", 0)
	if err != nil {
		return err
	}
	text = text[:min(int(size), len(text))]
	_, err = do("truncate", "write", name, text+string(make([]byte, int(size)-len(text))), -1)
	return err
}

func (f *File) Stat() (FileInfo, error)           { return look("stat", f.name) }
func (f *File) ReadDir(n int) ([]DirEntry, error) { return ReadDir(f.name) }

func ReadFile(name string) ([]byte, error) {
	text, err := do("open", "read", name, "", 0)
	if e, ok := err.(*PathError); ok && e.Err == syscall.EISDIR {
		e.Op = "read"
	}
	if err != nil {
		return nil, err
	}
	return []byte(text), nil
}

func WriteFile(name string, data []byte, perm FileMode) error {
	_, missing := look("stat", name)
	_, err := do("open", "write", name, string(data), -1)
	if perm &^= 022; err == nil && missing != nil && perm != 0644 {
		return Chmod(name, perm)
	}
	return err
}
