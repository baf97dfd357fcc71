// Package slog.
package slog

import (
	"fmt"
	"strconv"
	"time"
)

type Kind int

const (
	KindAny Kind = iota
	KindBool
	KindDuration
	KindFloat64
	KindInt64
	KindString
	KindTime
	KindUint64
	KindGroup
	KindLogValuer
)

func (k Kind) String() string {
	return []string{"Any", "Bool", "Duration", "Float64", "Int64", "String", "Time", "Uint64",
		"Group", "LogValuer"}[k]
}

// Value is anything, with what it counts as.
type Value struct {
	kind Kind
	any  any
}

type LogValuer interface{ LogValue() Value }

func StringValue(value string) Value      { return Value{KindString, value} }
func IntValue(v int) Value                { return Value{KindInt64, int64(v)} }
func Int64Value(v int64) Value            { return Value{KindInt64, v} }
func Uint64Value(v uint64) Value          { return Value{KindUint64, v} }
func Float64Value(v float64) Value        { return Value{KindFloat64, v} }
func BoolValue(v bool) Value              { return Value{KindBool, v} }
func TimeValue(v time.Time) Value         { return Value{KindTime, v} }
func DurationValue(v time.Duration) Value { return Value{KindDuration, v} }

func GroupValue(as ...Attr) Value {
	var all []Attr
	for _, a := range as {
		if a.Value.kind != KindGroup || len(a.Value.Group()) > 0 {
			all = append(all, a)
		}
	}
	return Value{KindGroup, all}
}

func AnyValue(v any) Value {
	switch v := v.(type) {
	case string:
		return StringValue(v)
	case int:
		return IntValue(v)
	case int8:
		return IntValue(int(v))
	case int16:
		return IntValue(int(v))
	case int32:
		return IntValue(int(v))
	case int64:
		return Int64Value(v)
	case uint:
		return Uint64Value(uint64(v))
	case uint8:
		return Uint64Value(uint64(v))
	case uint16:
		return Uint64Value(uint64(v))
	case uint32:
		return Uint64Value(uint64(v))
	case uint64:
		return Uint64Value(v)
	case float32:
		return Float64Value(float64(v))
	case float64:
		return Float64Value(v)
	case bool:
		return BoolValue(v)
	case time.Duration:
		return DurationValue(v)
	case time.Time:
		return TimeValue(v)
	case []Attr:
		return GroupValue(v...)
	case Value:
		return v
	case LogValuer:
		return Value{KindLogValuer, v}
	}
	return Value{KindAny, v}
}

func (v Value) Kind() Kind              { return v.kind }
func (v Value) Any() any                { return v.any }
func (v Value) Int64() int64            { return v.any.(int64) }
func (v Value) Uint64() uint64          { return v.any.(uint64) }
func (v Value) Bool() bool              { return v.any.(bool) }
func (v Value) Float64() float64        { return v.any.(float64) }
func (v Value) Time() time.Time         { return v.any.(time.Time) }
func (v Value) Duration() time.Duration { return v.any.(time.Duration) }
func (v Value) Group() []Attr           { return v.any.([]Attr) }
func (v Value) LogValuer() LogValuer    { return v.any.(LogValuer) }

func (v Value) String() string {
	if v.kind == KindFloat64 {
		return strconv.FormatFloat(v.Float64(), 'g', -1, 64)
	}
	return fmt.Sprint(v.any)
}

func (v Value) Equal(w Value) bool {
	if v.kind != KindGroup || w.kind != KindGroup {
		return v.kind == w.kind && v.any == w.any
	}
	a, b := v.Group(), w.Group()
	for i := range a {
		if len(a) != len(b) || !a[i].Equal(b[i]) {
			return false
		}
	}
	return len(a) == len(b)
}

func (v Value) Resolve() Value {
	for i := 0; i < 100; i++ {
		if v.kind != KindLogValuer {
			return v
		}
		v = v.LogValuer().LogValue()
	}
	return AnyValue(fmt.Errorf("LogValue called too many times on Value of type %T", v.any))
}

type Attr struct {
	Key   string
	Value Value
}

func String(key, value string) Attr             { return Attr{key, StringValue(value)} }
func Int(key string, value int) Attr            { return Attr{key, IntValue(value)} }
func Int64(key string, value int64) Attr        { return Attr{key, Int64Value(value)} }
func Uint64(key string, v uint64) Attr          { return Attr{key, Uint64Value(v)} }
func Float64(key string, v float64) Attr        { return Attr{key, Float64Value(v)} }
func Bool(key string, v bool) Attr              { return Attr{key, BoolValue(v)} }
func Time(key string, v time.Time) Attr         { return Attr{key, TimeValue(v)} }
func Duration(key string, v time.Duration) Attr { return Attr{key, DurationValue(v)} }
func Any(key string, value any) Attr            { return Attr{key, AnyValue(value)} }
func Group(key string, args ...any) Attr        { return Attr{key, GroupValue(attrs(args)...)} }
func GroupAttrs(key string, attrs ...Attr) Attr { return Attr{key, GroupValue(attrs...)} }

func (a Attr) Equal(b Attr) bool { return a.Key == b.Key && a.Value.Equal(b.Value) }
func (a Attr) String() string    { return a.Key + "=" + a.Value.String() }
func (a Attr) isEmpty() bool     { return a.Key == "" && a.Value.kind == KindAny && a.Value.any == nil }

// attrs takes keys with their values, and attributes as they are.
func attrs(args []any) []Attr {
	var all []Attr
	for i := 0; i < len(args); i++ {
		switch x := args[i].(type) {
		case Attr:
			all = append(all, x)
		case string:
			if i+1 < len(args) {
				all = append(all, Any(x, args[i+1]))
				i++
				continue
			}
			all = append(all, String("!BADKEY", x))
		default:
			all = append(all, Any("!BADKEY", x))
		}
	}
	return all
}
