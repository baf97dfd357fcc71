package main

import (
	"flag"
	"fmt"
	"log"
	"os"
	"strconv"
	"strings"
	"time"
)

var (
	endpoints = flag.String("endpoints", "127.0.0.1:2379", "comma separated `list`")
	count     = flag.Int("n", 3, "how many")
	verbose   bool
	wait      time.Duration
)

func init() {
	flag.BoolVar(&verbose, "v", false, "say more")
	flag.DurationVar(&wait, "wait", 1500*time.Millisecond, "how long")
}

func main() {
	flag.Parse()
	fmt.Println(*endpoints, *count, verbose, wait, flag.NArg(), flag.Args())
	set := flag.NewFlagSet("tool", flag.ContinueOnError)
	set.SetOutput(os.Stdout)
	port := set.Uint("port", 80, "port")
	fmt.Println(set.Parse([]string{"-port=8080", "rest", "-x"}), *port, set.Args())
	fmt.Println(set.Parse([]string{"-port", "many"}))
	fmt.Println(set.Parse([]string{"-nope"}))
	fmt.Println(os.Getenv("NO_SUCH_NAME") == "", len(os.Args))
	n, err := strconv.Atoi("12a")
	fmt.Println(n, err)
	_, err = strconv.ParseInt("300", 10, 8)
	fmt.Println(err)
	f, _ := strconv.ParseFloat("2.50", 64)
	b, err := strconv.ParseBool("maybe")
	fmt.Println(f, b, err, strconv.Quote("a\tb\"世\x00"), strconv.FormatInt(-255, 16))
	fmt.Println(strings.Fields("  a b  c "), strings.Split("a,b,,c", ","), strings.TrimSuffix("key.json", ".json"), strings.Repeat("ab", 3))
	fmt.Println(strings.Title("etcd"), strings.EqualFold("Go", "GO"), strings.Index("chicken", "ken"), strings.Replace("oink oink oink", "k", "ky", 2))
	var sb strings.Builder
	for i := 3; i > 0; i-- {
		fmt.Fprintf(&sb, "%d...", i)
	}
	sb.WriteByte('!')
	fmt.Println(sb.String(), sb.Len())
	at := time.Date(2021, time.April, 10, 7, 54, 16, 37e6, time.UTC)
	fmt.Println(at, at.Format("2006-01-02 15:04:05.000"), at.Weekday(), at.YearDay(), at.Add(36*time.Hour).Format(time.RFC3339), at.Unix())
	parsed, err := time.Parse("2006-01-02", "2021-04-10")
	fmt.Println(at.Sub(parsed), err, time.Duration(1234567890), parsed.Before(at))
	_, err = time.ParseDuration("5 s")
	fmt.Println(err)
	log.SetFlags(0)
	log.SetPrefix("tool: ")
	log.Printf("%05.1f|%-6s|%6s|%+d|%x|%X|%#x|%08b|%c|%U", 3.14159, "ab", "cd", 5, "hi", 255, 255, 5, 'x', '世')
	log.Panicln("the end")
}
