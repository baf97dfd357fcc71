// Rules and columns out of tags.
package main

import (
	"errors"
	"fmt"
	"reflect"
	"strconv"
	"strings"
)

type User struct {
	Name  string `validate:"required,min=3" db:"name"`
	Email string `validate:"email" db:"mail"`
	Age   int    `validate:"min=18,max=99" db:"age,omitempty"`
	Tags  []string
	note  string
}

type FieldError struct{ Field, Rule string }

func (e FieldError) Error() string { return e.Field + " breaks " + e.Rule }

func Validate(v any) error {
	rv := reflect.ValueOf(v)
	if rv.Kind() == reflect.Ptr {
		rv = rv.Elem()
	}
	if rv.Kind() != reflect.Struct {
		return fmt.Errorf("want a struct, got %s", rv.Kind())
	}
	var errs []error
	t := rv.Type()
	for i := 0; i < rv.NumField(); i++ {
		f := t.Field(i)
		tag, ok := f.Tag.Lookup("validate")
		if !ok {
			continue
		}
		for _, rule := range strings.Split(tag, ",") {
			name, arg, _ := strings.Cut(rule, "=")
			n, _ := strconv.Atoi(arg)
			fv := rv.Field(i)
			bad := false
			switch name {
			case "required":
				bad = fv.IsZero()
			case "min", "max":
				var size int64
				switch fv.Kind() {
				case reflect.String:
					size = int64(fv.Len())
				case reflect.Int, reflect.Int64:
					size = fv.Int()
				}
				bad = name == "min" && size < int64(n) || name == "max" && size > int64(n)
			case "email":
				bad = !strings.Contains(fv.String(), "@")
			}
			if bad {
				errs = append(errs, FieldError{f.Name, rule})
			}
		}
	}
	return errors.Join(errs...)
}

func insert(table string, v any) (string, []any) {
	rv := reflect.Indirect(reflect.ValueOf(v))
	var cols []string
	var args []any
	for i := range rv.NumField() {
		if col := rv.Type().Field(i).Tag.Get("db"); col != "" {
			cols = append(cols, strings.Split(col, ",")[0])
			args = append(args, rv.Field(i).Interface())
		}
	}
	return fmt.Sprintf("INSERT INTO %s (%s) VALUES (%s)", table, strings.Join(cols, ", "), strings.TrimSuffix(strings.Repeat("?, ", len(cols)), ", ")), args
}

func fill(v any, values map[string]string) error {
	rv := reflect.ValueOf(v).Elem()
	for name, s := range values {
		f := rv.FieldByName(name)
		if !f.IsValid() || !f.CanSet() {
			return fmt.Errorf("no field %s", name)
		}
		switch f.Kind() {
		case reflect.String:
			f.SetString(s)
		case reflect.Int:
			n, err := strconv.ParseInt(s, 10, 64)
			if err != nil {
				return err
			}
			f.SetInt(n)
		}
	}
	return nil
}

func main() {
	u := User{Name: "Al", Email: "al", Age: 17, note: "x"}
	fmt.Println(Validate(u))
	fmt.Println(Validate(&User{"Alice", "a@b.c", 30, nil, ""}), Validate(3))
	fmt.Println(insert("users", &u))
	fmt.Println(fill(&u, map[string]string{"Name": "Bob", "Age": "44"}), u)
	fmt.Println(fill(&u, map[string]string{"Nope": ""}), fill(&u, map[string]string{"note": ""}))
	for _, v := range []any{1, "s", 2.5, []int{1}, map[string]int{"a": 1}, u, &u, nil, Validate, true} {
		t := reflect.TypeOf(v)
		if t == nil {
			fmt.Println("nil type")
			continue
		}
		fmt.Printf("%v %v %q; ", t, t.Kind(), t.Name())
	}
	fmt.Println()
	m := reflect.ValueOf(map[string]int{"b": 2})
	for _, k := range m.MapKeys() {
		fmt.Println(k, m.MapIndex(k))
	}
	s := reflect.ValueOf([]int{4, 5})
	for i := 0; i < s.Len(); i++ {
		fmt.Print(s.Index(i).Int(), " ")
	}
	fmt.Println(reflect.DeepEqual([]int{1}, []int{1}))
}
