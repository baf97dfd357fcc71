// State machines: one of a table, one of functions that return the next one, one that reads numbers.
package main

import (
	"fmt"
	"strings"
)

type State int

const (
	Idle State = iota
	Running
	Paused
	Stopped
	numStates
)

type Event byte

const (
	Start Event = 'a' + iota
	Pause
	Resume
	Stop
)

var names = [numStates]string{Idle: "idle", Running: "running", Paused: "paused", Stopped: "stopped"}

func (s State) String() string {
	if s < 0 || s >= numStates {
		return fmt.Sprintf("State(%d)", int(s))
	}
	return names[s]
}

type transition struct {
	from State
	on   Event
}

type Machine struct {
	state   State
	table   map[transition]State
	hooks   map[State]func(from State)
	history []State
}

type IllegalError struct {
	transition
	reason *string
}

func (e IllegalError) Error() string { return fmt.Sprintf("%v: no %q", e.from, e.on) }

func NewMachine() *Machine {
	m := &Machine{
		table: map[transition]State{
			{Idle, Start}:     Running,
			{Running, Pause}:  Paused,
			{Paused, Resume}:  Running,
			{Running, Stop}:   Stopped,
			{Paused, Stop}:    Stopped,
			{Stopped, Resume}: numStates + 1,
		},
	}
	m.hooks = map[State]func(State){
		Running: m.enterRunning,
		Stopped: func(from State) { fmt.Println("  stopped after", len(m.history), "steps from", from) },
	}
	return m
}

func (m *Machine) enterRunning(from State) { fmt.Printf("  running (was %s)\n", from) }

func (m *Machine) Fire(on Event) error {
	to, ok := m.table[transition{m.state, on}]
	if !ok {
		return IllegalError{transition: transition{m.state, on}}
	}
	m.history = append(m.history, m.state)
	from := m.state
	m.state = to
	if hook := m.hooks[to]; hook != nil {
		hook(from)
	}
	return nil
}

type lexer struct {
	input      string
	start, pos int
	tokens     []token
}

type token struct {
	kind rune
	text string
}

func isSpace(r rune) bool  { return r == ' ' || r == '\t' }
func isDigit(r rune) bool  { return r >= '0' && r <= '9' }
func isLetter(r rune) bool { return r|32 >= 'a' && r|32 <= 'z' }

type stateFn func(*lexer) stateFn

func lexAny(l *lexer) stateFn {
	for l.pos < len(l.input) {
		switch c := rune(l.input[l.pos]); {
		case isSpace(c):
			l.pos++
			l.start = l.pos
		case isDigit(c):
			return lexNumber
		case isLetter(c), c == '_':
			return lexWord
		case strings.ContainsRune("+-*/()=", c):
			l.pos++
			l.emit(c)
		default:
			l.tokens = append(l.tokens, token{'!', fmt.Sprintf("%q at %d", c, l.pos)})
			return nil
		}
	}
	l.emit('$')
	return nil
}

func (l *lexer) emit(kind rune) {
	l.tokens = append(l.tokens, token{kind, l.input[l.start:l.pos]})
	l.start = l.pos
}

func (l *lexer) run(accept func(rune) bool) {
	for l.pos < len(l.input) && accept(rune(l.input[l.pos])) {
		l.pos++
	}
}

func lexNumber(l *lexer) stateFn {
	l.run(isDigit)
	if l.pos < len(l.input) && l.input[l.pos] == '.' {
		l.pos++
		l.run(isDigit)
	}
	l.emit('0')
	return lexAny
}

func lexWord(l *lexer) stateFn {
	l.run(func(r rune) bool { return isLetter(r) || r == '_' || isDigit(r) })
	l.emit('a')
	return lexAny
}

func lex(input string) []token {
	l := &lexer{input: input}
	for state := stateFn(lexAny); state != nil; {
		state = state(l)
	}
	return l.tokens
}

func main() {
	m := NewMachine()
	for _, e := range []Event{Pause, Start, Pause, Resume, Stop, Start, Resume, Stop} {
		if err := m.Fire(e); err != nil {
			if ill, ok := err.(IllegalError); ok && ill.reason == nil {
				fmt.Println("illegal:", ill)
			}
		}
	}
	fmt.Println(m.state, m.history)
	fmt.Printf("%d %v %x %c\n", m.history, Paused, Start, Stop)
	for _, t := range lex("total_1 = 3.14*(r + 42)") {
		fmt.Printf("%c%q ", t.kind, t.text)
	}
	fmt.Println()
	fmt.Printf("%v\n", lex("a # b"))
}
