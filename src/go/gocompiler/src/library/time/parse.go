package time

import (
	"errors"
	"strconv"
)

type ParseError struct {
	Layout, Value, LayoutElem, ValueElem, Message string
}

func (e *ParseError) Error() string {
	text := "parsing time " + strconv.Quote(e.Value)
	if e.Message != "" {
		return text + e.Message
	}
	return text + " as " + strconv.Quote(e.Layout) + ": cannot parse " + strconv.Quote(e.ValueElem) + " as " + strconv.Quote(e.LayoutElem)
}

// parser reads a text as a layout says.
type parser struct {
	rest                                   string
	year, month, day, hour, min, sec, nsec int
	yearDay                                int
	half                                   byte
	// Who says an offset may have named a place besides.
	utc, hasOffset bool
	offset         int
	zone           string
	wrong          string
}

func digit(s string, i int) bool { return i < len(s) && s[i] >= '0' && s[i] <= '9' }

// number takes digits: at most so many, and so many if they are fixed.
func (p *parser) number(most int, fixed bool) (value int, ok bool) {
	n := 0
	for n < most && digit(p.rest, n) {
		value = value*10 + int(p.rest[n]-'0')
		n++
	}
	if n == 0 || fixed && n < most {
		return 0, false
	}
	p.rest = p.rest[n:]
	return value, true
}

// name takes one of several names, or the first letters of one, large or small.
func (p *parser) name(all []string, letters int) (int, bool) {
	for i, it := range all {
		if letters > 0 {
			it = it[:letters]
		}
		same := len(p.rest) >= len(it)
		for at := 0; same && at < len(it); at++ {
			same = p.rest[at]|0x20 == it[at]|0x20
		}
		if same {
			p.rest = p.rest[len(it):]
			return i, true
		}
	}
	return 0, false
}

func (p *parser) fraction(digits int) {
	unit := 100000000
	p.nsec = 0
	for i := 1; i <= digits; i++ {
		p.nsec += int(p.rest[i]-'0') * unit
		unit /= 10
	}
	p.rest = p.rest[digits+1:]
}

func (p *parser) within(value, least, most int, what string) int {
	if value < least || value > most {
		p.wrong = ": " + what + " out of range"
	}
	return value
}

// east takes an offset: hours, minutes and seconds with a sign.
func (p *parser) east(piece string) bool {
	if len(p.rest) < len(piece) || p.rest[0] != '+' && p.rest[0] != '-' {
		return false
	}
	negative := p.rest[0] == '-'
	p.rest, p.hasOffset, p.offset = p.rest[1:], true, 0
	unit, names := 3600, []string{"hour", "minute", "second"}
	for i := 1; i < len(piece); i += 2 {
		if piece[i] == ':' {
			if p.rest[0] != ':' {
				return false
			}
			p.rest = p.rest[1:]
			i++
		}
		n, ok := p.number(2, true)
		if !ok {
			return false
		}
		most := 60
		if unit == 3600 {
			most = 24
		}
		p.offset += p.within(n, 0, most, "time zone offset "+names[0]) * unit
		unit, names = unit/60, names[1:]
	}
	if negative {
		p.offset = -p.offset
	}
	return true
}

// short takes the short name of a zone.
func (p *parser) short() bool {
	if len(p.rest) >= 3 && p.rest[:3] == "UTC" {
		p.rest, p.utc = p.rest[3:], true
		return true
	}
	n := 0
	if p.rest != "" && (p.rest[0] == '+' || p.rest[0] == '-') {
		n = 1
		for digit(p.rest, n) {
			n++
		}
		p.zone, p.rest = p.rest[:n], p.rest[n:]
		return n > 1
	}
	for n < 6 && n < len(p.rest) && p.rest[n] >= 'A' && p.rest[n] <= 'Z' {
		n++
	}
	if n < 3 || n > 5 || n > 3 && p.rest[n-1] != 'T' {
		return false
	}
	if p.rest[:n] == "GMT" && len(p.rest) > 4 && (p.rest[3] == '+' || p.rest[3] == '-') {
		for n = 4; digit(p.rest, n); n++ {
		}
		hours, _ := strconv.Atoi(p.rest[3:n])
		p.offset = hours * 3600
	}
	p.zone, p.rest = p.rest[:n], p.rest[n:]
	return true
}

// piece takes what a piece stands for; rest is what the layout has behind it.
func (p *parser) piece(it, rest string) (ok bool) {
	n, fixed := 0, it[0] == '0'
	switch it {
	case "2006":
		p.year, ok = p.number(4, true)
	case "06":
		n, ok = p.number(2, true)
		p.year = 1900 + n
		if n < 69 {
			p.year += 100
		}
	case "January":
		p.month, ok = p.name(months, 0)
		p.month++
	case "Jan":
		p.month, ok = p.name(months, 3)
		p.month++
	case "Monday":
		_, ok = p.name(days, 0)
	case "Mon":
		_, ok = p.name(days, 3)
	case "01", "1":
		if p.month, ok = p.number(2, fixed); ok {
			p.within(p.month, 1, 12, "month")
		}
	case "02", "2", "_2":
		if it == "_2" && p.rest != "" && p.rest[0] == ' ' {
			p.rest = p.rest[1:]
		}
		p.day, ok = p.number(2, fixed)
	case "002", "__2":
		for it == "__2" && p.rest != "" && p.rest[0] == ' ' {
			p.rest = p.rest[1:]
		}
		p.yearDay, ok = p.number(3, fixed)
	case "15":
		n, ok = p.number(2, false)
		p.hour = p.within(n, 0, 23, "hour")
	case "03", "3":
		n, ok = p.number(2, fixed)
		p.hour = p.within(n, 0, 12, "hour")
	case "04", "4":
		n, ok = p.number(2, fixed)
		p.min = p.within(n, 0, 59, "minute")
	case "05", "5":
		n, ok = p.number(2, fixed)
		p.sec = p.within(n, 0, 59, "second")
		if _, after, _ := next(rest); ok && p.wrong == "" && digit(p.rest, 1) && (p.rest[0] == '.' || p.rest[0] == ',') && (after == "" || after[0] != '.' && after[0] != ',') {
			p.digits()
		}
	case "PM", "pm":
		all := map[byte][]string{'P': {"AM", "PM"}, 'p': {"am", "pm"}}[it[0]]
		for _, half := range all {
			if len(p.rest) >= 2 && p.rest[:2] == half {
				p.half, p.rest, ok = half[0]|0x20, p.rest[2:], true
				break
			}
		}
	case "MST":
		ok = p.short()
	default:
		return p.sign(it)
	}
	return ok
}

func (p *parser) digits() {
	n := 1
	for digit(p.rest, n) {
		n++
	}
	p.fraction(n - 1)
}

// sign takes what begins with one: a fraction or an offset.
func (p *parser) sign(it string) bool {
	if it[0] == '.' || it[0] == ',' {
		point := p.rest != "" && (p.rest[0] == '.' || p.rest[0] == ',')
		if it[1] == '9' {
			if point && digit(p.rest, 1) {
				p.digits()
			}
			return true
		}
		for i := 1; i < len(it); i++ {
			point = point && digit(p.rest, i)
		}
		if point {
			p.fraction(len(it) - 1)
		}
		return point
	}
	if it[0] == 'Z' && p.rest != "" && p.rest[0] == 'Z' {
		p.rest, p.utc = p.rest[1:], true
		return true
	}
	return p.east(it)
}

// skip takes plain text: any blanks for blanks.
func (p *parser) skip(text string) bool {
	for i := 0; i < len(text); i++ {
		if text[i] == ' ' {
			if p.rest != "" && p.rest[0] != ' ' {
				return false
			}
			for p.rest != "" && p.rest[0] == ' ' {
				p.rest = p.rest[1:]
			}
			for i+1 < len(text) && text[i+1] == ' ' {
				i++
			}
			continue
		}
		if p.rest == "" || p.rest[0] != text[i] {
			return false
		}
		p.rest = p.rest[1:]
	}
	return true
}

func (p *parser) time(loc *Location) Time {
	if p.half == 'p' && p.hour < 12 {
		p.hour += 12
	} else if p.half == 'a' && p.hour == 12 {
		p.hour = 0
	}
	if p.utc {
		loc = UTC
	}
	if p.utc || !p.hasOffset && p.zone == "" {
		return Date(p.year, Month(p.month), p.day, p.hour, p.min, p.sec, p.nsec, loc)
	}
	t := Date(p.year, Month(p.month), p.day, p.hour, p.min, p.sec, p.nsec, UTC)
	there := t.Add(-Duration(p.offset) * Second)
	if name, offset, _ := loc.at(there.Unix()); p.hasOffset && offset == int64(p.offset) && (p.zone == "" || p.zone == name) {
		return there.In(loc)
	}
	if name, offset, _ := loc.at(t.Unix()); !p.hasOffset && name == p.zone {
		return t.Add(-Duration(offset) * Second).In(loc)
	}
	return there.In(FixedZone(p.zone, p.offset))
}

func parse(layout, value string, loc, local *Location) (Time, error) {
	p := &parser{rest: value, month: 1, day: 1}
	wrong := func(elem, at, why string) (Time, error) {
		return Time{}, &ParseError{layout, value, elem, at, why}
	}
	for left := layout; ; {
		text, it, rest := next(left)
		if !p.skip(text) {
			return wrong(text, p.rest, "")
		}
		if it == "" {
			break
		}
		before := p.rest
		ok := p.piece(it, rest)
		if p.wrong != "" {
			return wrong(it, p.rest, p.wrong)
		}
		if !ok {
			return wrong(it, before, "")
		}
		left = rest
	}
	if p.rest != "" {
		return wrong("", p.rest, ": extra text: "+strconv.Quote(p.rest))
	}
	if p.yearDay > 0 {
		t := Date(p.year, January, p.yearDay, 0, 0, 0, 0, UTC)
		p.month, p.day = int(t.Month()), t.Day()
	}
	if t := Date(p.year, Month(p.month), p.day, 0, 0, 0, 0, UTC); p.day < 1 || t.Day() != p.day {
		return wrong("", p.rest, ": day out of range")
	}
	if p.hasOffset || p.zone != "" {
		loc = local
	}
	return p.time(loc), nil
}

func Parse(layout, value string) (Time, error) { return parse(layout, value, UTC, Local) }

func ParseInLocation(layout, value string, loc *Location) (Time, error) {
	return parse(layout, value, loc, loc)
}

// written is a time as JSON and other texts have it; years have four digits there.
func (t Time) written(who string) (string, error) {
	if year := t.Year(); year < 0 || year > 9999 {
		return "", errors.New("Time." + who + ": year outside of range [0,9999]")
	}
	if _, offset := t.Zone(); offset <= -24*3600 || offset >= 24*3600 {
		return "", errors.New("Time." + who + ": timezone hour outside of range [0,23]")
	}
	return t.Format(RFC3339Nano), nil
}

func (t Time) MarshalJSON() ([]byte, error) {
	text, err := t.written("MarshalJSON")
	if err != nil {
		return nil, err
	}
	return []byte(`"` + text + `"`), nil
}

func (t Time) MarshalText() ([]byte, error) {
	text, err := t.written("MarshalText")
	return []byte(text), err
}

func (t *Time) UnmarshalJSON(data []byte) error {
	text := string(data)
	if text == "null" {
		return nil
	}
	if len(text) < 2 || text[0] != '"' || text[len(text)-1] != '"' {
		return errors.New("Time.UnmarshalJSON: input is not a JSON string")
	}
	return t.UnmarshalText(data[1 : len(data)-1])
}

func (t *Time) UnmarshalText(data []byte) error {
	read, err := Parse(RFC3339, string(data))
	*t = read
	return err
}
