package time

import "strconv"

type Month int

var months = []string{"January", "February", "March", "April", "May", "June", "July", "August",
	"September", "October", "November", "December"}

const (
	January Month = 1 + iota
	February
	March
	April
	May
	June
	July
	August
	September
	October
	November
	December
)

func (m Month) String() string {
	if m < January || m > December {
		return "%!Month(" + strconv.Itoa(int(m)) + ")"
	}
	return months[m-1]
}

type Weekday int

var days = []string{"Sunday", "Monday", "Tuesday", "Wednesday", "Thursday", "Friday", "Saturday"}

const (
	Sunday Weekday = iota
	Monday
	Tuesday
	Wednesday
	Thursday
	Friday
	Saturday
)

func (d Weekday) String() string {
	if d < Sunday || d > Saturday {
		return "%!Weekday(" + strconv.Itoa(int(d)) + ")"
	}
	return days[d]
}

// Time counts seconds since the year 1, where a variable begins; none is UTC's own place.
type Time struct {
	sec  int64
	nsec int64
	loc  *Location
}

// epoch is when 1970 began.
const epoch = 62135596800

func floor(n, unit int64) int64 {
	if n%unit < 0 {
		return n/unit - 1
	}
	return n / unit
}

func at(sec, nsec int64, loc *Location) Time {
	if loc == UTC {
		loc = nil
	}
	if nsec < 0 || nsec >= 1e9 {
		more := floor(nsec, 1e9)
		sec, nsec = sec+more, nsec-more*1e9
	}
	return Time{sec, nsec, loc}
}

func Now() Time {
	ns := clock()
	return Time{ns/1e9 + epoch, ns % 1e9, Local}
}

func Unix(sec int64, nsec int64) Time { return at(sec+epoch, nsec, Local) }
func UnixMilli(msec int64) Time       { return Unix(msec/1e3, msec%1e3*1e6) }
func UnixMicro(usec int64) Time       { return Unix(usec/1e6, usec%1e6*1e3) }

func (t Time) Unix() int64      { return t.sec - epoch }
func (t Time) UnixNano() int64  { return t.Unix()*1e9 + t.nsec }
func (t Time) UnixMilli() int64 { return t.Unix()*1e3 + t.nsec/1e6 }
func (t Time) UnixMicro() int64 { return t.Unix()*1e6 + t.nsec/1e3 }

func (t Time) Add(d Duration) Time { return at(t.sec+int64(d)/1e9, t.nsec+int64(d)%1e9, t.loc) }

func (t Time) Sub(u Time) Duration {
	const most = 9223372035
	switch sec := t.sec - u.sec; {
	case sec > most:
		return 1<<63 - 1
	case sec < -most:
		return -1 << 63
	default:
		return Duration(sec*1e9 + t.nsec - u.nsec)
	}
}

func (t Time) Compare(u Time) int {
	switch {
	case t.sec < u.sec || t.sec == u.sec && t.nsec < u.nsec:
		return -1
	case t.sec == u.sec && t.nsec == u.nsec:
		return 0
	}
	return 1
}

func (t Time) After(u Time) bool  { return t.Compare(u) > 0 }
func (t Time) Before(u Time) bool { return t.Compare(u) < 0 }
func (t Time) Equal(u Time) bool  { return t.sec == u.sec && t.nsec == u.nsec }
func (t Time) IsZero() bool       { return t.sec == 0 && t.nsec == 0 }

// over is what lies behind the last whole d since the year 1.
func (t Time) over(d Duration) Duration {
	if d <= 0 {
		return 0
	}
	rest, sec := uint64(0), uint64(t.sec)
	for bit := 63; bit >= 0; bit-- {
		rest = rest * 2 % uint64(d)
		if sec>>uint(bit)&1 == 1 {
			rest = (rest + 1e9) % uint64(d)
		}
	}
	return Duration((rest + uint64(t.nsec)) % uint64(d))
}

func (t Time) Truncate(d Duration) Time { return t.Add(-t.over(d)) }

func (t Time) Round(d Duration) Time {
	r := t.over(d)
	if r+r < d {
		return t.Add(-r)
	}
	return t.Add(d - r)
}

// local counts seconds as the clocks of its place do.
func (t Time) local() int64 {
	if t.loc == nil {
		return t.sec
	}
	_, offset, _ := t.loc.at(t.Unix())
	return t.sec + offset
}

// part is one hand of the clock.
func (t Time) part(unit, of int64) int { return int((floor(t.local(), unit)%of + of) % of) }

func (t Time) Nanosecond() int  { return int(t.nsec) }
func (t Time) Second() int      { return t.part(1, 60) }
func (t Time) Minute() int      { return t.part(60, 60) }
func (t Time) Hour() int        { return t.part(3600, 24) }
func (t Time) Weekday() Weekday { return Weekday((t.part(86400, 7) + 1) % 7) }
func (t Time) Year() int        { y, _, _ := t.Date(); return y }
func (t Time) Month() Month     { _, m, _ := t.Date(); return m }
func (t Time) Day() int         { _, _, d := t.Date(); return d }

func (t Time) YearDay() int {
	return int(floor(t.local(), 86400)-floor(Date(t.Year(), January, 1, 0, 0, 0, 0, UTC).sec, 86400)) + 1
}

func (t Time) Clock() (hour, min, sec int) {
	n := t.part(1, 86400)
	return n / 3600, n / 60 % 60, n % 60
}

// ISOWeek is that of the week's Thursday.
func (t Time) ISOWeek() (year, week int) {
	thursday := t.AddDate(0, 0, 4-(int(t.Weekday())+6)%7-1)
	return thursday.Year(), (thursday.YearDay()-1)/7 + 1
}

func (t Time) AddDate(years, months, days int) Time {
	year, month, day := t.Date()
	hour, min, sec := t.Clock()
	return Date(year+years, month+Month(months), day+days, hour, min, sec, t.Nanosecond(), t.Location())
}

// Date takes values beyond their range, too: October 32 is November 1.
func Date(year int, month Month, day, hour, min, sec, nsec int, loc *Location) Time {
	if loc == nil {
		panic("time: missing Location in call to Date")
	}
	m := int(month) - 1
	year += m / 12
	if m %= 12; m < 0 {
		m += 12
		year--
	}
	// Years begin in March: the leap day comes last.
	if m < 2 {
		year--
	}
	m = (m + 10) % 12
	era := int(floor(int64(year), 400))
	y := year - era*400
	days := era*146097 + y*365 + y/4 - y/100 + (153*m+2)/5 + day - 307
	unix := int64(days)*86400 + int64(hour)*3600 + int64(min)*60 + int64(sec) - epoch
	_, offset, _ := loc.at(unix)
	if _, then, _ := loc.at(unix - offset); then != offset {
		offset = then
	}
	return at(unix-offset+epoch, int64(nsec), loc)
}

func (t Time) Date() (year int, month Month, day int) {
	n := int(floor(t.local(), 86400)) + 306
	era := int(floor(int64(n), 146097))
	n -= era * 146097
	y := (n - n/1460 + n/36524 - n/146096) / 365
	n -= 365*y + y/4 - y/100
	m := (5*n + 2) / 153
	day = n - (153*m+2)/5 + 1
	if m < 10 {
		month = Month(m + 3)
	} else {
		month = Month(m - 9)
	}
	year = y + era*400
	if month <= 2 {
		year++
	}
	return
}
