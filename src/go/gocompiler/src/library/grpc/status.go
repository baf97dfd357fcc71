// Package status: an error of gRPC's, taken apart.
package status

import (
	"context"
	"errors"
	"fmt"
	"strings"

	"google.golang.org/grpc/codes"
)

type Status struct {
	code    codes.Code
	message string
}

func New(c codes.Code, msg string) *Status               { return &Status{c, msg} }
func Newf(c codes.Code, format string, a ...any) *Status { return New(c, fmt.Sprintf(format, a...)) }
func Error(c codes.Code, msg string) error               { return New(c, msg).Err() }
func Errorf(c codes.Code, format string, a ...any) error { return Newf(c, format, a...).Err() }

func (s *Status) Code() codes.Code {
	if s == nil {
		return codes.OK
	}
	return s.code
}

func (s *Status) Message() string {
	if s == nil {
		return ""
	}
	return s.message
}

func (s *Status) String() string {
	return fmt.Sprintf("rpc error: code = %s desc = %s", s.Code(), s.Message())
}

func (s *Status) Err() error {
	if s.Code() == codes.OK {
		return nil
	}
	return &failure{s}
}

type failure struct{ s *Status }

func (e *failure) Error() string       { return e.s.String() }
func (e *failure) GRPCStatus() *Status { return e.s }
func (e *failure) Is(target error) bool {
	other, ok := target.(*failure)
	return ok && *other.s == *e.s
}

// read takes apart what the client's own errors say: the name of a code, and a text.
func read(text string) *Status {
	rest, ok := strings.CutPrefix(text, "rpc error: code = ")
	name, message, found := strings.Cut(rest, " desc = ")
	for c := codes.OK; ok && found && c <= codes.Unauthenticated; c++ {
		if c.String() == name {
			return New(c, message)
		}
	}
	return nil
}

func FromError(err error) (s *Status, ok bool) {
	if err == nil {
		return nil, true
	}
	var own interface{ GRPCStatus() *Status }
	if !errors.As(err, &own) {
		if s := read(err.Error()); s != nil {
			return s, true
		}
		return New(codes.Unknown, err.Error()), false
	}
	s = own.GRPCStatus()
	if s == nil {
		return New(codes.Unknown, err.Error()), false
	}
	if _, direct := err.(interface{ GRPCStatus() *Status }); !direct {
		s = New(s.code, err.Error())
	}
	return s, true
}

func Convert(err error) *Status { s, _ := FromError(err); return s }

func Code(err error) codes.Code { return Convert(err).Code() }

func FromContextError(err error) *Status {
	switch {
	case err == nil:
		return nil
	case errors.Is(err, context.DeadlineExceeded):
		return New(codes.DeadlineExceeded, err.Error())
	case errors.Is(err, context.Canceled):
		return New(codes.Canceled, err.Error())
	}
	return New(codes.Unknown, err.Error())
}
