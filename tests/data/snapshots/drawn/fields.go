package main

import (
	"fmt"
	"os"
	"reflect"
	"slices"
	"strconv"
	"strings"

	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/kubernetes/scheme"
)

// What nobody stores: questions to the API server, and its answers.
var asked = []string{"admission", "authentication", "authorization", "imagepolicy", "apidiscovery"}

// Types that print as something else than their fields, by the name they have in the table.
var special = map[string]string{
	"v1.Time": "Time", "v1.MicroTime": "MicroTime", "resource.Quantity": "Quantity", "v1.FieldsV1": "Raw",
	"intstr.IntOrString": "IntOrString", "runtime.RawExtension": "Raw", "v1.Verbs": "Items",
}

// stored gives the kinds that have a place in etcd.
func stored() map[schema.GroupVersionKind]reflect.Type {
	kinds := map[schema.GroupVersionKind]reflect.Type{}
	for kind, of := range scheme.Scheme.AllKnownTypes() {
		field, found := of.FieldByName("ObjectMeta")
		group, _, _ := strings.Cut(kind.Group, ".")
		if found && field.Anonymous && strings.HasPrefix(of.PkgPath(), "k8s.io/api/") && !slices.Contains(asked, group) {
			kinds[kind] = of
		}
	}
	return kinds
}

type table struct {
	groups  map[string]string // by package
	lines   map[string]string // by group and name
	waiting []reflect.Type
}

// fields prints the table: a line for each group, and below it one for each message.
func fields() {
	t := table{groups: map[string]string{"k8s.io/apimachinery/pkg/apis/meta/v1": "meta"}, lines: map[string]string{}}
	for kind, of := range stored() {
		t.groups[of.PkgPath()] = kind.GroupVersion().String()
		t.waiting = append(t.waiting, of)
	}
	for len(t.waiting) > 0 {
		of := t.waiting[0]
		t.waiting = t.waiting[1:]
		place := t.groups[of.PkgPath()] + "\n" + of.Name()
		if _, done := t.lines[place]; !done {
			t.lines[place] = ""
			t.lines[place] = t.message(of)
		}
	}
	keepRemoved(t.lines, os.Stdin)
	places, group := []string{}, ""
	for place := range t.lines {
		places = append(places, place)
	}
	slices.Sort(places)
	for _, place := range places {
		own, name, _ := strings.Cut(place, "\n")
		if own != group {
			fmt.Println(own)
			group = own
		}
		fmt.Println("", name+t.lines[place])
	}
}

func (t *table) message(of reflect.Type) (line string) {
	for i := range of.NumField() {
		field := of.Field(i)
		wire := strings.Split(field.Tag.Get("protobuf"), ",")
		if len(wire) < 2 {
			if field.Name != "TypeMeta" && field.Name != "NamespacedName" {
				panic(of.String() + " has no number for " + field.Name)
			}
			continue
		}
		name, rest, _ := strings.Cut(field.Tag.Get("json"), ",")
		marks := ""
		kind := field.Type
		if kind.Kind() == reflect.Pointer {
			marks, kind = "*", kind.Elem()
		}
		switch {
		case name == "" && (strings.Contains(rest, "inline") || field.Anonymous):
			marks += "+"
		case strings.Contains(rest, "omitzero"):
		case !strings.Contains(rest, "omitempty") || kind.Kind() == reflect.Struct && marks == "":
			marks += "!"
		}
		text := t.kind(kind, of)
		if text+marks != "" {
			text = ":" + text + marks
		}
		line += " " + wire[1] + name + text
	}
	return line
}

func (t *table) kind(of, within reflect.Type) string {
	if name := special[of.String()]; name != "" {
		return name
	}
	if of.Name() == "ExtraValue" {
		return "Items"
	}
	switch of.Kind() {
	case reflect.String:
		return ""
	case reflect.Bool:
		return "bool"
	case reflect.Int32, reflect.Int64:
		return "int"
	case reflect.Map:
		return "{}" + t.kind(of.Elem(), within)
	case reflect.Slice:
		if of.Elem().Kind() == reflect.Uint8 {
			return "bytes"
		}
		return "[]" + t.kind(of.Elem(), within)
	case reflect.Struct:
		for i := range 2 {
			of := []reflect.Type{of, reflect.PointerTo(of)}[i]
			if _, prints := of.MethodByName("MarshalJSON"); prints {
				panic(of.String() + " prints itself")
			}
		}
		t.waiting = append(t.waiting, of)
		if of.PkgPath() == within.PkgPath() {
			return of.Name()
		}
		return t.groups[of.PkgPath()] + "." + of.Name()
	}
	panic(of.String() + " is " + strconv.Itoa(int(of.Kind())))
}
