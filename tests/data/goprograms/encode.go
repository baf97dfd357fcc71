package main

import (
	"encoding/json"
	"fmt"
	"math"
	"os"
	"strings"
	"time"
)

type Level int

const (
	Debug Level = iota
	Info
	Warn
)

func (l Level) String() string { return [...]string{"debug", "info", "warn"}[l] }

func (l Level) MarshalJSON() ([]byte, error) { return json.Marshal(l.String()) }

type Base struct {
	ID      int64 `json:"id"`
	private string
}

type Record struct {
	Base
	Name    string   `json:"name"`
	Ratio   float64  `json:"ratio"`
	Level   Level    `json:"level"`
	Items   []string `json:"items"`
	None    *int     `json:"none"`
	Skipped string   `json:"-"`
	Blob    []byte   `json:"blob"`
	Any     any      `json:"any,omitempty"`
	Took    time.Duration
	Counts  map[int]int
}

func main() {
	r := Record{Base: Base{ID: 7}, Name: "a<b>\u2028\t", Ratio: 1e21, Level: Warn, Blob: []byte("etcd"), Took: time.Second, Counts: map[int]int{10: 1, 9: 2}}
	out, err := json.Marshal(r)
	fmt.Println(string(out), err)
	out, _ = json.MarshalIndent(map[string]any{"b": 1.5, "a": []int{1, 2}, "c": nil, "d": map[string]int{}}, "", "  ")
	fmt.Println(string(out))
	var back Record
	err = json.Unmarshal([]byte(`{"id":12,"NAME":"x","items":["p","q"],"none":3,"blob":"ZXRjZA==","any":{"k":[1,true,null,"s"]},"counts":{"1":2}}`), &back)
	fmt.Println(err, back.ID, back.Name, back.Items, *back.None, string(back.Blob), back.Any, back.Counts)
	var loose any
	fmt.Println(json.Unmarshal([]byte(` {"n": 1e3, "big": 12345678901234567890} `), &loose), loose)
	for _, bad := range []string{`{"id":"no"}`, `{"id":1`, `[1,]`, ``, `{"ratio":1}x`} {
		fmt.Println(json.Unmarshal([]byte(bad), &back))
	}
	_, err = json.Marshal(math.Inf(1))
	fmt.Println(err)
	_, err = json.Marshal(make(chan int))
	fmt.Println(err)
	encoder := json.NewEncoder(os.Stdout)
	encoder.SetIndent(">", "\t")
	fmt.Println(encoder.Encode(struct {
		A int
		B string `json:"b,omitempty"`
	}{A: 1}))
	fmt.Println(json.Valid([]byte("{}")), strings.Count(string(out), "\n"))
}
