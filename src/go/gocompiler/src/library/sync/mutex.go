package sync

func clock() int64

const starvationNanoseconds = 1e6

// Mutex is as fair as Go's. A running goroutine may take it ahead of a woken waiter. Once a waiter has
// lost that race after waiting for over 1 ms, the mutex is starving, and only waiters get it, oldest first.
type Mutex struct {
	isLocked   bool
	isStarving bool // The waiter that lost the race is parked here, ahead of the others.
	isWaking   bool // A waiter has been woken, and has not run yet.
}

func (m *Mutex) Lock() {
	if m.TryLock() {
		return
	}
	since := clock()
	park(m, -1)
	for {
		m.isWaking = false
		hasStarved := clock()-since > starvationNanoseconds
		if !m.isLocked {
			m.isLocked, m.isStarving = true, m.isStarving && hasStarved
			return
		}
		m.isStarving = hasStarved
		park(&m.isStarving, -1)
	}
}

func (m *Mutex) TryLock() bool {
	if m.isLocked || m.isStarving {
		return false
	}
	m.isLocked = true
	return true
}

func (m *Mutex) Unlock() {
	if !m.isLocked {
		fatal("sync: unlock of unlocked mutex")
	}
	m.isLocked = false
	m.isWaking = m.isWaking || unpark(&m.isStarving, false) > 0 || unpark(m, false) > 0
	m.isStarving = m.isStarving && m.isWaking
}

// RWMutex blocks new readers while a writer waits, and admits all of them before the next writer.
type RWMutex struct {
	writers   Mutex
	hasWriter bool  // A writer holds the lock, or waits for the readers. New readers are parked here.
	readers   int32 // The number of admitted readers. The writer is parked here.
}

func (rw *RWMutex) Lock() {
	rw.writers.Lock()
	rw.hasWriter = true
	if rw.readers > 0 {
		park(&rw.readers, -1)
	}
}

func (rw *RWMutex) TryLock() bool {
	if rw.readers > 0 || !rw.writers.TryLock() {
		return false
	}
	rw.hasWriter = true
	return true
}

func (rw *RWMutex) Unlock() {
	if !rw.hasWriter {
		fatal("sync: Unlock of unlocked RWMutex")
	}
	rw.hasWriter = false
	rw.readers += int32(unpark(&rw.hasWriter, true))
	rw.writers.Unlock()
}

func (rw *RWMutex) RLock() {
	if !rw.TryRLock() {
		park(&rw.hasWriter, -1)
	}
}

func (rw *RWMutex) TryRLock() bool {
	if rw.hasWriter {
		return false
	}
	rw.readers++
	return true
}

func (rw *RWMutex) RUnlock() {
	if rw.readers == 0 {
		fatal("sync: RUnlock of unlocked RWMutex")
	}
	if rw.readers--; rw.readers == 0 {
		unpark(&rw.readers, false)
	}
}
