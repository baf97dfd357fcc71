package strings

import "io"

// Builder joins pieces: halves first, so that no text is copied often.
type Builder struct {
	parts []string
	n     int
}

func (b *Builder) add(s string) {
	b.parts = append(b.parts, s)
	b.n += len(s)
	// Like the bits of a number: neighbours of one size become one.
	for last := len(b.parts) - 1; last > 0 && len(b.parts[last-1]) <= len(b.parts[last]); last-- {
		b.parts[last-1] += b.parts[last]
		b.parts = b.parts[:last]
	}
}

func (b *Builder) WriteString(s string) (int, error) { b.add(s); return len(s), nil }
func (b *Builder) Write(p []byte) (int, error)       { b.add(string(p)); return len(p), nil }
func (b *Builder) WriteByte(c byte) error            { b.add(one(c)); return nil }
func (b *Builder) WriteRune(r rune) (int, error)     { s := string(r); b.add(s); return len(s), nil }
func (b *Builder) Len() int                          { return b.n }
func (b *Builder) Grow(n int)                        {}
func (b *Builder) Reset()                            { b.parts, b.n = nil, 0 }
func (b *Builder) String() string {
	for len(b.parts) > 1 {
		last := len(b.parts) - 1
		b.parts[last-1] += b.parts[last]
		b.parts = b.parts[:last]
	}
	if len(b.parts) == 0 {
		return ""
	}
	return b.parts[0]
}

type Replacer struct{ pairs []string }

func NewReplacer(oldnew ...string) *Replacer {
	if len(oldnew)%2 == 1 {
		panic("strings.NewReplacer: odd argument count")
	}
	return &Replacer{append([]string{}, oldnew...)}
}

func (r *Replacer) Replace(s string) string {
	var b Builder
	start := 0
next:
	for i := 0; i < len(s); {
		for p := 0; p < len(r.pairs); p += 2 {
			old := r.pairs[p]
			if end := i + len(old); old != "" && old[0] == s[i] && end <= len(s) && s[i:end] == old {
				b.add(s[start:i])
				b.add(r.pairs[p+1])
				i, start = end, end
				continue next
			}
		}
		i++
	}
	b.add(s[start:])
	return b.String()
}

func (r *Replacer) WriteString(w io.Writer, s string) (n int, err error) {
	return io.WriteString(w, r.Replace(s))
}
