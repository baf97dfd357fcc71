package main

import (
	"encoding/json"
	"errors"
	"fmt"
	"strings"
	"time"
)

type State int

const (
	Idle State = iota
	Busy
)

func (s State) MarshalText() ([]byte, error) {
	if s > Busy {
		return nil, errors.New("no such state")
	}
	return []byte([]string{"idle", "busy"}[s]), nil
}

func (s *State) UnmarshalText(text []byte) error {
	switch string(text) {
	case "idle":
		*s = Idle
	case "busy":
		*s = Busy
	default:
		return fmt.Errorf("unknown state %q", text)
	}
	return nil
}

type Seconds struct{ time.Duration }

func (s Seconds) MarshalJSON() ([]byte, error) { return json.Marshal(s.String()) }
func (s *Seconds) UnmarshalJSON(b []byte) error {
	var text string
	if err := json.Unmarshal(b, &text); err != nil {
		return err
	}
	d, err := time.ParseDuration(text)
	s.Duration = d
	return err
}

type Tags map[string]string

type Base struct {
	ID      int64     `json:"id,string"`
	Created time.Time `json:"created"`
	Name    string    `json:"name"`
}

type Extra struct {
	Name  string `json:"name"`
	Notes []string
}

type hidden struct{ Shown int }

type Instance struct {
	Base
	*Extra
	hidden
	Name    string          `json:"name"`
	Addr    string          `json:"addr"`
	Tags    Tags            `json:"tags,omitempty"`
	State   State           `json:"state"`
	Timeout Seconds         `json:"timeout"`
	Wait    time.Duration   `json:"wait"`
	Raw     json.RawMessage `json:"raw,omitempty"`
	Started time.Time       `json:"started,omitzero"`
	Updated *time.Time      `json:"updated"`
	Ratio   float32         `json:"ratio,string"`
	OK      bool            `json:",string"`
	Text    string          `json:"text,string"`
	Any     any             `json:"any"`
	Err     error           `json:"err"`
	Pair    [2]int          `json:"pair"`
	Bytes   []byte          `json:"bytes"`
	ByState map[State]int   `json:"by_state"`
	ByInt   map[int]string  `json:"by_int"`
	Nested  []struct{ A, B int }
	Skip    int `json:"-"`
	Dash    int `json:"-,"`
	secret  string
	Next    *Instance `json:"next,omitempty"`
	Zero    Base      `json:"zero,omitzero"`
	Struct  struct{}  `json:"struct,omitempty"`
	Func    func()    `json:"-"`
}

func main() {
	at := time.Date(2024, 5, 6, 7, 8, 9, 120000000, time.UTC)
	in := Instance{Base: Base{ID: 12, Created: at, Name: "base"}, hidden: hidden{3}, Name: "own", Addr: "a<b>&c", Tags: Tags{"z": "1", "a": "2"},
		State: Busy, Timeout: Seconds{1500 * time.Millisecond}, Wait: time.Second, Raw: json.RawMessage(` { "x" : [ 1 , 2 ] } `), Updated: &at,
		Ratio: 0.25, OK: true, Text: "q\"u", Any: map[string]any{"n": 1, "s": []any{nil, true}}, Pair: [2]int{1, 2}, Bytes: []byte("hi"),
		ByState: map[State]int{Busy: 2, Idle: 1}, ByInt: map[int]string{10: "ten", 9: "nine"}, Nested: []struct{ A, B int }{{1, 2}}, Dash: 5}
	out, err := json.Marshal(in)
	fmt.Println(string(out), err)
	out, err = json.MarshalIndent(&in, "", "  ")
	fmt.Println(string(out), err)
	var back Instance
	err = json.Unmarshal(out, &back)
	fmt.Printf("%v %+v %v %v %v %s %v\n", err, back.Base, back.Name, back.State, back.Timeout, back.Raw, back.Updated)
	fmt.Println(back.Started.IsZero(), back.Ratio, back.OK, back.Text, back.Any, back.Pair, string(back.Bytes), back.ByState, back.ByInt, back.Nested, back.Dash, back.Tags)
	again, err := json.Marshal(back)
	fmt.Println(len(again), err)

	for _, text := range []string{
		`{"id":"x"}`, `{"id":5}`, `{"state":"gone"}`, `{"state":3}`, `{"timeout":"soon"}`, `{"timeout":3}`, `{"created":"yesterday"}`, `{"created":7}`,
		`{"addr":1.5}`, `{"tags":{"a":1}}`, `{"tags":[]}`, `{"Nested":[{"A":1},{"A":"x"}]}`, `{"pair":[1,2,3]}`, `{"pair":[9]}`, `{"bytes":"!"}`, `{"by_int":{"x":"y"}}`,
		`{"by_state":{"nope":1}}`, `{"next":{"next":{"addr":false}}}`, `{"wait":"1s"}`, `{"wait":1e3}`, `{"wait":1.5}`, `{"ratio":"abc"}`, `{"OK":"maybe"}`, `{"OK":true}`, `{"text":"plain"}`,
		`{"text":"\"in\""}`, `{"err":{}}`, `{"err":null}`, `{"any":{"a":[1,{"b":null}]}}`, `{"NAME":"up","Addr":"case"}`, `{"notes":["n"]}`, `{"zero":{"id":"1"}}`, `{"shown":4}`, `{"unknown":[{}]}`, `null`, `[]`, `"x"`, `3`,
		`{"dash":1,"-":6,"skip":7}`, `{"updated":null,"raw":null}`, `{"by_int":{"99999999999999999999":""}}`} {
		var v Instance
		err := json.Unmarshal([]byte(text), &v)
		fmt.Printf("%s → %v", text, err)
		var ute *json.UnmarshalTypeError
		if errors.As(err, &ute) {
			fmt.Printf(" [%s %s %d %s %s]", ute.Value, ute.Type, ute.Offset, ute.Struct, ute.Field)
		}
		var pe *time.ParseError
		fmt.Println(errors.As(err, &pe), v.ID, v.Addr, v.Pair, v.Any, v.Wait, v.Text, v.Name, v.Shown, v.Dash, v.Skip, v.Raw)
	}
	for _, text := range []string{``, ` `, `{`, `{"a"`, `{"a":`, `{"a":1`, `{"a":1,`, `{"a":1,}`, `{a:1}`, `{"a" 1}`, `{"a":1 "b":2}`, `[1,]`, `[1 2]`, `[`, `]`, `tru`, `trux`, `nul`, `nan`, `-`, `-x`, `01`, `1.`, `1.x`, `1e`, `1ex`,
		"\"a\nb\"", `"\x"`, `"\u12x4"`, `"abc`, `1 2`, `{} x`, `'a'`, `{"a":'b'}`, `"`, `é`, strings.Repeat("[", 3) + `"`, `[1,2`, `{"a":{"b":[1,2,{"c":}]}}`, `[true,fals]`, `{"a":1}}`} {
		var v any
		err := json.Unmarshal([]byte(text), &v)
		var se *json.SyntaxError
		if errors.As(err, &se) {
			fmt.Printf("%q → %v at %d %v\n", text, err, se.Offset, json.Valid([]byte(text)))
		} else {
			fmt.Printf("%q → %v %v\n", text, err, v)
		}
	}
	var n int
	fmt.Println(json.Unmarshal([]byte("1"), n), json.Unmarshal([]byte("1"), nil), json.Unmarshal([]byte("1"), (*int)(nil)))
	fmt.Println(json.Unmarshal([]byte("300"), new(uint8)), json.Unmarshal([]byte("-1"), new(uint)), json.Unmarshal([]byte("1"), new(chan int)), json.Unmarshal([]byte("{}"), new(map[bool]int)))
}
