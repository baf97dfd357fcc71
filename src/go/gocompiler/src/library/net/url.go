// Package url.
package url

import (
	"errors"
	"sort"
	"strconv"
	"strings"
)

type Error struct {
	Op  string
	URL string
	Err error
}

func (e *Error) Error() string { return e.Op + " " + strconv.Quote(e.URL) + ": " + e.Err.Error() }
func (e *Error) Unwrap() error { return e.Err }

type EscapeError string

func (e EscapeError) Error() string { return "invalid URL escape " + strconv.Quote(string(e)) }

func plain(c byte, more string) bool {
	return c|0x20 >= 'a' && c|0x20 <= 'z' || c >= '0' && c <= '9' || strings.IndexByte("-_.~"+more, c) >= 0
}

func escape(s, more string) string {
	var b strings.Builder
	for i := 0; i < len(s); i++ {
		if plain(s[i], more) {
			b.WriteByte(s[i])
		} else {
			b.WriteString("%" + "0123456789ABCDEF"[s[i]>>4:s[i]>>4+1] + "0123456789ABCDEF"[s[i]&15:s[i]&15+1])
		}
	}
	return b.String()
}

func unescape(s string, plus bool) (string, error) {
	out := []byte{}
	for i := 0; i < len(s); i++ {
		if s[i] == '+' && plus {
			out = append(out, ' ')
			continue
		}
		if s[i] != '%' {
			out = append(out, s[i])
			continue
		}
		part := s[i:min(i+3, len(s))]
		n, err := strconv.ParseUint(part[1:], 16, 8)
		if err != nil || len(part) < 3 {
			return "", EscapeError(part)
		}
		out = append(out, byte(n))
		i += 2
	}
	return string(out), nil
}

func QueryEscape(s string) string            { return strings.ReplaceAll(escape(s, " "), " ", "+") }
func PathEscape(s string) string             { return escape(s, "$&+:=@") }
func QueryUnescape(s string) (string, error) { return unescape(s, true) }
func PathUnescape(s string) (string, error)  { return unescape(s, false) }

type Userinfo struct {
	username, password string
	passwordSet        bool
}

func User(username string) *Userinfo                   { return &Userinfo{username: username} }
func UserPassword(username, password string) *Userinfo { return &Userinfo{username, password, true} }
func (u *Userinfo) Username() string                   { return u.username }
func (u *Userinfo) Password() (string, bool)           { return u.password, u.passwordSet }
func (u *Userinfo) String() string {
	if u == nil {
		return ""
	}
	if u.passwordSet {
		return escape(u.username, "$&+,;=") + ":" + escape(u.password, "$&+,;=")
	}
	return escape(u.username, "$&+,;=")
}

type URL struct {
	Scheme      string
	Opaque      string
	User        *Userinfo
	Host        string
	Path        string
	RawPath     string
	OmitHost    bool
	ForceQuery  bool
	RawQuery    string
	Fragment    string
	RawFragment string
}

func scheme(s string) (scheme, rest string, err error) {
	for i := 0; i < len(s); i++ {
		switch c := s[i]; {
		case c|0x20 >= 'a' && c|0x20 <= 'z':
		case c >= '0' && c <= '9' || c == '+' || c == '-' || c == '.':
			if i == 0 {
				return "", s, nil
			}
		case c == ':' && i == 0:
			return "", "", errors.New("missing protocol scheme")
		case c == ':':
			return strings.ToLower(s[:i]), s[i+1:], nil
		default:
			return "", s, nil
		}
	}
	return "", s, nil
}

func (u *URL) authority(s string) (err error) {
	if at := strings.LastIndex(s, "@"); at >= 0 {
		name, password, set := strings.Cut(s[:at], ":")
		if name, err = unescape(name, false); err != nil {
			return err
		}
		password, err = unescape(password, false)
		u.User, s = &Userinfo{name, password, set}, s[at+1:]
	}
	if colon := strings.LastIndex(s, ":"); colon > strings.LastIndex(s, "]") {
		if port := s[colon+1:]; strings.Trim(port, "0123456789") != "" {
			return errors.New("invalid port " + strconv.Quote(s[colon:]) + " after host")
		}
	}
	if i := strings.IndexAny(s, " <>\"{}|\\^`"); i >= 0 {
		return errors.New("invalid character " + strconv.Quote(s[i:i+1]) + " in host name")
	}
	u.Host = s
	return err
}

func parse(rest string) (u *URL, err error) {
	u = &URL{}
	for i := 0; i < len(rest); i++ {
		if rest[i] < ' ' || rest[i] == 0x7f {
			return nil, errors.New("net/url: invalid control character in URL")
		}
	}
	rest, fragment, _ := strings.Cut(rest, "#")
	if u.Fragment, err = unescape(fragment, false); err != nil {
		return nil, err
	}
	if u.Scheme, rest, err = scheme(rest); err != nil {
		return nil, err
	}
	rest, u.RawQuery, u.ForceQuery = strings.Cut(rest, "?")
	u.ForceQuery = u.ForceQuery && u.RawQuery == ""
	if !strings.HasPrefix(rest, "/") && u.Scheme != "" {
		u.Opaque = rest
		return u, nil
	}
	if before, _, _ := strings.Cut(rest, "/"); u.Scheme == "" && strings.Contains(before, ":") {
		return nil, errors.New("first path segment in URL cannot contain colon")
	}
	if strings.HasPrefix(rest, "//") {
		host := rest[2:]
		rest = ""
		if slash := strings.Index(host, "/"); slash >= 0 {
			host, rest = host[:slash], host[slash:]
		}
		if err = u.authority(host); err != nil {
			return nil, err
		}
	}
	u.Path, err = unescape(rest, false)
	if u.EscapedPath() != rest {
		u.RawPath = rest
	}
	return u, err
}

func Parse(rawURL string) (*URL, error) {
	u, err := parse(rawURL)
	if err != nil {
		return nil, &Error{"parse", rawURL, err}
	}
	return u, nil
}

func ParseRequestURI(rawURL string) (*URL, error) {
	u, err := Parse(rawURL)
	if err == nil && u.Scheme == "" && !strings.HasPrefix(rawURL, "/") {
		return nil, &Error{"parse", rawURL, errors.New("invalid URI for request")}
	}
	return u, err
}

func (u *URL) EscapedPath() string {
	if u.RawPath != "" {
		return u.RawPath
	}
	return escape(u.Path, "$&+,/:;=@")
}

func (u *URL) String() string {
	text := ""
	if u.Scheme != "" {
		text = u.Scheme + ":"
	}
	if u.Opaque != "" {
		text += u.Opaque
	} else {
		if u.Scheme != "" || u.Host != "" || u.User != nil {
			if u.Host != "" || u.Path != "" || u.User != nil {
				text += "//"
			}
			if u.User != nil {
				text += u.User.String() + "@"
			}
			text += u.Host
		}
		path := u.EscapedPath()
		if path != "" && path[0] != '/' && u.Host != "" {
			text += "/"
		}
		text += path
	}
	if u.ForceQuery || u.RawQuery != "" {
		text += "?" + u.RawQuery
	}
	if u.Fragment != "" {
		text += "#" + escape(u.Fragment, "$&+,/:;=?@!()*")
	}
	return text
}

func (u *URL) IsAbs() bool   { return u.Scheme != "" }
func (u *URL) Query() Values { all, _ := ParseQuery(u.RawQuery); return all }

func (u *URL) Hostname() string {
	if end := strings.LastIndex(u.Host, "]"); strings.HasPrefix(u.Host, "[") && end > 0 {
		return u.Host[1:end]
	}
	host, _, _ := strings.Cut(u.Host, ":")
	return host
}

func (u *URL) Port() string {
	colon := strings.LastIndex(u.Host, ":")
	if colon < 0 || colon < strings.LastIndex(u.Host, "]") {
		return ""
	}
	return u.Host[colon+1:]
}

func (u *URL) JoinPath(elem ...string) *URL {
	joined := *u
	for _, it := range elem {
		joined.Path = strings.TrimSuffix(joined.Path, "/") + "/" + strings.TrimPrefix(it, "/")
	}
	joined.RawPath = ""
	return &joined
}

type Values map[string][]string

func (v Values) Add(key, value string) { v[key] = append(v[key], value) }
func (v Values) Set(key, value string) { v[key] = []string{value} }
func (v Values) Del(key string)        { delete(v, key) }
func (v Values) Has(key string) bool   { _, ok := v[key]; return ok }
func (v Values) Get(key string) string {
	if all := v[key]; len(all) > 0 {
		return all[0]
	}
	return ""
}

func (v Values) Encode() string {
	var keys, all []string
	for key := range v {
		keys = append(keys, key)
	}
	sort.Strings(keys)
	for _, key := range keys {
		for _, value := range v[key] {
			all = append(all, QueryEscape(key)+"="+QueryEscape(value))
		}
	}
	return strings.Join(all, "&")
}

func ParseQuery(query string) (Values, error) {
	all := Values{}
	var first error
	for _, part := range strings.Split(query, "&") {
		if part == "" {
			continue
		}
		if strings.Contains(part, ";") {
			first = errors.New("invalid semicolon separator in query")
			continue
		}
		name, value, _ := strings.Cut(part, "=")
		name, err := QueryUnescape(name)
		if err == nil {
			value, err = QueryUnescape(value)
		}
		if err == nil {
			all.Add(name, value)
		} else if first == nil {
			first = err
		}
	}
	return all, first
}
