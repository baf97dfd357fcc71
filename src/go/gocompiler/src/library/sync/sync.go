// Package sync. Who waits is parked at the address of what it waits for.
package sync

func park(key any, nanoseconds int64) bool
func unpark(key any, all bool) int
func fatal(why string)

type Locker interface {
	Lock()
	Unlock()
}

func (rw *RWMutex) RLocker() Locker { return &reader{rw} }

type reader struct{ rw *RWMutex }

func (r *reader) Lock()   { r.rw.RLock() }
func (r *reader) Unlock() { r.rw.RUnlock() }

type WaitGroup struct{ n int64 }

func (wg *WaitGroup) Add(delta int) {
	wg.n += int64(delta)
	if wg.n < 0 {
		panic("sync: negative WaitGroup counter")
	}
	if wg.n == 0 {
		unpark(wg, true)
	}
}

func (wg *WaitGroup) Done() { wg.Add(-1) }

func (wg *WaitGroup) Wait() {
	for wg.n > 0 {
		park(wg, -1)
	}
}

func (wg *WaitGroup) Go(f func()) {
	wg.Add(1)
	go func() {
		defer wg.Done()
		f()
	}()
}

type Once struct {
	done bool
	m    Mutex
}

func (o *Once) Do(f func()) {
	if o.done {
		return
	}
	o.m.Lock()
	defer o.m.Unlock()
	if !o.done {
		defer func() { o.done = true }()
		f()
	}
}

type Cond struct {
	L     Locker
	place int32
}

func NewCond(l Locker) *Cond { return &Cond{L: l} }

func (c *Cond) Wait() {
	c.L.Unlock()
	park(c, -1)
	c.L.Lock()
}

func (c *Cond) Signal()    { unpark(c, false) }
func (c *Cond) Broadcast() { unpark(c, true) }

type Map struct{ m map[any]any }

func (m *Map) Load(key any) (value any, ok bool) { value, ok = m.m[key]; return }

func (m *Map) Store(key, value any) {
	if m.m == nil {
		m.m = map[any]any{}
	}
	m.m[key] = value
}

func (m *Map) LoadOrStore(key, value any) (actual any, loaded bool) {
	if actual, loaded = m.Load(key); loaded {
		return
	}
	m.Store(key, value)
	return value, false
}

func (m *Map) LoadAndDelete(key any) (value any, loaded bool) {
	value, loaded = m.Load(key)
	delete(m.m, key)
	return
}

func (m *Map) Swap(key, value any) (previous any, loaded bool) {
	previous, loaded = m.Load(key)
	m.Store(key, value)
	return
}

func (m *Map) CompareAndSwap(key, old, new any) bool {
	value, ok := m.Load(key)
	if ok = ok && value == old; ok {
		m.Store(key, new)
	}
	return ok
}

func (m *Map) CompareAndDelete(key, old any) bool {
	value, ok := m.Load(key)
	if ok = ok && value == old; ok {
		m.Delete(key)
	}
	return ok
}

func (m *Map) Clear()         { clear(m.m) }
func (m *Map) Delete(key any) { delete(m.m, key) }

func (m *Map) Range(f func(key, value any) bool) {
	for k, v := range m.m {
		if !f(k, v) {
			return
		}
	}
}

type Pool struct {
	New  func() any
	free []any
}

func (p *Pool) Get() any {
	if n := len(p.free); n > 0 {
		x := p.free[n-1]
		p.free = p.free[:n-1]
		return x
	}
	if p.New == nil {
		return nil
	}
	return p.New()
}

func (p *Pool) Put(x any) { p.free = append(p.free, x) }

func OnceFunc(f func()) func() {
	once := OnceValue(func() bool { f(); return true })
	return func() { once() }
}

func OnceValue[T any](f func() T) func() T {
	both := OnceValues(func() (T, bool) { return f(), true })
	return func() T {
		value, _ := both()
		return value
	}
}

func OnceValues[T1, T2 any](f func() (T1, T2)) func() (T1, T2) {
	var once Once
	var one T1
	var two T2
	var thrown any
	valid := false
	return func() (T1, T2) {
		once.Do(func() {
			defer func() {
				if thrown = recover(); !valid {
					panic(thrown)
				}
			}()
			one, two = f()
			valid = true
		})
		if !valid {
			panic(thrown)
		}
		return one, two
	}
}
