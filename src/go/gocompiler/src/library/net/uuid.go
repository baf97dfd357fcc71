// Package uuid, of the visit's own chance.
package uuid

import (
	"crypto/rand"
	"encoding/hex"
	"errors"
	"fmt"
	"strings"
)

type UUID [16]byte

var Nil UUID

func NewRandom() (UUID, error) {
	var u UUID
	rand.Read(u[:])
	u[6], u[8] = u[6]&0x0f|0x40, u[8]&0x3f|0x80
	return u, nil
}

func New() UUID         { u, _ := NewRandom(); return u }
func NewString() string { return New().String() }

func (u UUID) String() string {
	s := hex.EncodeToString(u[:])
	return s[:8] + "-" + s[8:12] + "-" + s[12:16] + "-" + s[16:20] + "-" + s[20:]
}

func (u UUID) MarshalText() ([]byte, error) { return []byte(u.String()), nil }

func (u *UUID) UnmarshalText(data []byte) error {
	read, err := Parse(string(data))
	if err == nil {
		*u = read
	}
	return err
}

func Parse(s string) (u UUID, err error) {
	s = strings.TrimPrefix(strings.ToLower(s), "urn:uuid:")
	if len(s) == 38 {
		s = s[1:37]
	}
	if len(s) != 36 && len(s) != 32 {
		return u, fmt.Errorf("invalid UUID length: %d", len(s))
	}
	if len(s) == 36 && (s[8] != '-' || s[13] != '-' || s[18] != '-' || s[23] != '-') {
		return u, errors.New("invalid UUID format")
	}
	b, err := hex.DecodeString(strings.ReplaceAll(s, "-", ""))
	if err != nil || len(b) != 16 {
		return u, errors.New("invalid UUID format")
	}
	copy(u[:], b)
	return u, nil
}

func MustParse(s string) UUID {
	u, err := Parse(s)
	if err != nil {
		panic(`uuid: Parse(` + s + `): ` + err.Error())
	}
	return u
}
