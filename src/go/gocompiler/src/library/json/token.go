package json

type Token any

type Delim rune

func (d Delim) String() string { return string(d) }

// ended says what comes behind a value: a comma, or in an object the next key.
func (d *Decoder) ended() {
	d.next = 0
	if n := len(d.in); n > 0 && d.in[n-1] == '[' {
		d.next = ','
	} else if n > 0 {
		d.next = '}'
	}
}

func (d *Decoder) More() bool {
	c, err := d.peek()
	return err == nil && c != ']' && c != '}'
}

func (d *Decoder) unexpected(c byte) (Token, error) {
	where := map[byte]string{',': " after array element", 'k': " looking for beginning of object key string",
		':': " after object key", '}': " after object key:value pair", 'K': ""}
	why, ok := where[d.next]
	if !ok {
		why = " looking for beginning of value"
	}
	return nil, &SyntaxError{"invalid character " + character(c) + why, d.InputOffset(), false}
}

// Token reads the next brace, bracket, key or literal. What may come is in next: a comma, a colon,
// a key ('k', or 'K' where the object may end, too), a comma or the end of an object ('}'), the
// first element ('['), or any value.
func (d *Decoder) Token() (Token, error) {
	for {
		c, err := d.peek()
		if err != nil {
			return nil, err
		}
		isKey := d.next == 'k' || d.next == 'K'
		isValue := d.next == 0 || d.next == '['
		switch {
		case c == ',' && d.next == ',':
			d.next = 0
		case c == ',' && d.next == '}':
			d.next = 'k'
		case c == ':' && d.next == ':':
			d.next = 0
		case (c == '[' || c == '{') && isValue:
			d.in = append(d.in, c)
			d.next = map[byte]byte{'[': '[', '{': 'K'}[c]
			d.i++
			return Delim(c), nil
		case c == ']' && (d.next == '[' || d.next == ','), c == '}' && (d.next == 'K' || d.next == '}'):
			d.in = d.in[:len(d.in)-1]
			d.ended()
			d.i++
			return Delim(c), nil
		case c == '"' && isKey:
			var key string
			in := d.in
			d.in, d.next = nil, 0
			err := d.Decode(&key)
			d.in, d.next = in, ':'
			return key, err
		case isValue && c != ',' && c != ':' && c != ']' && c != '}':
			var x any
			err := d.Decode(&x)
			return x, err
		default:
			return d.unexpected(c)
		}
		d.i++
	}
}
