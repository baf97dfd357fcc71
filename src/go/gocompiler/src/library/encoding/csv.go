// Package csv.
package csv

import (
	"bufio"
	"errors"
	"fmt"
	"io"
	"strings"
)

var (
	ErrBareQuote  = errors.New("bare \" in non-quoted-field")
	ErrQuote      = errors.New("extraneous or missing \" in quoted-field")
	ErrFieldCount = errors.New("wrong number of fields")
)

type ParseError struct {
	StartLine, Line, Column int
	Err                     error
}

func (e *ParseError) Error() string {
	if e.Err == ErrFieldCount {
		return fmt.Sprintf("record on line %d: %v", e.Line, e.Err)
	}
	if e.StartLine != e.Line {
		return fmt.Sprintf("record on line %d; parse error on line %d, column %d: %v", e.StartLine, e.Line, e.Column, e.Err)
	}
	return fmt.Sprintf("parse error on line %d, column %d: %v", e.Line, e.Column, e.Err)
}

func (e *ParseError) Unwrap() error { return e.Err }

type Reader struct {
	Comma            rune
	Comment          rune
	FieldsPerRecord  int
	LazyQuotes       bool
	TrimLeadingSpace bool
	ReuseRecord      bool
	r                *bufio.Reader
	line             int
	places           [][2]int
}

func NewReader(r io.Reader) *Reader { return &Reader{Comma: ',', r: bufio.NewReader(r)} }

func (r *Reader) next() (string, error) {
	line, err := r.r.ReadString('\n')
	if line == "" {
		return "", err
	}
	r.line++
	if strings.HasSuffix(line, "\r\n") {
		line = line[:len(line)-2] + "\n"
	}
	return line, nil
}

func (r *Reader) Read() (record []string, err error) {
	line, err := r.next()
	for err == nil && (line == "\n" || r.Comment != 0 && strings.HasPrefix(line, string(r.Comment))) {
		line, err = r.next()
	}
	if err != nil {
		return nil, err
	}
	start, whole := r.line, line
	r.places = nil
	wrong := func(why error) ([]string, error) {
		return nil, &ParseError{start, r.line, len(whole) - len(line) + 1, why}
	}
	for {
		if r.TrimLeadingSpace {
			line = strings.TrimLeft(line, " \t")
		}
		r.places = append(r.places, [2]int{r.line, len(whole) - len(line) + 1})
		if !strings.HasPrefix(line, `"`) {
			field, rest, more := strings.Cut(line, string(r.Comma))
			if i := strings.IndexByte(field, '"'); i >= 0 && !r.LazyQuotes {
				line = line[i:]
				return wrong(ErrBareQuote)
			}
			record = append(record, strings.TrimSuffix(field, "\n"))
			if line = rest; !more {
				break
			}
			continue
		}
		field := ""
		line = line[1:]
		for {
			i := strings.IndexByte(line, '"')
			if i < 0 {
				field += line
				if line, err = r.next(); err != nil {
					return wrong(ErrQuote)
				}
				whole = line
				continue
			}
			field, line = field+line[:i], line[i+1:]
			if !strings.HasPrefix(line, `"`) {
				break
			}
			field, line = field+`"`, line[1:]
		}
		record = append(record, field)
		rest, more := strings.CutPrefix(line, string(r.Comma))
		if !more && strings.Trim(line, "\n") != "" {
			line = `"` + line
			return wrong(ErrQuote)
		}
		if line = rest; !more {
			break
		}
	}
	if r.FieldsPerRecord > 0 && len(record) != r.FieldsPerRecord {
		return record, &ParseError{start, start, 1, ErrFieldCount}
	}
	if r.FieldsPerRecord == 0 {
		r.FieldsPerRecord = len(record)
	}
	return record, nil
}

func (r *Reader) FieldPos(field int) (line, column int) {
	if field < 0 || field >= len(r.places) {
		panic("out of range index passed to FieldPos")
	}
	return r.places[field][0], r.places[field][1]
}

func (r *Reader) ReadAll() (records [][]string, err error) {
	for {
		record, err := r.Read()
		if err == io.EOF {
			return records, nil
		}
		if err != nil {
			return nil, err
		}
		records = append(records, record)
	}
}

type Writer struct {
	Comma   rune
	UseCRLF bool
	w       *bufio.Writer
	err     error
}

func NewWriter(w io.Writer) *Writer { return &Writer{Comma: ',', w: bufio.NewWriter(w)} }

func (w *Writer) Write(record []string) error {
	for i, field := range record {
		if i > 0 {
			w.w.WriteRune(w.Comma)
		}
		if field == `\.` || strings.ContainsAny(field, "\"\r\n"+string(w.Comma)) || field != "" && (field[0] == ' ' || field[0] == '\t') {
			field = `"` + strings.ReplaceAll(field, `"`, `""`) + `"`
		}
		w.w.WriteString(field)
	}
	end := "\n"
	if w.UseCRLF {
		end = "\r\n"
	}
	_, err := w.w.WriteString(end)
	return err
}

func (w *Writer) WriteAll(records [][]string) error {
	for _, record := range records {
		if err := w.Write(record); err != nil {
			return err
		}
	}
	return w.w.Flush()
}

func (w *Writer) Flush()       { w.err = w.w.Flush() }
func (w *Writer) Error() error { return w.err }
