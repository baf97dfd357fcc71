package slog

import (
	"context"
	"log"
	"strings"
	"time"
)

// plain writes through the package log, as long as nobody says where to.
type plain struct{ h *writer }

var least LevelVar

func SetLogLoggerLevel(level Level) (oldLevel Level) {
	oldLevel = least.Level()
	least.Set(level)
	return
}

func (h *plain) Enabled(_ context.Context, level Level) bool { return level >= least.Level() }
func (h *plain) WithAttrs(attrs []Attr) Handler              { return &plain{h.h.with(step{attrs: attrs})} }
func (h *plain) WithGroup(name string) Handler               { return &plain{h.h.with(step{group: name})} }
func (h *plain) Handle(_ context.Context, r Record) error {
	return log.Output(0, h.h.join(r.Level.String()+" "+r.Message, h.h.rest(h.h.steps, nil, r.attrs)))
}

type Logger struct{ handler Handler }

var standard = New(&plain{of(nil, nil, false)})

func New(h Handler) *Logger {
	if h == nil {
		panic("nil Handler")
	}
	return &Logger{h}
}

func Default() *Logger { return standard }

// logged is what the package log says, as a record.
type logged struct {
	h     Handler
	level Leveler
}

func (w *logged) Write(buf []byte) (int, error) {
	level := w.level.Level()
	if !w.h.Enabled(context.Background(), level) {
		return 0, nil
	}
	text := strings.TrimSuffix(string(buf), "\n")
	return len(buf), w.h.Handle(context.Background(), NewRecord(time.Now(), level, text, 0))
}

func SetDefault(l *Logger) {
	standard = l
	if _, ok := l.handler.(*plain); !ok {
		log.SetOutput(&logged{l.handler, &least})
		log.SetFlags(0)
	}
}

func NewLogLogger(h Handler, level Level) *log.Logger { return log.New(&logged{h, level}, "", 0) }

func (l *Logger) Handler() Handler { return l.handler }

func (l *Logger) With(args ...any) *Logger {
	if len(args) == 0 {
		return l
	}
	return &Logger{l.handler.WithAttrs(attrs(args))}
}

func (l *Logger) WithGroup(name string) *Logger {
	if name == "" {
		return l
	}
	return &Logger{l.handler.WithGroup(name)}
}

func (l *Logger) Enabled(ctx context.Context, level Level) bool { return l.handler.Enabled(ctx, level) }

func (l *Logger) LogAttrs(ctx context.Context, level Level, msg string, attrs ...Attr) {
	if l.handler.Enabled(ctx, level) {
		r := NewRecord(time.Now(), level, msg, 0)
		r.AddAttrs(attrs...)
		l.handler.Handle(ctx, r)
	}
}

func (l *Logger) Log(ctx context.Context, level Level, msg string, args ...any) {
	l.LogAttrs(ctx, level, msg, attrs(args)...)
}

func (l *Logger) Debug(msg string, args ...any) {
	l.Log(context.Background(), LevelDebug, msg, args...)
}
func (l *Logger) Info(msg string, args ...any) { l.Log(context.Background(), LevelInfo, msg, args...) }
func (l *Logger) Warn(msg string, args ...any) { l.Log(context.Background(), LevelWarn, msg, args...) }
func (l *Logger) Error(msg string, args ...any) {
	l.Log(context.Background(), LevelError, msg, args...)
}
func (l *Logger) DebugContext(ctx context.Context, msg string, args ...any) {
	l.Log(ctx, LevelDebug, msg, args...)
}
func (l *Logger) InfoContext(ctx context.Context, msg string, args ...any) {
	l.Log(ctx, LevelInfo, msg, args...)
}
func (l *Logger) WarnContext(ctx context.Context, msg string, args ...any) {
	l.Log(ctx, LevelWarn, msg, args...)
}
func (l *Logger) ErrorContext(ctx context.Context, msg string, args ...any) {
	l.Log(ctx, LevelError, msg, args...)
}

func With(args ...any) *Logger      { return standard.With(args...) }
func Debug(msg string, args ...any) { standard.Debug(msg, args...) }
func Info(msg string, args ...any)  { standard.Info(msg, args...) }
func Warn(msg string, args ...any)  { standard.Warn(msg, args...) }
func Error(msg string, args ...any) { standard.Error(msg, args...) }
func DebugContext(ctx context.Context, msg string, args ...any) {
	standard.Log(ctx, LevelDebug, msg, args...)
}
func InfoContext(ctx context.Context, msg string, args ...any) {
	standard.Log(ctx, LevelInfo, msg, args...)
}
func WarnContext(ctx context.Context, msg string, args ...any) {
	standard.Log(ctx, LevelWarn, msg, args...)
}
func ErrorContext(ctx context.Context, msg string, args ...any) {
	standard.Log(ctx, LevelError, msg, args...)
}
func Log(ctx context.Context, level Level, msg string, args ...any) {
	standard.Log(ctx, level, msg, args...)
}
func LogAttrs(ctx context.Context, level Level, msg string, attrs ...Attr) {
	standard.LogAttrs(ctx, level, msg, attrs...)
}
