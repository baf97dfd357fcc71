// A protocol of frames with checksums, a Bloom filter, signatures.
package main

import (
	"bytes"
	"crypto/hmac"
	"crypto/md5"
	"crypto/sha1"
	"crypto/sha256"
	"encoding/base64"
	"encoding/binary"
	"encoding/hex"
	"errors"
	"fmt"
	"hash/crc32"
	"hash/fnv"
	"io"
	"math/bits"
	"strings"
)

const magic uint16 = 0xCAFE

type Header struct {
	Magic   uint16
	Version uint8
	Flags   uint8
	Length  uint32
}

var ErrChecksum = errors.New("checksum mismatch")

func WriteFrame(w io.Writer, payload []byte) error {
	h := Header{magic, 1, 0, uint32(len(payload))}
	if err := binary.Write(w, binary.BigEndian, h); err != nil {
		return err
	}
	if _, err := w.Write(payload); err != nil {
		return err
	}
	return binary.Write(w, binary.BigEndian, crc32.ChecksumIEEE(payload))
}

func ReadFrame(r io.Reader) ([]byte, error) {
	var h Header
	if err := binary.Read(r, binary.BigEndian, &h); err != nil {
		return nil, err
	}
	if h.Magic != magic {
		return nil, fmt.Errorf("bad magic %#04x", h.Magic)
	}
	payload := make([]byte, h.Length)
	if _, err := io.ReadFull(r, payload); err != nil {
		return nil, err
	}
	var sum uint32
	if err := binary.Read(r, binary.BigEndian, &sum); err != nil {
		return nil, err
	}
	if sum != crc32.ChecksumIEEE(payload) {
		return payload, ErrChecksum
	}
	return payload, nil
}

type Bloom struct {
	bits []uint64
	k    int
}

func (b *Bloom) each(s string, f func(word int, mask uint64)) {
	h := fnv.New64a()
	io.WriteString(h, s)
	sum := h.Sum64()
	h1, h2 := uint32(sum), uint32(sum>>32)
	for i := 0; i < b.k; i++ {
		n := int(h1+uint32(i)*h2) % (len(b.bits) * 64)
		if n < 0 {
			n = -n
		}
		f(n/64, 1<<(n%64))
	}
}
func (b *Bloom) Add(s string) { b.each(s, func(w int, m uint64) { b.bits[w] |= m }) }
func (b *Bloom) Has(s string) bool {
	all := true
	b.each(s, func(w int, m uint64) { all = all && b.bits[w]&m != 0 })
	return all
}

func main() {
	var buf bytes.Buffer
	for _, s := range []string{"hello", "", "world!"} {
		if err := WriteFrame(&buf, []byte(s)); err != nil {
			fmt.Println(err)
		}
	}
	fmt.Print(hex.Dump(buf.Bytes()))
	raw := bytes.Clone(buf.Bytes())
	for {
		p, err := ReadFrame(&buf)
		if errors.Is(err, io.EOF) {
			break
		}
		fmt.Printf("%q %v\n", p, err)
	}
	raw[9] ^= 1
	_, err := ReadFrame(bytes.NewReader(raw))
	fmt.Println(err)
	_, err = ReadFrame(bytes.NewReader(raw[1:]))
	fmt.Println(err)
	_, err = ReadFrame(bytes.NewReader(raw[:5]))
	fmt.Println(err)
	text := []byte("The quick brown fox")
	fmt.Printf("%x\n%x\n%x\n", md5.Sum(text), sha1.Sum(text), sha256.Sum256(text))
	mac := hmac.New(sha256.New, []byte("key"))
	mac.Write(text)
	sig := base64.URLEncoding.EncodeToString(mac.Sum(nil))
	fmt.Println(sig, len(sig), hmac.Equal(mac.Sum(nil), []byte("x")))
	enc := base64.StdEncoding.EncodeToString([]byte("any carnal pleas"))
	dec, err := base64.StdEncoding.DecodeString(enc)
	fmt.Println(enc, string(dec), err, base64.RawStdEncoding.EncodeToString([]byte("a")))
	_, err = base64.StdEncoding.DecodeString("a$b=")
	fmt.Println(err)
	_, err = hex.DecodeString("zz")
	fmt.Println(err)
	b := Bloom{bits: make([]uint64, 16), k: 4}
	for _, w := range strings.Fields("etcd raft lease watch") {
		b.Add(w)
	}
	n := 0
	for _, w := range b.bits {
		n += bits.OnesCount64(w)
	}
	fmt.Println(b.Has("raft"), b.Has("paxos"), n, bits.LeadingZeros32(1), bits.TrailingZeros(8), bits.Reverse8(1), bits.RotateLeft8(0x81, 1), bits.Len(255))
	le := make([]byte, 8)
	binary.LittleEndian.PutUint32(le, 0xDEADBEEF)
	fmt.Println(le, binary.LittleEndian.Uint64(le), binary.BigEndian.Uint16(le))
	vb := binary.AppendUvarint(nil, 300)
	v, size := binary.Uvarint(vb)
	fmt.Println(vb, v, size, binary.Size(Header{}))
}
