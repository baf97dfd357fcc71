package main

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"log"
	"os"
	"strings"
	"sync"
	"text/tabwriter"
	"time"
)

type Status string

const Up Status = "up"

type Event struct {
	Type string          `json:"type"`
	Data json.RawMessage `json:"data"`
}

type Node struct {
	Name     string            `json:"name"`
	Labels   map[string]string `json:"labels,omitempty"`
	Status   Status            `json:"status"`
	LastSeen *time.Time        `json:"lastSeen,omitempty"`
	Parent   *Node             `json:"parent,omitempty"`
}

type Cache[K comparable, V any] struct {
	mu sync.RWMutex
	m  map[K]V
}

func (c *Cache[K, V]) Set(k K, v V) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.m == nil {
		c.m = make(map[K]V)
	}
	c.m[k] = v
}

type countingWriter struct {
	io.Writer
	n int
}

func (w *countingWriter) Write(p []byte) (int, error) { w.n += len(p); return w.Writer.Write(p) }

func decode[T any](r io.Reader) (T, error) {
	var v T
	d := json.NewDecoder(r)
	d.DisallowUnknownFields()
	err := d.Decode(&v)
	return v, err
}

func main() {
	e, err := decode[Event](strings.NewReader(`{"type":"node","data":{"name":"a","status":"up","lastSeen":"2024-01-02T03:04:05+08:00"}}`))
	fmt.Println(e.Type, string(e.Data), err)
	var n Node
	if err := json.Unmarshal(e.Data, &n); err != nil {
		log.Fatal(err)
	}
	fmt.Println(n.Name, n.Status == Up, n.LastSeen, n.LastSeen.UTC())
	_, err = decode[Node](strings.NewReader(`{"nme":"a"}`))
	fmt.Println(err)
	n.Parent = &Node{Name: "root", Labels: map[string]string{"b": "2", "a": "1"}}
	w := &countingWriter{Writer: os.Stdout}
	enc := json.NewEncoder(w)
	enc.SetIndent("", "  ")
	fmt.Println(enc.Encode(n), w.n)
	c := &Cache[string, *Node]{}
	c.Set("a", &n)
	out, err := json.Marshal(c.m)
	fmt.Println(string(out), err)
	tw := tabwriter.NewWriter(os.Stdout, 0, 0, 3, ' ', tabwriter.TabIndent)
	fmt.Fprintf(tw, "ID\tSTATE\tAGE\n%s\t%s\t%v\n", "n-1", Up, 90*time.Second)
	tw.Flush()
	ctx, cancel := context.WithTimeout(context.Background(), 20*time.Millisecond)
	defer cancel()
	ticker := time.NewTicker(8 * time.Millisecond)
	defer ticker.Stop()
	ticks := 0
	for {
		select {
		case <-ticker.C:
			ticks++
			continue
		case <-ctx.Done():
		}
		break
	}
	fmt.Println(ticks, ctx.Err())
	type point struct{ X, Y float64 }
	var pts []point
	fmt.Println(json.Unmarshal([]byte(`[{"x":1.5,"y":-2e3},{"X":0}]`), &pts), pts)
	var anyMap map[string]any
	json.Unmarshal([]byte(`{"a":1,"b":[1,"x",null],"c":{"d":true}}`), &anyMap)
	for _, k := range []string{"a", "b", "c"} {
		fmt.Printf("%s=%v(%T) ", k, anyMap[k], anyMap[k])
	}
	fmt.Println()
}
