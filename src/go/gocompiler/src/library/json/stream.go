package json

import (
	"errors"
	"io"
	"strings"
)

// RawMessage is a value as it was written.
type RawMessage []byte

func (m RawMessage) MarshalJSON() ([]byte, error) {
	if m == nil {
		return []byte("null"), nil
	}
	return m, nil
}

func (m *RawMessage) UnmarshalJSON(data []byte) error {
	if m == nil {
		return errors.New("json.RawMessage: UnmarshalJSON on nil pointer")
	}
	*m = append([]byte{}, data...)
	return nil
}

type Encoder struct {
	w              io.Writer
	prefix, indent string
	plain          bool
	err            error
}

func NewEncoder(w io.Writer) *Encoder { return &Encoder{w: w} }

func (e *Encoder) SetIndent(prefix, indent string) { e.prefix, e.indent = prefix, indent }
func (e *Encoder) SetEscapeHTML(on bool)           { e.plain = !on }

func (e *Encoder) Encode(v any) error {
	if e.err != nil {
		return e.err
	}
	s, err := marshal(v, !e.plain)
	if err == nil && e.prefix+e.indent != "" {
		s, err = indented(s, e.prefix, e.indent)
	}
	if err != nil {
		return err
	}
	_, e.err = e.w.Write([]byte(s + "\n"))
	return e.err
}

// Decoder reads one value after the other. Between two values of one array or object, in is what
// these stand in, each with what may come next: see Token.
type Decoder struct {
	r      io.Reader
	s      string
	i      int
	before int
	d      decoder
	end    error
	err    error
	in     []byte
	next   byte
}

func NewDecoder(r io.Reader) *Decoder { return &Decoder{r: r} }

func (d *Decoder) UseNumber()             { d.d.useNumber = true }
func (d *Decoder) DisallowUnknownFields() { d.d.strict = true }
func (d *Decoder) InputOffset() int64     { return int64(d.before + d.i) }
func (d *Decoder) Buffered() io.Reader    { return strings.NewReader(d.s[d.i:]) }

func (d *Decoder) more() {
	d.before += d.i
	d.s, d.i = d.s[d.i:], 0
	piece := make([]byte, 4096)
	n, err := d.r.Read(piece)
	d.s += string(piece[:n])
	d.end = err
}

// peek is the next character that is no blank.
func (d *Decoder) peek() (byte, error) {
	for {
		if d.i = skip(d.s, d.i); d.i < len(d.s) {
			return d.s[d.i], nil
		}
		if d.end != nil {
			return 0, d.end
		}
		d.more()
	}
}

// value finds the end of the value that comes next.
func (d *Decoder) value() (int, error) {
	for {
		end, why := value(d.s, d.i)
		// A number may go on.
		open := why == nil && end == len(d.s) && strings.IndexByte(`]}"el`, d.s[end-1]) < 0
		if why != nil && !why.cut {
			why.Offset += int64(d.before)
			return 0, why
		}
		if why == nil && (!open || d.end != nil) {
			return end, nil
		}
		if d.end == nil {
			d.more()
			continue
		}
		if d.end == io.EOF && skip(d.s, d.i) < len(d.s) {
			return 0, io.ErrUnexpectedEOF
		}
		return 0, d.end
	}
}

func (d *Decoder) Decode(v any) error {
	if d.err != nil {
		return d.err
	}
	if d.next == ',' || d.next == ':' {
		c, err := d.peek()
		if err != nil {
			return err
		}
		if c != d.next {
			why := "expected comma after array element"
			if d.next == ':' {
				why = "expected colon after object key"
			}
			return &SyntaxError{why, d.InputOffset(), false}
		}
		d.i++
		d.next = 0
	}
	if d.next == 'k' || d.next == 'K' || d.next == '}' {
		return &SyntaxError{"not at beginning of value", d.InputOffset(), false}
	}
	end, err := d.value()
	if err != nil {
		d.err = err
		return err
	}
	read := d.d
	read.s = d.s[d.i:end]
	d.i = end
	err = read.unmarshal(v)
	d.ended()
	return err
}
