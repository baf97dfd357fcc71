// Package atomic: only one goroutine runs at a time here.
package atomic

func AddInt32(addr *int32, delta int32) int32     { *addr += delta; return *addr }
func AddInt64(addr *int64, delta int64) int64     { *addr += delta; return *addr }
func AddUint32(addr *uint32, delta uint32) uint32 { *addr += delta; return *addr }
func AddUint64(addr *uint64, delta uint64) uint64 { *addr += delta; return *addr }
func LoadInt32(addr *int32) int32                 { return *addr }
func LoadInt64(addr *int64) int64                 { return *addr }
func LoadUint32(addr *uint32) uint32              { return *addr }
func LoadUint64(addr *uint64) uint64              { return *addr }
func StoreInt32(addr *int32, val int32)           { *addr = val }
func StoreInt64(addr *int64, val int64)           { *addr = val }
func StoreUint32(addr *uint32, val uint32)        { *addr = val }
func StoreUint64(addr *uint64, val uint64)        { *addr = val }
func SwapInt32(addr *int32, new int32) int32      { old := *addr; *addr = new; return old }
func SwapInt64(addr *int64, new int64) int64      { old := *addr; *addr = new; return old }
func SwapUint32(addr *uint32, new uint32) uint32  { old := *addr; *addr = new; return old }
func SwapUint64(addr *uint64, new uint64) uint64  { old := *addr; *addr = new; return old }

func swaps[T comparable](addr *T, old, new T) bool {
	if *addr != old {
		return false
	}
	*addr = new
	return true
}

func CompareAndSwapInt32(addr *int32, old, new int32) bool    { return swaps(addr, old, new) }
func CompareAndSwapInt64(addr *int64, old, new int64) bool    { return swaps(addr, old, new) }
func CompareAndSwapUint32(addr *uint32, old, new uint32) bool { return swaps(addr, old, new) }
func CompareAndSwapUint64(addr *uint64, old, new uint64) bool { return swaps(addr, old, new) }

type Int32 struct{ v int32 }

func (x *Int32) Load() int32                        { return x.v }
func (x *Int32) Store(val int32)                    { x.v = val }
func (x *Int32) Add(delta int32) int32              { x.v += delta; return x.v }
func (x *Int32) Swap(new int32) int32               { old := x.v; x.v = new; return old }
func (x *Int32) And(mask int32) int32               { old := x.v; x.v &= mask; return old }
func (x *Int32) Or(mask int32) int32                { old := x.v; x.v |= mask; return old }
func (x *Int32) CompareAndSwap(old, new int32) bool { return swaps(&x.v, old, new) }

type Int64 struct{ v int64 }

func (x *Int64) Load() int64                        { return x.v }
func (x *Int64) Store(val int64)                    { x.v = val }
func (x *Int64) Add(delta int64) int64              { x.v += delta; return x.v }
func (x *Int64) Swap(new int64) int64               { old := x.v; x.v = new; return old }
func (x *Int64) And(mask int64) int64               { old := x.v; x.v &= mask; return old }
func (x *Int64) Or(mask int64) int64                { old := x.v; x.v |= mask; return old }
func (x *Int64) CompareAndSwap(old, new int64) bool { return swaps(&x.v, old, new) }

type Uint32 struct{ v uint32 }

func (x *Uint32) Load() uint32                        { return x.v }
func (x *Uint32) Store(val uint32)                    { x.v = val }
func (x *Uint32) Add(delta uint32) uint32             { x.v += delta; return x.v }
func (x *Uint32) Swap(new uint32) uint32              { old := x.v; x.v = new; return old }
func (x *Uint32) And(mask uint32) uint32              { old := x.v; x.v &= mask; return old }
func (x *Uint32) Or(mask uint32) uint32               { old := x.v; x.v |= mask; return old }
func (x *Uint32) CompareAndSwap(old, new uint32) bool { return swaps(&x.v, old, new) }

type Uint64 struct{ v uint64 }

func (x *Uint64) Load() uint64                        { return x.v }
func (x *Uint64) Store(val uint64)                    { x.v = val }
func (x *Uint64) Add(delta uint64) uint64             { x.v += delta; return x.v }
func (x *Uint64) Swap(new uint64) uint64              { old := x.v; x.v = new; return old }
func (x *Uint64) And(mask uint64) uint64              { old := x.v; x.v &= mask; return old }
func (x *Uint64) Or(mask uint64) uint64               { old := x.v; x.v |= mask; return old }
func (x *Uint64) CompareAndSwap(old, new uint64) bool { return swaps(&x.v, old, new) }

type Bool struct{ v bool }

func (x *Bool) Load() bool                        { return x.v }
func (x *Bool) Store(val bool)                    { x.v = val }
func (x *Bool) Swap(new bool) bool                { old := x.v; x.v = new; return old }
func (x *Bool) CompareAndSwap(old, new bool) bool { return swaps(&x.v, old, new) }

type Pointer[T any] struct{ p *T }

func (x *Pointer[T]) Load() *T                        { return x.p }
func (x *Pointer[T]) Store(val *T)                    { x.p = val }
func (x *Pointer[T]) Swap(new *T) *T                  { old := x.p; x.p = new; return old }
func (x *Pointer[T]) CompareAndSwap(old, new *T) bool { return swaps(&x.p, old, new) }

type Value struct{ v any }

func (x *Value) Load() any { return x.v }
func (x *Value) Store(val any) {
	if val == nil {
		panic("sync/atomic: store of nil value into Value")
	}
	x.v = val
}
func (x *Value) Swap(new any) any { old := x.v; x.Store(new); return old }
func (x *Value) CompareAndSwap(old, new any) bool {
	if x.v != old {
		return false
	}
	x.Store(new)
	return true
}
