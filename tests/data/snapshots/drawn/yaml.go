package main

import (
	"encoding/json"
	"fmt"
	"math/rand"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"
)

// Pieces that YAML reads as something else than text, alone or side by side. U+0085 is missing:
// kubectl loses it, for it reads the object's JSON as YAML.
var pieces = []string{
	"a", "b c", " ", "  ", "\n", "\n\n", "\t", ":", ": ", " #", "#", "-", "- ", "?", "? ", ",", "[", "]", "{", "}", "&", "*",
	"!", "|", ">", "'", `"`, "%", "@", "`", "\\", "=", "~", "<<", "null", "Null", "true", "True", "yes", "No", "on", "OFF", "y", "N",
	"0", "1", "10", "0x1f", "0o7", "017", "0b1", "08", "1_000", "-1", "+1", ".5", "1.", "1e3", "1E-3", ".inf", "-.Inf", ".NaN", "12:30", "1:2:3",
	"2026-12-22", "2026-12-22T19:58:23Z", "2026-12-22 19:58:23", "2026-1-2", "---", "...", "é", "键", "😀", "\u00a0", "\u2028", "\u2029", "\ufeff",
	"\x00", "\x07", "\x1b", "\x7f", "\r", "\r\n", "/", "web:1.2", "https://a/b?c=d#e", "{{ .Values }}", "100m", "system:node",
	"a long line that goes on and on, with words enough to be folded if anybody folds lines at eighty columns",
}

// Numbers as they stand in the JSON of a custom resource.
var numbers = []string{
	"0", "-1", "1.0", "1.5", "-0.25", "1e3", "1e21", "1.5e300", "1e-7", "0.0001", "0.00001", "123456.5", "1234567.5", "12345678", "9007199254740993",
	"9223372036854775807", "9223372036854775808", "100000000000000000000", "1e20", "1e6", "3.14159265358979", "-1e-10", "0.1", "1000000.0", "-0.0",
}

func show(value any) {
	text, err := json.Marshal(map[string]any{"apiVersion": "v1", "kind": "A", "value": value})
	if err != nil {
		panic(err)
	}
	// As an object comes to kubectl, and as that prints it.
	var object unstructured.Unstructured
	if err := object.UnmarshalJSON(text); err != nil {
		panic(err)
	}
	printed, err := yaml.Marshal(&object)
	if err != nil {
		return // Some texts are refused; what then stands in YAML is nobody's business.
	}
	said, _ := json.Marshal(string(printed))
	fmt.Printf("%s\t%s\n", text, said)
}

func yamls() {
	for _, number := range numbers {
		show(json.Number(number))
	}
	for _, piece := range pieces {
		show(piece)
		show(map[string]any{piece: 1})
	}
	show([]any{})
	show(map[string]any{})
	show([]any{[]any{1, []any{"a\nb"}}, map[string]any{"a": nil, "b": []any{map[string]any{"c": true, "d": "x\n"}}}, []any{}, map[string]any{}})
	show(map[string]any{"a10": 1, "a9": 1, "A1": 1, "a": 1, "a-b": 1, "a.b": 1, "a/b": 1, "1": 1, "10": 1, "9": 1, "a010": 1, "a10b": 1, "ab": 1, "é": 1, "a09": 1, "": 1, "_": 1, "Z": 1, "a1.2": 1, "a1.10": 1, "键": 1})
	dice := rand.New(rand.NewSource(2))
	draw := func() (text string) {
		for range 1 + dice.Intn(5) {
			text += pieces[dice.Intn(len(pieces))]
		}
		return text
	}
	for range 1200 {
		show([]any{draw(), map[string]any{draw(): draw(), draw(): []any{draw()}}})
	}
}
