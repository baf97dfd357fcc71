package main

import (
	"bytes"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"math/rand"
	"reflect"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/serializer/protobuf"
	"k8s.io/client-go/kubernetes/scheme"
)

// filler draws objects, and knows which fields it filled.
type filler struct {
	*rand.Rand
	seen map[string]bool
	news bool
}

// What fields of these types may hold; other texts would be refused.
var drawn = map[string][]string{
	"resource.Quantity":    {`"0"`, `"100m"`, `"1500Mi"`, `"2"`, `"1e3"`, `"0.5"`, `"-1"`, `"1.5Gi"`, `"128974848"`, `"12e6"`, `"100u"`},
	"v1.Time":              {`null`, `"2026-12-22T19:58:23Z"`, `"1969-01-01T00:00:00Z"`, `"2024-02-29T23:59:59Z"`, `"0999-03-01T00:00:00Z"`},
	"v1.MicroTime":         {`null`, `"2026-12-22T19:58:23.000001Z"`, `"2100-03-01T00:00:00.120000Z"`, `"1969-12-31T23:59:59.500000Z"`},
	"v1.FieldsV1":          {`{}`, `{"f:metadata":{"f:labels":{".":{},"f:app":{}}}}`},
	"runtime.RawExtension": {`{"apiVersion":"shop.example/v1","kind":"Order","n":[1,2.5,null]}`, `{}`},
	"intstr.IntOrString":   {`80`, `"http"`, `"25%"`, `0`, `-1`, `""`},
}

var texts = []string{"", "a", "web", "shop.example/part", "two\nlines\n", "<b>&\u2028", "键", "\x7f\t"}

// fill gives a place a drawn value; the deeper, the less.
func (f *filler) fill(place reflect.Value, name string, depth int) {
	of := place.Type()
	if all := drawn[of.String()]; all != nil {
		text := all[f.Intn(len(all))]
		if err := json.Unmarshal([]byte(text), place.Addr().Interface()); err != nil {
			panic(err)
		}
		f.found(name)
		f.found(of.String() + text)
		return
	}
	switch of.Kind() {
	case reflect.String:
		place.SetString(texts[f.Intn(len(texts))])
	case reflect.Bool:
		place.SetBool(f.Intn(2) == 0)
	case reflect.Int32, reflect.Int64:
		place.SetInt([]int64{0, 1, -1, 300, 1<<31 - 1}[f.Intn(5)])
	case reflect.Pointer:
		if f.Intn(5) > depth/2 {
			place.Set(reflect.New(of.Elem()))
			f.fill(place.Elem(), name+"*", depth+1)
		}
	case reflect.Slice:
		if n := f.Intn(3); n > 0 && f.Intn(6) > depth/2 {
			place.Set(reflect.MakeSlice(of, n, n))
			for i := range n {
				f.fill(place.Index(i), name+"[]", depth+1)
			}
		}
	case reflect.Uint8:
		place.SetUint(uint64(f.Intn(256)))
	case reflect.Map:
		if n := f.Intn(3); n > 0 {
			place.Set(reflect.MakeMap(of))
			for range n {
				key, value := reflect.New(of.Key()).Elem(), reflect.New(of.Elem()).Elem()
				f.fill(key, name, depth)
				f.fill(value, name+"{}", depth+1)
				place.SetMapIndex(key, value)
			}
		}
	case reflect.Struct:
		for i := range of.NumField() {
			if of.Field(i).Tag.Get("protobuf") != "" {
				f.fill(place.Field(i), of.String()+"."+of.Field(i).Name, depth+1)
			}
		}
		return
	}
	if !place.IsZero() {
		f.found(name)
	}
}

func (f *filler) found(what string) {
	if !f.seen[what] {
		f.seen[what], f.news = true, true
	}
}

// objects prints a line for each drawn object that shows a field or a value for the first time:
// what etcd holds in base64, and the object's JSON.
func objects() {
	wire := protobuf.NewSerializer(scheme.Scheme, scheme.Scheme)
	f := filler{rand.New(rand.NewSource(1)), map[string]bool{}, false}
	kinds := []string{}
	types := map[string]reflect.Type{}
	for kind, of := range stored() {
		name := kind.GroupVersion().String() + " " + kind.Kind
		kinds, types[name] = append(kinds, name), of
	}
	slices.Sort(kinds)
	for _, name := range kinds {
		for range 25 {
			object := reflect.New(types[name])
			f.news = false
			f.fill(object.Elem(), name, 0)
			if !f.news {
				continue
			}
			version, kind, _ := strings.Cut(name, " ")
			object.Elem().FieldByName("APIVersion").SetString(version)
			object.Elem().FieldByName("Kind").SetString(kind)
			var value bytes.Buffer
			if err := wire.Encode(object.Interface().(runtime.Object), &value); err != nil {
				panic(err)
			}
			again, _, err := wire.Decode(value.Bytes(), nil, nil)
			if err != nil {
				panic(err)
			}
			again.GetObjectKind().SetGroupVersionKind(object.Interface().(runtime.Object).GetObjectKind().GroupVersionKind())
			text, err := json.Marshal(again)
			if err != nil {
				panic(err)
			}
			fmt.Println(base64.StdEncoding.EncodeToString(value.Bytes()), string(text))
		}
	}
}
