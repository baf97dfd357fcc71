package main

import (
	"context"
	"errors"
	"log"
	"log/slog"
	"os"
	"time"
)

type user struct {
	Name string `json:"name"`
	Age  int
}

type secret string

func (secret) LogValue() slog.Value { return slog.StringValue("***") }

func main() {
	plain := func(groups []string, a slog.Attr) slog.Attr {
		if a.Key == slog.TimeKey && len(groups) == 0 {
			return slog.Attr{}
		}
		return a
	}
	at := time.Date(2024, 5, 6, 7, 8, 9, 123456789, time.UTC)
	for _, h := range []slog.Handler{
		slog.NewTextHandler(os.Stdout, &slog.HandlerOptions{Level: slog.LevelDebug, ReplaceAttr: plain}),
		slog.NewJSONHandler(os.Stdout, &slog.HandlerOptions{Level: slog.LevelDebug, ReplaceAttr: plain}),
	} {
		l := slog.New(h)
		l.Info("hello world", "key", "value", "n", 1, "f", 1.5, "ok", true, "d", 1500*time.Millisecond, "t", at)
		l.Debug("quote \"it\"", "empty", "", "eq", "a=b", "nil", nil, "err", errors.New("went wrong"), "list", []int{1, 2}, "map", map[string]int{"a": 1})
		l.Warn("中文 消息", "u", user{"bob", 3}, "p", &user{"eve", 4}, "bytes", []byte("raw"), "token", secret("x"), "back\\slash", `c:\x`)
		l.Error("odd", "lonely")
		l.Error("odd", 42, "a", slog.Int("b", 2))
		g := l.With("service", "order").WithGroup("req").With("id", 7)
		g.Info("grouped", "path", "/a b", slog.Group("inner", "x", 1, "y", "z"))
		g.Info("none")
		l.WithGroup("empty").Info("nothing in it")
		l.WithGroup("a").WithGroup("b").Info("deep", "k", "v", slog.Group("", "inline", 1), slog.Group("gone"))
		l.LogAttrs(context.Background(), slog.LevelInfo+2, "level", slog.String("s", "t"), slog.Any("any", struct{ X, Y int }{1, 2}), slog.Uint64("u", 9))
		l.Log(context.Background(), slog.Level(-8), "too low")
		l.Info("<html> & ü\n", "x", "<b>", "nl", "a\nb\t")
	}
	var level slog.LevelVar
	h := slog.NewTextHandler(os.Stdout, &slog.HandlerOptions{Level: &level, ReplaceAttr: plain, AddSource: false})
	l := slog.New(h)
	l.Debug("hidden")
	level.Set(slog.LevelDebug)
	l.Debug("shown")
	println(l.Enabled(context.Background(), slog.LevelInfo), slog.LevelError.String(), (slog.LevelWarn - 1).String(), slog.Level(-6).String(), level.Level() == slog.LevelDebug)
	log.SetFlags(0)
	slog.Info("default", "k", "v w", "n", 5)
	slog.Debug("not shown")
	slog.With("a", 1).Warn("warned", slog.Group("g", "b", 2))
	slog.SetDefault(l)
	log.Print("through slog")
	slog.Info("set", "x", 1)
	var parsed slog.Level
	println(parsed.UnmarshalText([]byte("warn+3")) == nil, parsed.String())
}
