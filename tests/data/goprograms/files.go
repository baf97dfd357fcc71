package main

import (
	"bufio"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"log"
	"os"
	"path/filepath"
	"strings"
)

func main() {
	dir, err := os.MkdirTemp("", "visit*")
	if err != nil {
		log.Fatal(err)
	}
	defer os.RemoveAll(dir)
	plain := func(x any) string { return strings.ReplaceAll(fmt.Sprint(x), dir, "DIR") }
	name := filepath.Join(dir, "a.txt")
	fmt.Println(os.WriteFile(name, []byte("one\ntwo\n"), 0o644))
	data, err := os.ReadFile(name)
	fmt.Printf("%q %v\n", data, err)
	_, err = os.ReadFile(name + ".none")
	fmt.Println(plain(err), errors.Is(err, os.ErrNotExist), os.IsNotExist(err), errors.Is(err, fs.ErrNotExist))
	var pe *fs.PathError
	fmt.Println(errors.As(err, &pe), pe.Op, plain(pe.Path), pe.Err)
	_, err = os.ReadFile(dir)
	fmt.Println(plain(err))
	f, err := os.OpenFile(name, os.O_APPEND|os.O_WRONLY|os.O_CREATE, 0o644)
	fmt.Println(err)
	fmt.Fprintf(f, "three %d\n", 3)
	f.WriteString("four")
	fmt.Println(f.Close(), plain(f.Close()))
	_, err = f.Write([]byte("x"))
	fmt.Println(plain(err))
	f, _ = os.Open(name)
	scanner := bufio.NewScanner(f)
	for n := 1; scanner.Scan(); n++ {
		fmt.Println(n, scanner.Text())
	}
	fmt.Println(scanner.Err())
	f.Seek(4, io.SeekStart)
	rest, err := io.ReadAll(f)
	fmt.Printf("%q %v\n", rest, err)
	_, err = f.WriteString("no")
	fmt.Println(plain(err))
	f.Close()
	info, err := os.Stat(name)
	fmt.Println(info.Name(), info.Size(), info.Mode(), info.IsDir(), err)
	_, err = os.Stat(dir + "/none")
	fmt.Println(plain(err))
	fmt.Println(os.Mkdir(dir+"/sub", 0o755), plain(os.Mkdir(dir+"/sub", 0o755)), os.MkdirAll(dir+"/x/y/z", 0o755), plain(os.Mkdir(dir+"/p/q", 0o755)))
	f, err = os.Create(dir + "/sub/b.json")
	fmt.Println(err)
	fmt.Fprint(f, "{}")
	f.Close()
	fmt.Println(os.Rename(name, dir+"/c.txt"), plain(os.Rename(name, dir+"/d.txt")))
	all, err := os.ReadDir(dir)
	for _, it := range all {
		fmt.Println(it.Name(), it.IsDir(), it)
	}
	fmt.Println(plain(os.Remove(dir+"/x")), plain(os.Remove(dir+"/none")), os.Remove(dir+"/c.txt"))
	err = filepath.WalkDir(dir, func(path string, d fs.DirEntry, err error) error {
		fmt.Println(plain(path), d.IsDir(), err)
		if d.Name() == "x" {
			return filepath.SkipDir
		}
		return nil
	})
	fmt.Println(err)
	found, err := filepath.Glob(dir + "/s*/*.json")
	fmt.Println(plain(found), err)
	_, err = os.OpenFile(dir+"/sub/b.json", os.O_CREATE|os.O_EXCL|os.O_RDWR, 0o600)
	fmt.Println(plain(err), errors.Is(err, os.ErrExist))
	w := bufio.NewWriter(os.Stdout)
	fmt.Fprintln(w, "buffered")
	w.Flush()
	os.Setenv("GREETING", "hi")
	fmt.Println(os.Getenv("GREETING"), os.ExpandEnv("$GREETING ${GREETING}! $NONE."), os.Getenv("NOBODY") == "")
	_, ok := os.LookupEnv("NOBODY")
	fmt.Println(ok, len(os.Args))
	log.SetFlags(log.Lshortfile)
	log.Println("here")
	log.SetFlags(log.Lshortfile | log.Lmsgprefix)
	log.SetPrefix("app: ")
	log.Print("there")
}
