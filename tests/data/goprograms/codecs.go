package main

import (
	"crypto/hmac"
	"crypto/sha1"
	"crypto/sha256"
	"encoding/binary"
	"encoding/csv"
	"errors"
	"fmt"
	"os"
	"strings"
)

func main() {
	b := make([]byte, 8)
	binary.BigEndian.PutUint64(b, 0x0102030405060708)
	fmt.Println(b, binary.LittleEndian.Uint32(b), binary.BigEndian.Uint16(b[2:]), binary.BigEndian.AppendUint32(nil, 7))
	v := binary.AppendVarint(nil, -300)
	n, size := binary.Varint(v)
	fmt.Println(v, n, size, binary.BigEndian)
	for _, text := range []string{"a,b\n1,\"x, \"\"y\"\"\"\n\n3,4\n", "a,b\n1\n", "a\"b,c\n", "\"open\n", "\"a\"b\n", "a,\"two\nlines\",c\n"} {
		all, err := csv.NewReader(strings.NewReader(text)).ReadAll()
		fmt.Printf("%q %v %v\n", all, err, errors.Is(err, csv.ErrFieldCount))
	}
	w := csv.NewWriter(os.Stdout)
	w.Write([]string{"plain", "with, comma", `a "quote"`, " blank", ""})
	w.Flush()
	fmt.Printf("%x\n", sha1.Sum([]byte("abc")))
	m := hmac.New(sha256.New, []byte("key"))
	m.Write([]byte("The quick brown fox jumps over the lazy dog"))
	fmt.Printf("%x %v\n", m.Sum(nil), hmac.Equal(m.Sum(nil), m.Sum(nil)))
}
