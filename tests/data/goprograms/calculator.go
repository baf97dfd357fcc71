// A calculator: words, a tree, names, functions.
package main

import (
	"bufio"
	"errors"
	"fmt"
	"math"
	"os"
	"strconv"
	"strings"
	"unicode"
)

type Kind byte

const (
	EOF Kind = iota
	Num
	Ident
	Op
)

//go:generate stringer -type=Kind
func (k Kind) String() string { return "EOFNUMIDTOP_"[k*3 : k*3+3] }

type Token struct {
	Kind
	Text string
	Pos  int
}

type Lexer struct {
	src []rune
	pos int
}

func (l *Lexer) Next() (tok Token, err error) {
	for l.pos < len(l.src) && unicode.IsSpace(l.src[l.pos]) {
		l.pos++
	}
	start := l.pos
	defer func() {
		if err == nil {
			tok.Text, tok.Pos = string(l.src[start:l.pos]), start
		}
	}()
	if l.pos == len(l.src) {
		return Token{Kind: EOF}, nil
	}
	take := func(ok func(rune) bool) {
		for l.pos < len(l.src) && ok(l.src[l.pos]) {
			l.pos++
		}
	}
	switch r := l.src[l.pos]; {
	case unicode.IsDigit(r), r == '.':
		take(func(r rune) bool { return unicode.IsDigit(r) || r == '.' })
		return Token{Kind: Num}, nil
	case unicode.IsLetter(r):
		take(unicode.IsLetter)
		return Token{Kind: Ident}, nil
	case strings.ContainsRune("+-*/^()=,", r):
		l.pos++
		return Token{Kind: Op}, nil
	default:
		return tok, &SyntaxError{start, fmt.Sprintf("unexpected %q", r)}
	}
}

type SyntaxError struct {
	Pos int
	Msg string
}

func (e *SyntaxError) Error() string { return strconv.Itoa(e.Pos) + ": " + e.Msg }

type Node interface {
	Eval(env Env) (float64, error)
}
type Env map[string]float64
type (
	Lit    float64
	Var    string
	Binary struct {
		op   byte
		l, r Node
	}
	Neg  struct{ Node }
	Call struct {
		name string
		args []Node
	}
)

func (n Lit) Eval(Env) (float64, error) { return float64(n), nil }
func (n Var) Eval(env Env) (float64, error) {
	if v, ok := env[string(n)]; ok {
		return v, nil
	}
	return 0, fmt.Errorf("undefined: %s", string(n))
}
func (n Neg) Eval(env Env) (float64, error) {
	v, err := n.Node.Eval(env)
	return -v, err
}
func (n *Binary) Eval(env Env) (float64, error) {
	l, err := n.l.Eval(env)
	if err != nil {
		return 0, err
	}
	r, err := n.r.Eval(env)
	if err != nil {
		return 0, err
	}
	switch n.op {
	case '+':
		return l + r, nil
	case '-':
		return l - r, nil
	case '*':
		return l * r, nil
	case '/':
		if r == 0 {
			return 0, errors.New("division by zero")
		}
		return l / r, nil
	case '^':
		return math.Pow(l, r), nil
	}
	panic("unreachable: " + string(n.op))
}

var funcs = map[string]func(...float64) float64{
	"sqrt": func(x ...float64) float64 { return math.Sqrt(x[0]) },
	"max": func(x ...float64) float64 {
		m := math.Inf(-1)
		for _, v := range x {
			m = math.Max(m, v)
		}
		return m
	},
	"sin": func(x ...float64) float64 { return math.Sin(x[0]) },
	"ln":  func(x ...float64) float64 { return math.Log(x[0]) },
}

func (n Call) Eval(env Env) (float64, error) {
	f, ok := funcs[n.name]
	if !ok {
		return 0, fmt.Errorf("no function %s", n.name)
	}
	var xs []float64
	for _, a := range n.args {
		x, err := a.Eval(env)
		if err != nil {
			return 0, err
		}
		xs = append(xs, x)
	}
	return f(xs...), nil
}

type Parser struct {
	lex *Lexer
	tok Token
}

func (p *Parser) next() {
	tok, err := p.lex.Next()
	if err != nil {
		panic(err)
	}
	p.tok = tok
}

var prec = map[string]int{"+": 1, "-": 1, "*": 2, "/": 2, "^": 3}

func (p *Parser) expr(min int) Node {
	left := p.unary()
	for {
		op := p.tok
		pr, ok := prec[op.Text]
		if !ok || op.Kind != Op || pr < min {
			return left
		}
		p.next()
		next := pr + 1
		if op.Text == "^" {
			next = pr
		}
		left = &Binary{op.Text[0], left, p.expr(next)}
	}
}

func (p *Parser) unary() Node {
	tok := p.tok
	p.next()
	switch {
	case tok.Kind == Num:
		f, err := strconv.ParseFloat(tok.Text, 64)
		if err != nil {
			panic(&SyntaxError{tok.Pos, err.Error()})
		}
		return Lit(f)
	case tok.Kind == Ident && p.tok.Text == "(":
		call := Call{name: tok.Text}
		for p.next(); p.tok.Text != ")"; {
			call.args = append(call.args, p.expr(1))
			if p.tok.Text == "," {
				p.next()
			}
		}
		p.next()
		return call
	case tok.Kind == Ident:
		return Var(tok.Text)
	case tok.Text == "-":
		return Neg{p.unary()}
	case tok.Text == "(":
		n := p.expr(1)
		if p.tok.Text != ")" {
			panic(&SyntaxError{p.tok.Pos, "expected )"})
		}
		p.next()
		return n
	}
	panic(&SyntaxError{tok.Pos, "unexpected " + tok.Kind.String() + " " + strconv.Quote(tok.Text)})
}

func Parse(s string) (n Node, err error) {
	defer func() {
		if r := recover(); r != nil {
			var ok bool
			if err, ok = r.(*SyntaxError); !ok {
				panic(r)
			}
		}
	}()
	p := &Parser{lex: &Lexer{src: []rune(s)}}
	p.next()
	n = p.expr(1)
	if p.tok.Kind != EOF {
		return nil, &SyntaxError{p.tok.Pos, "trailing " + p.tok.Text}
	}
	return
}

const input = `1 + 2 * 3
x = (1 + 2) * 3
2 ^ 3 ^ 2
-x / 4
max(1, x, sqrt(16)) - 0.5
1 / (x - 9)
(1 + 2
3 $ 4
1.2.3
y
ln(2) * sin(1)
2 3`

func main() {
	env := Env{"pi": math.Pi}
	sc := bufio.NewScanner(strings.NewReader(input))
	for n := 1; sc.Scan(); n++ {
		name, src, found := strings.Cut(sc.Text(), "=")
		if !found {
			name, src = "_", name
		}
		node, err := Parse(src)
		if err != nil {
			fmt.Printf("%2d. %-28s syntax error at %v\n", n, sc.Text(), err)
			continue
		}
		v, err := node.Eval(env)
		if err != nil {
			fmt.Printf("%2d. %-28s %v\n", n, sc.Text(), err)
			continue
		}
		env[strings.TrimSpace(name)] = v
		fmt.Printf("%2d. %-28s %.6g %T\n", n, sc.Text(), v, node)
	}
	fmt.Fprintln(os.Stderr, len(env), "names")
}
