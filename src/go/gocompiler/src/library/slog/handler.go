package slog

import (
	"bytes"
	"context"
	"encoding"
	"encoding/json"
	"fmt"
	"io"
	"strconv"
	"strings"
	"time"
)

type Handler interface {
	Enabled(context.Context, Level) bool
	Handle(context.Context, Record) error
	WithAttrs(attrs []Attr) Handler
	WithGroup(name string) Handler
}

type HandlerOptions struct {
	AddSource   bool
	Level       Leveler
	ReplaceAttr func(groups []string, a Attr) Attr
}

// step is what a logger was given: attributes, or a group that the next ones are in.
type step struct {
	group string
	attrs []Attr
}

type writer struct {
	w     io.Writer
	opts  HandlerOptions
	json  bool
	steps []step
}

func (h *writer) Enabled(_ context.Context, level Level) bool {
	if h.opts.Level == nil {
		return level >= LevelInfo
	}
	return level >= h.opts.Level.Level()
}

func (h *writer) with(s step) *writer {
	more := *h
	more.steps = append(append([]step{}, h.steps...), s)
	return &more
}

func (h *writer) join(texts ...string) string {
	var b strings.Builder
	for _, text := range texts {
		if text == "" {
			continue
		}
		if b.Len() > 0 && h.json {
			b.WriteByte(',')
		} else if b.Len() > 0 {
			b.WriteByte(' ')
		}
		b.WriteString(text)
	}
	return b.String()
}

func encoded(v any) (string, error) {
	var b bytes.Buffer
	e := json.NewEncoder(&b)
	e.SetEscapeHTML(false)
	err := e.Encode(v)
	return strings.TrimSuffix(b.String(), "\n"), err
}

func (h *writer) text(s string) string {
	if h.json {
		text, _ := encoded(s)
		return text
	}
	plain := strings.ReplaceAll(s, `\`, "")
	if s == "" || strings.ContainsAny(s, " =") || strconv.Quote(plain) != `"`+plain+`"` {
		return strconv.Quote(s)
	}
	return s
}

func (h *writer) any(v any) (string, error) {
	if h.json {
		_, own := v.(json.Marshaler)
		if err, ok := v.(error); ok && !own {
			return h.text(err.Error()), nil
		}
		return encoded(v)
	}
	if text, ok := v.(encoding.TextMarshaler); ok {
		data, err := text.MarshalText()
		return h.text(string(data)), err
	}
	if data, ok := v.([]byte); ok {
		return strconv.Quote(string(data)), nil
	}
	return h.text(fmt.Sprintf("%+v", v)), nil
}

func (h *writer) value(v Value) string {
	text, err := "", error(nil)
	switch v.kind {
	case KindString:
		return h.text(v.any.(string))
	case KindTime:
		if h.json {
			return `"` + v.Time().Format(time.RFC3339Nano) + `"`
		}
		return v.Time().Format("2006-01-02T15:04:05.000Z07:00")
	case KindDuration:
		if h.json {
			return strconv.FormatInt(int64(v.Duration()), 10)
		}
		return v.String()
	case KindFloat64:
		if !h.json {
			return v.String()
		}
		text, err = encoded(v.any)
	case KindAny:
		text, err = h.any(v.any)
	default:
		return v.String()
	}
	if err != nil {
		return h.text(fmt.Sprintf("!ERROR:%v", err))
	}
	return text
}

func (h *writer) attr(groups []string, a Attr) string {
	a.Value = a.Value.Resolve()
	if h.opts.ReplaceAttr != nil && a.Value.kind != KindGroup {
		a = h.opts.ReplaceAttr(groups, a)
		a.Value = a.Value.Resolve()
	}
	if a.isEmpty() {
		return ""
	}
	if source, ok := a.Value.any.(*Source); ok {
		if source == nil {
			return ""
		}
		a.Value = StringValue(fmt.Sprintf("%s:%d", source.File, source.Line))
		if h.json {
			a.Value = GroupValue(String("function", source.Function), String("file", source.File), Int("line", source.Line))
		}
	}
	if a.Value.kind == KindGroup {
		if a.Key == "" {
			return h.attrs(groups, a.Value.Group())
		}
		return h.group(groups, a.Key, func(groups []string) string { return h.attrs(groups, a.Value.Group()) })
	}
	return h.key(groups, a.Key) + h.value(a.Value)
}

func (h *writer) key(groups []string, key string) string {
	if h.json {
		return h.text(key) + ":"
	}
	return h.text(strings.Join(append(append([]string{}, groups...), key), ".")) + "="
}

// group stands there only with something in it.
func (h *writer) group(groups []string, name string, inside func(groups []string) string) string {
	text := inside(append(append([]string{}, groups...), name))
	if h.json && text != "" {
		return h.text(name) + ":{" + text + "}"
	}
	return text
}

func (h *writer) attrs(groups []string, all []Attr) string {
	text := ""
	for _, a := range all {
		text = h.join(text, h.attr(groups, a))
	}
	return text
}

// rest is what a logger was given, and in the last group what a record has.
func (h *writer) rest(steps []step, groups []string, last []Attr) string {
	if len(steps) == 0 {
		return h.attrs(groups, last)
	}
	if name := steps[0].group; name != "" {
		return h.group(groups, name, func(groups []string) string { return h.rest(steps[1:], groups, last) })
	}
	return h.join(h.attrs(groups, steps[0].attrs), h.rest(steps[1:], groups, last))
}

func (h *writer) Handle(_ context.Context, r Record) error {
	var head []Attr
	if !r.Time.IsZero() {
		head = append(head, Time(TimeKey, r.Time))
	}
	head = append(head, Any(LevelKey, r.Level))
	if h.opts.AddSource {
		head = append(head, Any(SourceKey, r.source))
	}
	head = append(head, String(MessageKey, r.Message))
	text := h.join(h.attrs(nil, head), h.rest(h.steps, nil, r.attrs))
	if h.json {
		text = "{" + text + "}"
	}
	_, err := io.WriteString(h.w, text+"\n")
	return err
}

func of(w io.Writer, opts *HandlerOptions, json bool) *writer {
	if opts == nil {
		opts = &HandlerOptions{}
	}
	return &writer{w: w, opts: *opts, json: json}
}

type TextHandler struct{ *writer }

func NewTextHandler(w io.Writer, opts *HandlerOptions) *TextHandler {
	return &TextHandler{of(w, opts, false)}
}

func (h *TextHandler) WithAttrs(attrs []Attr) Handler {
	return &TextHandler{h.with(step{attrs: attrs})}
}
func (h *TextHandler) WithGroup(name string) Handler {
	return &TextHandler{h.with(step{group: name})}
}

type JSONHandler struct{ *writer }

func NewJSONHandler(w io.Writer, opts *HandlerOptions) *JSONHandler {
	return &JSONHandler{of(w, opts, true)}
}

func (h *JSONHandler) WithAttrs(attrs []Attr) Handler {
	return &JSONHandler{h.with(step{attrs: attrs})}
}
func (h *JSONHandler) WithGroup(name string) Handler {
	return &JSONHandler{h.with(step{group: name})}
}

type discard struct{}

func (discard) Enabled(context.Context, Level) bool  { return false }
func (discard) Handle(context.Context, Record) error { return nil }
func (h discard) WithAttrs(attrs []Attr) Handler     { return h }
func (h discard) WithGroup(name string) Handler      { return h }

var DiscardHandler Handler = discard{}
