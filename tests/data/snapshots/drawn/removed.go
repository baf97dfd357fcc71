package main

import (
	"io"
	"strings"
	"unicode"
)

// keepRemoved copies the messages and fields that this release no longer has from the previous
// table into lines. Snapshots of older clusters still contain them.
func keepRemoved(lines map[string]string, previous io.Reader) {
	text, err := io.ReadAll(previous)
	if err != nil {
		panic(err)
	}
	group := ""
	for line := range strings.Lines(string(text)) {
		words := strings.Fields(line)
		if !strings.HasPrefix(line, " ") {
			group = words[0]
			continue
		}
		place := group + "\n" + words[0]
		current, exists := lines[place]
		numbers := map[string]bool{}
		for _, field := range strings.Fields(current) {
			numbers[fieldNumber(field)] = true
		}
		for _, field := range words[1:] {
			if !exists {
				current += " " + field
			} else if !numbers[fieldNumber(field)] {
				current += " " + optional(field)
			}
		}
		lines[place] = current
	}
}

func fieldNumber(field string) string {
	return strings.TrimSuffix(field, strings.TrimLeftFunc(field, unicode.IsDigit))
}

// optional changes a field's marks so that objects that don't store the field don't print it.
func optional(field string) string {
	name, kind, _ := strings.Cut(field, ":")
	kind = strings.ReplaceAll(kind, "!", "")
	if kind == "" {
		return name
	}
	isScalar := kind == "int" || kind == "bool" || kind == "bytes"
	if !isScalar && !strings.ContainsAny(kind, "*+[{") {
		kind += "*"
	}
	return name + ":" + kind
}
