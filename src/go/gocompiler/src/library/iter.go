// Package iter: loops over functions. Between two values such a function waits in a goroutine of
// its own.
package iter

type Seq[V any] func(yield func(V) bool)
type Seq2[K, V any] func(yield func(K, V) bool)

type fault string

func (f fault) Error() string { return "runtime error: " + string(f) }
func (f fault) RuntimeError() {}

func Pull2[K, V any](seq Seq2[K, V]) (next func() (K, V, bool), stop func()) {
	next, end := over2(seq)
	return next, func() { end(false) }
}

func Pull[V any](seq Seq[V]) (next func() (V, bool), stop func()) {
	next, end := over1(seq)
	return next, func() { end(false) }
}

// over2 is what a loop uses: who ends it says whether its body panics.
func over2[K, V any](seq Seq2[K, V]) (next func() (K, V, bool), end func(panics bool)) {
	var noKey, key K
	var noValue, value V
	var thrown any
	begun, done, ended, broken := false, false, false, false
	wants, gives := make(chan bool), make(chan bool)
	run := func() {
		defer func() {
			if !ended {
				if why := recover(); !broken {
					thrown = why
				}
			}
			key, value = noKey, noValue
			gives <- false
		}()
		if <-wants {
			seq(func(k K, v V) bool {
				if done {
					panic(fault("range function continued iteration after function for loop body returned false"))
				}
				key, value = k, v
				gives <- true
				more := <-wants
				if broken {
					panic("its deferred functions run")
				}
				return more
			})
		}
		ended = true
	}
	ask := func(more bool) {
		if !begun {
			begun = true
			go run()
		}
		done = !more
		wants <- more
		done = !<-gives
		if why := thrown; why != nil {
			thrown = nil
			panic(why)
		}
	}
	next = func() (K, V, bool) {
		if !done {
			ask(true)
		}
		return key, value, !done
	}
	end = func(panics bool) {
		if !done && begun {
			broken = panics
			ask(false)
		}
		done = true
		key, value = noKey, noValue
	}
	return next, end
}

func over1[V any](seq Seq[V]) (next func() (V, bool), end func(panics bool)) {
	both, end := over2(func(yield func(V, bool) bool) {
		seq(func(v V) bool { return yield(v, true) })
	})
	return func() (V, bool) {
		v, _, ok := both()
		return v, ok
	}, end
}

// over0 is for functions that give nothing but another round.
func over0(seq func(yield func() bool)) (next func() bool, end func(panics bool)) {
	both, end := over2(func(yield func(bool, bool) bool) {
		seq(func() bool { return yield(true, true) })
	})
	return func() bool {
		_, _, ok := both()
		return ok
	}, end
}
