// until script version 8

// These locks can starve a waiter. Older scripts replay with them, so they must not change.
package sync

type Mutex struct{ state int32 }

func (m *Mutex) Lock() {
	for m.state != 0 {
		park(m, -1)
	}
	m.state = 1
}

func (m *Mutex) TryLock() bool {
	if m.state != 0 {
		return false
	}
	m.state = 1
	return true
}

func (m *Mutex) Unlock() {
	if m.state == 0 {
		fatal("sync: unlock of unlocked mutex")
	}
	m.state = 0
	unpark(m, false)
}

type RWMutex struct {
	writer  bool
	readers int32
	wanted  int32
}

func (rw *RWMutex) Lock() {
	rw.wanted++
	for rw.writer || rw.readers > 0 {
		park(rw, -1)
	}
	rw.wanted--
	rw.writer = true
}

func (rw *RWMutex) Unlock() {
	if !rw.writer {
		fatal("sync: Unlock of unlocked RWMutex")
	}
	rw.writer = false
	unpark(rw, true)
}

func (rw *RWMutex) RLock() {
	for rw.writer || rw.wanted > 0 {
		park(rw, -1)
	}
	rw.readers++
}

func (rw *RWMutex) RUnlock() {
	if rw.readers == 0 {
		fatal("sync: RUnlock of unlocked RWMutex")
	}
	rw.readers--
	unpark(rw, true)
}

func (rw *RWMutex) TryLock() bool {
	if rw.writer || rw.readers > 0 {
		return false
	}
	rw.writer = true
	return true
}

func (rw *RWMutex) TryRLock() bool {
	if rw.writer || rw.wanted > 0 {
		return false
	}
	rw.readers++
	return true
}
