// Package crc32.
package crc32

const (
	Size       = 4
	IEEE       = 0xedb88320
	Castagnoli = 0x82f63b78
	Koopman    = 0xeb31d82e
)

type Table [256]uint32

func MakeTable(poly uint32) *Table {
	t := &Table{}
	for i := range t {
		n := uint32(i)
		for bit := 0; bit < 8; bit++ {
			if n&1 == 1 {
				n = n>>1 ^ poly
			} else {
				n >>= 1
			}
		}
		t[i] = n
	}
	return t
}

var IEEETable = MakeTable(IEEE)

func Update(crc uint32, tab *Table, p []byte) uint32 {
	crc = ^crc
	for _, b := range p {
		crc = tab[byte(crc)^b] ^ crc>>8
	}
	return ^crc
}

func Checksum(data []byte, tab *Table) uint32 { return Update(0, tab, data) }
func ChecksumIEEE(data []byte) uint32         { return Update(0, IEEETable, data) }
