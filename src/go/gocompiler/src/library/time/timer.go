package time

func Since(t Time) Duration { return Now().Sub(t) }
func Until(t Time) Duration { return t.Sub(Now()) }

func Sleep(d Duration) {
	if d > 0 {
		var place int32
		park(&place, int64(d))
	}
}

type Timer struct {
	C     <-chan Time
	c     chan Time
	f     func()
	runs  bool
	round int
}

func (t *Timer) begin(d Duration) {
	t.round++
	t.runs = true
	round := t.round
	go func() {
		if d > 0 {
			park(t, int64(d))
		}
		if round != t.round || !t.runs {
			return
		}
		t.runs = false
		if t.f != nil {
			t.f()
			return
		}
		select {
		case t.c <- Now():
		default:
		}
	}()
}

func (t *Timer) Stop() bool {
	runs := t.runs
	t.runs = false
	unpark(t, true)
	return runs
}

func (t *Timer) Reset(d Duration) bool {
	runs := t.Stop()
	t.begin(d)
	return runs
}

func NewTimer(d Duration) *Timer {
	c := make(chan Time, 1)
	t := &Timer{C: c, c: c}
	t.begin(d)
	return t
}

func AfterFunc(d Duration, f func()) *Timer {
	t := &Timer{f: f}
	t.begin(d)
	return t
}

func After(d Duration) <-chan Time { return NewTimer(d).C }

type Ticker struct {
	C    <-chan Time
	c    chan Time
	d    Duration
	runs bool
}

func NewTicker(d Duration) *Ticker {
	if d <= 0 {
		panic("non-positive interval for NewTicker")
	}
	c := make(chan Time, 1)
	t := &Ticker{C: c, c: c, d: d, runs: true}
	go func() {
		next := Now().Add(t.d)
		for t.runs {
			park(t, int64(next.Sub(Now())))
			if !t.runs {
				return
			}
			next = next.Add(t.d)
			select {
			case t.c <- Now():
			default:
			}
		}
	}()
	return t
}

func (t *Ticker) Stop()            { t.runs = false; unpark(t, true) }
func (t *Ticker) Reset(d Duration) { t.d = d }

func Tick(d Duration) <-chan Time { return NewTicker(d).C }
