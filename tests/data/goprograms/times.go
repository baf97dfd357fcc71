package main

import (
	"fmt"
	"time"
)

func main() {
	var zero time.Time
	fmt.Println(zero, zero.IsZero(), zero.Unix(), zero.Year(), zero.Weekday(), zero.YearDay())
	t := time.Date(2024, time.February, 29, 13, 4, 5, 123456000, time.UTC)
	for _, layout := range []string{time.Layout, time.ANSIC, time.UnixDate, time.RubyDate, time.RFC822, time.RFC822Z, time.RFC850,
		time.RFC1123, time.RFC1123Z, time.RFC3339, time.RFC3339Nano, time.Kitchen, time.Stamp, time.StampMilli, time.StampMicro,
		time.StampNano, time.DateTime, time.DateOnly, time.TimeOnly, "3:04pm", "Janet Monday_2006 002 __2 Z07 -07 06", "2006年01月02日 15时", "Jan. 2 5.00 .999x", "150405.000 PM"} {
		text := t.Format(layout)
		back, err := time.Parse(layout, text)
		fmt.Println(text, "|", back, err)
	}
	shanghai, err := time.LoadLocation("Asia/Shanghai")
	fmt.Println(shanghai, err, t.In(shanghai), t.In(shanghai).Format(time.RFC3339), t.In(shanghai).Location())
	york, _ := time.LoadLocation("America/New_York")
	berlin, _ := time.LoadLocation("Europe/Berlin")
	for _, at := range []time.Time{t, t.AddDate(0, 1, 1), t.AddDate(0, 6, 0), time.Unix(1710054000, 0), time.Unix(1710053999, 0), time.Unix(1711846800, 0), time.Unix(1711846799, 0)} {
		fmt.Println(at.In(york), at.In(berlin), at.In(berlin).IsDST())
	}
	fmt.Println(time.Date(2024, 3, 10, 2, 30, 0, 0, york), time.Date(2024, 11, 3, 1, 30, 0, 0, york), time.Date(2024, 7, 3, 1, 30, 0, 0, berlin).UTC())
	_, err = time.LoadLocation("Nowhere")
	fmt.Println(err)
	in, err := time.ParseInLocation(time.DateTime, "2024-05-01 08:00:00", shanghai)
	fmt.Println(in, in.UTC(), err)
	for _, bad := range [][2]string{{time.RFC3339, "2024-13-01T00:00:00Z"}, {time.RFC3339, "2024-02-30T00:00:00Z"}, {time.RFC3339, "yesterday"}, {time.RFC3339, "2024-01-01 00:00:00Z"},
		{time.DateOnly, "2024-01-01x"}, {time.Kitchen, "25:00PM"}, {time.RFC3339, "2024-01-01T00:61:00Z"}, {time.RFC3339, "2024-01-01T00:00:00"}, {time.RFC3339, ""}, {"Jan 2", "Foo 3"}, {time.RFC1123, "Mon, 02 Jan 2006 15:04:05 CET"}, {time.RFC3339, "2024-01-01T00:00:00+08:00"}, {time.RFC3339, "2024-01-01T00:00:00+25:00"}} {
		got, err := time.Parse(bad[0], bad[1])
		fmt.Println(got, err)
	}
	fmt.Println(t.Truncate(time.Hour), t.Round(time.Hour), t.Truncate(7*time.Minute), t.Round(13*time.Millisecond), t.Truncate(24*time.Hour))
	y, w := t.ISOWeek()
	fmt.Println(y, w, t.YearDay(), t.Unix(), t.UnixMilli(), t.UnixNano(), t.UnixMicro())
	y, w = time.Date(2021, 1, 3, 0, 0, 0, 0, time.UTC).ISOWeek()
	fmt.Println(y, w)
	fmt.Printf("%v %s %d %#v %+v\n", t, t, t.Month(), t, struct{ T time.Time }{t})
	fmt.Println(t.Sub(zero), zero.Sub(t), t.Sub(t.Add(-time.Second)), t.Add(-1500*time.Millisecond), t == t.UTC(), t.Equal(t.In(york)), time.Unix(0, 0).UTC(), time.Unix(-1, -5).UTC(), time.UnixMilli(-1500).UTC())
	for _, d := range []string{"1h15m30.918273645s", "1.5h", "-2m", "100", "1x", "", "1.001s", ".5s", "3000000h", "1us", "+5s", "0", "9223372036854775807ns", "1d"} {
		got, err := time.ParseDuration(d)
		fmt.Println(got, err, got.Abs())
	}
	fmt.Println(time.Month(13), time.Weekday(9), time.Duration(1234567).Round(time.Microsecond), time.FixedZone("X", 3600), time.Date(2024, 1, 1, 0, 0, 0, 0, time.FixedZone("", -5400)))
	fmt.Println(time.Date(2023, 14, -5, 25, 61, 61, 1e9, time.UTC), time.Date(-5, 1, 1, 0, 0, 0, 0, time.UTC))
}
