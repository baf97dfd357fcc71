// Package binary: numbers as bytes.
package binary

import (
	"errors"
	"io"
	"math"
	"reflect"
)

const (
	MaxVarintLen16 = 3
	MaxVarintLen32 = 5
	MaxVarintLen64 = 10
)

type ByteOrder interface {
	Uint16([]byte) uint16
	Uint32([]byte) uint32
	Uint64([]byte) uint64
	PutUint16([]byte, uint16)
	PutUint32([]byte, uint32)
	PutUint64([]byte, uint64)
	String() string
}

// order says whether the highest byte comes first.
type order struct{ big bool }

var (
	BigEndian    = order{true}
	LittleEndian = order{false}
	NativeEndian = LittleEndian
)

func (o order) String() string {
	if o.big {
		return "BigEndian"
	}
	return "LittleEndian"
}

func (o order) get(b []byte, size int) (n uint64) {
	_ = b[size-1]
	for i := 0; i < size; i++ {
		if o.big {
			n = n<<8 | uint64(b[i])
		} else {
			n |= uint64(b[i]) << uint(i*8)
		}
	}
	return
}

func (o order) put(b []byte, n uint64, size int) {
	_ = b[size-1]
	for i := 0; i < size; i++ {
		if o.big {
			b[size-1-i] = byte(n >> uint(i*8))
		} else {
			b[i] = byte(n >> uint(i*8))
		}
	}
}

func (o order) appended(b []byte, n uint64, size int) []byte {
	b = append(b, make([]byte, size)...)
	o.put(b[len(b)-size:], n, size)
	return b
}

func (o order) Uint16(b []byte) uint16                 { return uint16(o.get(b, 2)) }
func (o order) Uint32(b []byte) uint32                 { return uint32(o.get(b, 4)) }
func (o order) Uint64(b []byte) uint64                 { return o.get(b, 8) }
func (o order) PutUint16(b []byte, v uint16)           { o.put(b, uint64(v), 2) }
func (o order) PutUint32(b []byte, v uint32)           { o.put(b, uint64(v), 4) }
func (o order) PutUint64(b []byte, v uint64)           { o.put(b, v, 8) }
func (o order) AppendUint16(b []byte, v uint16) []byte { return o.appended(b, uint64(v), 2) }
func (o order) AppendUint32(b []byte, v uint32) []byte { return o.appended(b, uint64(v), 4) }
func (o order) AppendUint64(b []byte, v uint64) []byte { return o.appended(b, v, 8) }

func AppendUvarint(buf []byte, x uint64) []byte {
	for x >= 0x80 {
		buf = append(buf, byte(x)|0x80)
		x >>= 7
	}
	return append(buf, byte(x))
}

func AppendVarint(buf []byte, x int64) []byte { return AppendUvarint(buf, uint64(x<<1^x>>63)) }
func PutUvarint(buf []byte, x uint64) int     { return copy(buf, AppendUvarint(nil, x)) }
func PutVarint(buf []byte, x int64) int       { return copy(buf, AppendVarint(nil, x)) }

func Uvarint(buf []byte) (x uint64, n int) {
	for i, b := range buf {
		if i == MaxVarintLen64 || i == MaxVarintLen64-1 && b > 1 {
			return 0, -(i + 1)
		}
		x |= uint64(b&0x7f) << uint(i*7)
		if b < 0x80 {
			return x, i + 1
		}
	}
	return 0, 0
}

func Varint(buf []byte) (int64, int) {
	x, n := Uvarint(buf)
	return int64(x>>1) ^ -int64(x&1), n
}

func ReadUvarint(r io.ByteReader) (x uint64, err error) {
	for i := uint(0); i < MaxVarintLen64; i++ {
		b, err := r.ReadByte()
		if err != nil {
			if i > 0 && err == io.EOF {
				err = io.ErrUnexpectedEOF
			}
			return x, err
		}
		if i == MaxVarintLen64-1 && b > 1 {
			break
		}
		x |= uint64(b&0x7f) << (i * 7)
		if b < 0x80 {
			return x, nil
		}
	}
	return x, errors.New("binary: varint overflows a 64-bit integer")
}

func ReadVarint(r io.ByteReader) (int64, error) {
	x, err := ReadUvarint(r)
	return int64(x>>1) ^ -int64(x&1), err
}

// each goes through the numbers of a value, with the bytes that each takes; false if one takes no
// fixed number of them.
func each(v reflect.Value, visit func(v reflect.Value, size int)) bool {
	size := 0
	switch v.Kind() {
	case reflect.Bool, reflect.Int8, reflect.Uint8:
		size = 1
	case reflect.Int16, reflect.Uint16:
		size = 2
	case reflect.Int32, reflect.Uint32, reflect.Float32:
		size = 4
	case reflect.Int64, reflect.Uint64, reflect.Float64:
		size = 8
	case reflect.Array, reflect.Slice:
		for i := 0; i < v.Len(); i++ {
			if !each(v.Index(i), visit) {
				return false
			}
		}
		return true
	case reflect.Struct:
		for i := 0; i < v.NumField(); i++ {
			if v.Field(i).Kind() == reflect.Slice || !each(v.Field(i), visit) {
				return false
			}
		}
		return true
	default:
		return false
	}
	visit(v, size)
	return true
}

func Size(v any) (size int) {
	if !each(reflect.Indirect(reflect.ValueOf(v)), func(_ reflect.Value, n int) { size += n }) {
		return -1
	}
	return
}

func Append(buf []byte, order ByteOrder, data any) ([]byte, error) {
	out := buf
	ok := each(reflect.Indirect(reflect.ValueOf(data)), func(v reflect.Value, size int) {
		n := uint64(0)
		switch {
		case v.CanInt():
			n = uint64(v.Int())
		case v.CanUint():
			n = v.Uint()
		case size == 1 && v.Bool():
			n = 1
		case size == 4:
			n = uint64(math.Float32bits(float32(v.Float())))
		case size == 8:
			n = math.Float64bits(v.Float())
		}
		b := make([]byte, size)
		switch size {
		case 1:
			b[0] = byte(n)
		case 2:
			order.PutUint16(b, uint16(n))
		case 4:
			order.PutUint32(b, uint32(n))
		default:
			order.PutUint64(b, n)
		}
		out = append(out, b...)
	})
	if !ok {
		return nil, errors.New("binary.Write: some values are not fixed-sized in type " + reflect.TypeOf(data).String())
	}
	return out, nil
}

func Write(w io.Writer, order ByteOrder, data any) error {
	b, err := Append(nil, order, data)
	if err == nil {
		_, err = w.Write(b)
	}
	return err
}

func Read(r io.Reader, order ByteOrder, data any) error {
	size, v := Size(data), reflect.ValueOf(data)
	if v.Kind() != reflect.Slice {
		v = v.Elem()
	}
	if size < 0 || !v.IsValid() {
		return errors.New("binary.Read: invalid type " + reflect.TypeOf(data).String())
	}
	b := make([]byte, size)
	if _, err := io.ReadFull(r, b); err != nil {
		return err
	}
	each(v, func(v reflect.Value, size int) {
		n := uint64(b[0])
		switch size {
		case 2:
			n = uint64(order.Uint16(b))
		case 4:
			n = uint64(order.Uint32(b))
		case 8:
			n = order.Uint64(b)
		}
		b = b[size:]
		switch {
		case v.CanInt():
			v.SetInt(int64(n) << uint(64-size*8) >> uint(64-size*8))
		case v.CanUint():
			v.SetUint(n)
		case size == 1:
			v.SetBool(n != 0)
		case size == 4:
			v.SetFloat(float64(math.Float32frombits(uint32(n))))
		default:
			v.SetFloat(math.Float64frombits(n))
		}
	})
	return nil
}
