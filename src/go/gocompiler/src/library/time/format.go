package time

import "strconv"

const (
	Layout      = "01/02 03:04:05PM '06 -0700"
	ANSIC       = "Mon Jan _2 15:04:05 2006"
	UnixDate    = "Mon Jan _2 15:04:05 MST 2006"
	RubyDate    = "Mon Jan 02 15:04:05 -0700 2006"
	RFC822      = "02 Jan 06 15:04 MST"
	RFC822Z     = "02 Jan 06 15:04 -0700"
	RFC850      = "Monday, 02-Jan-06 15:04:05 MST"
	RFC1123     = "Mon, 02 Jan 2006 15:04:05 MST"
	RFC1123Z    = "Mon, 02 Jan 2006 15:04:05 -0700"
	RFC3339     = "2006-01-02T15:04:05Z07:00"
	RFC3339Nano = "2006-01-02T15:04:05.999999999Z07:00"
	Kitchen     = "3:04PM"
	Stamp       = "Jan _2 15:04:05"
	StampMilli  = "Jan _2 15:04:05.000"
	StampMicro  = "Jan _2 15:04:05.000000"
	StampNano   = "Jan _2 15:04:05.000000000"
	DateTime    = "2006-01-02 15:04:05"
	DateOnly    = "2006-01-02"
	TimeOnly    = "15:04:05"
)

// pieces are what a layout can name, by how they begin; longer ones first.
var pieces = map[byte][]string{
	'J': {"January", "Jan"}, 'M': {"Monday", "Mon", "MST"},
	'0': {"002", "01", "02", "03", "04", "05", "06"}, '1': {"15", "1"}, '2': {"2006", "2"},
	'3': {"3"}, '4': {"4"}, '5': {"5"}, '_': {"_2", "__2"}, 'P': {"PM"}, 'p': {"pm"},
	'-': {"-070000", "-07:00:00", "-0700", "-07:00", "-07"},
	'Z': {"Z070000", "Z07:00:00", "Z0700", "Z07:00", "Z07"},
}

// next cuts a layout before and behind the first piece that it names.
func next(layout string) (before, piece, rest string) {
	for i := 0; i < len(layout); i++ {
		c := layout[i]
		if c >= '6' && c <= '9' || c >= 'a' && c != 'p' && c != '_' {
			continue
		}
		if (c == '.' || c == ',') && i+1 < len(layout) && (layout[i+1] == '0' || layout[i+1] == '9') {
			n := i + 1
			for n < len(layout) && layout[n] == layout[i+1] {
				n++
			}
			if n == len(layout) || layout[n] < '0' || layout[n] > '9' {
				return layout[:i], layout[i:n], layout[n:]
			}
			continue
		}
		for _, it := range pieces[c] {
			end := i + len(it)
			if end > len(layout) || layout[i:end] != it {
				continue
			}
			// A word that goes on is another one; a year may stand behind a line.
			if len(it) == 3 && it[2] != 'T' && c >= 'J' && c <= 'M' && end < len(layout) && layout[end] >= 'a' && layout[end] <= 'z' {
				continue
			}
			if it == "_2" && end+3 <= len(layout) && layout[end:end+3] == "006" {
				return layout[:i+1], "2006", layout[end+3:]
			}
			return layout[:i], it, layout[end:]
		}
	}
	return layout, "", ""
}

func padded(n, width int, with string) string {
	text := strconv.Itoa(n)
	for len(text) < width {
		text = with + text
	}
	return text
}

func (t Time) fraction(piece string) string {
	digits := padded(t.Nanosecond(), 9, "0")[:min(len(piece)-1, 9)]
	for piece[1] == '9' && digits != "" && digits[len(digits)-1] == '0' {
		digits = digits[:len(digits)-1]
	}
	if digits == "" {
		return ""
	}
	return piece[:1] + digits
}

// zone is an offset as a piece writes it: -07:00, or Z without one.
func zone(piece string, offset int) string {
	if offset == 0 && piece[0] == 'Z' {
		return "Z"
	}
	sign := "+"
	if offset < 0 {
		sign, offset = "-", -offset
	}
	text := sign + padded(offset/3600, 2, "0")
	for i, part := range []int{offset / 60 % 60, offset % 60} {
		if between := len(piece) == 6 || len(piece) == 9; between && 3+i*3 < len(piece) {
			text += ":" + padded(part, 2, "0")
		} else if !between && 3+i*2 < len(piece) {
			text += padded(part, 2, "0")
		}
	}
	return text
}

// shown is what a piece stands for.
func (t Time) shown(piece string) string {
	switch piece[0] {
	case '.', ',':
		return t.fraction(piece)
	case '-', 'Z':
		_, offset := t.Zone()
		return zone(piece, offset)
	case 'P', 'p':
		half := (t.Hour() / 12) * 2
		return map[byte]string{'P': "AMPM", 'p': "ampm"}[piece[0]][half : half+2]
	}
	switch piece {
	case "15":
		return padded(t.Hour(), 2, "0")
	case "03", "3":
		return padded((t.Hour()+11)%12+1, len(piece), "0")
	case "04", "4":
		return padded(t.Minute(), len(piece), "0")
	case "05", "5":
		return padded(t.Second(), len(piece), "0")
	case "Monday":
		return t.Weekday().String()
	case "Mon":
		return t.Weekday().String()[:3]
	case "002":
		return padded(t.YearDay(), 3, "0")
	case "__2":
		return padded(t.YearDay(), 3, " ")
	case "MST":
		name, offset := t.Zone()
		if name == "" {
			return zone("-0700", offset)
		}
		return name
	}
	year, month, day := t.Date()
	switch piece {
	case "2006":
		if year < 0 {
			return "-" + padded(-year, 4, "0")
		}
		return padded(year, 4, "0")
	case "06":
		return padded(year%100, 2, "0")
	case "January":
		return month.String()
	case "Jan":
		return month.String()[:3]
	case "01", "1":
		return padded(int(month), len(piece), "0")
	case "_2":
		return padded(day, 2, " ")
	}
	return padded(day, len(piece), "0")
}

func (t Time) Format(layout string) string {
	text := ""
	for {
		before, piece, rest := next(layout)
		text += before
		if piece == "" {
			return text
		}
		text += t.shown(piece)
		layout = rest
	}
}

func (t Time) AppendFormat(b []byte, layout string) []byte { return append(b, t.Format(layout)...) }

func (t Time) String() string { return t.Format("2006-01-02 15:04:05.999999999 -0700 MST") }

func (t Time) GoString() string {
	year, month, day := t.Date()
	text := "time.Date(" + strconv.Itoa(year) + ", time." + month.String()
	hour, min, sec := t.Clock()
	for _, n := range []int{day, hour, min, sec, t.Nanosecond()} {
		text += ", " + strconv.Itoa(n)
	}
	switch loc := t.Location(); loc {
	case UTC:
		return text + ", time.UTC)"
	case Local:
		return text + ", time.Local)"
	default:
		return text + ", time.Location(" + strconv.Quote(loc.name) + "))"
	}
}
