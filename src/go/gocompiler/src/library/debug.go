// Package debug: where a program stands. Nothing here measures its memory.
package debug

import (
	"os"
	"strconv"
)

func caller(n int) (function string, line int)

func Stack() []byte {
	text := "goroutine 1 [running]:\n"
	for n := 0; ; n++ {
		function, line := caller(n)
		if line == 0 {
			return []byte(text)
		}
		text += function + "(...)\n\t" + os.Args[0] + ":" + strconv.Itoa(line) + "\n"
	}
}

func PrintStack() { os.Stderr.Write(Stack()) }

func FreeOSMemory()                    {}
func SetMaxThreads(threads int) int    { return 10000 }
func SetMemoryLimit(limit int64) int64 { return 1<<63 - 1 }

var percent = 100

func SetGCPercent(n int) (before int) {
	before, percent = percent, n
	return
}
