// Package tabwriter.
package tabwriter

import (
	"io"
	"strings"
	"unicode/utf8"
)

const (
	FilterHTML uint = 1 << iota
	StripEscape
	AlignRight
	DiscardEmptyColumns
	TabIndent
	Debug

	Escape = '\xff'
)

// Writer holds lines back until their columns are known.
type Writer struct {
	output                      io.Writer
	minwidth, tabwidth, padding int
	pad                         byte
	flags                       uint
	lines                       [][]string
	rest                        string
}

func NewWriter(output io.Writer, minwidth, tabwidth, padding int, padchar byte, flags uint) *Writer {
	return new(Writer).Init(output, minwidth, tabwidth, padding, padchar, flags)
}

func (b *Writer) Init(output io.Writer, minwidth, tabwidth, padding int, padchar byte, flags uint) *Writer {
	if minwidth < 0 || tabwidth < 0 || padding < 0 {
		panic("negative minwidth, tabwidth, or padding")
	}
	if padchar == '\t' {
		flags &^= AlignRight
	}
	*b = Writer{output: output, minwidth: minwidth, tabwidth: tabwidth, padding: padding, pad: padchar, flags: flags}
	return b
}

// width is that of a column in the lines around one that have it, too.
func (b *Writer) width(line, column int) int {
	has := func(i int) bool { return i >= 0 && i < len(b.lines) && len(b.lines[i]) > column+1 }
	from := line
	for has(from - 1) {
		from--
	}
	width, empty := b.minwidth, true
	for i := from; has(i); i++ {
		n := utf8.RuneCountInString(b.lines[i][column])
		width = max(width, n+b.padding)
		empty = empty && n == 0
	}
	if empty && b.flags&DiscardEmptyColumns != 0 {
		return 0
	}
	return width
}

func (b *Writer) padded(cell string, width int, tabs bool) string {
	n := utf8.RuneCountInString(cell)
	space := ""
	if tabs || b.pad == '\t' {
		if b.tabwidth > 0 {
			width = (width + b.tabwidth - 1) / b.tabwidth * b.tabwidth
			space = strings.Repeat("\t", (width-n+b.tabwidth-1)/b.tabwidth)
		}
	} else {
		space = strings.Repeat(string(rune(b.pad)), width-n)
	}
	if b.flags&AlignRight != 0 {
		return space + cell
	}
	return cell + space
}

func (b *Writer) flush(ended bool) error {
	var out strings.Builder
	widths := make([][]int, len(b.lines))
	for i, line := range b.lines {
		for j := range line[:len(line)-1] {
			// Neighbours share their columns.
			if i > 0 && j < len(widths[i-1]) {
				widths[i] = append(widths[i], widths[i-1][j])
			} else {
				widths[i] = append(widths[i], b.width(i, j))
			}
		}
		tabs := b.flags&TabIndent != 0
		for j, cell := range line {
			if j > 0 && b.flags&Debug != 0 {
				out.WriteByte('|')
			}
			tabs = tabs && cell == ""
			if j < len(line)-1 {
				cell = b.padded(cell, widths[i][j], tabs)
			}
			out.WriteString(cell)
		}
		if ended || i < len(b.lines)-1 {
			out.WriteByte('\n')
		}
	}
	b.lines = nil
	if out.Len() == 0 {
		return nil
	}
	_, err := io.WriteString(b.output, out.String())
	return err
}

func (b *Writer) Write(buf []byte) (n int, err error) {
	b.rest += string(buf)
	for {
		line, rest, found := strings.Cut(b.rest, "\n")
		if !found {
			return len(buf), nil
		}
		b.rest = rest
		b.lines = append(b.lines, strings.Split(strings.ReplaceAll(line, "\v", "\t"), "\t"))
		if len(b.lines[len(b.lines)-1]) == 1 {
			if err = b.flush(true); err != nil {
				return 0, err
			}
		}
	}
}

func (b *Writer) Flush() error {
	if b.rest == "" {
		return b.flush(true)
	}
	b.lines = append(b.lines, strings.Split(b.rest, "\t"))
	b.rest = ""
	return b.flush(false)
}
