// Package net: addresses. Nothing but etcd's client reaches a network here.
package net

import "strings"

type AddrError struct{ Err, Addr string }

func (e *AddrError) Error() string {
	if e.Addr == "" {
		return e.Err
	}
	return "address " + e.Addr + ": " + e.Err
}

func (e *AddrError) Timeout() bool   { return false }
func (e *AddrError) Temporary() bool { return false }

func JoinHostPort(host, port string) string {
	if strings.Contains(host, ":") {
		return "[" + host + "]:" + port
	}
	return host + ":" + port
}

func SplitHostPort(hostport string) (host, port string, err error) {
	wrong := func(why string) (string, string, error) { return "", "", &AddrError{why, hostport} }
	i := strings.LastIndex(hostport, ":")
	if i < 0 {
		return wrong("missing port in address")
	}
	if strings.HasPrefix(hostport, "[") {
		end := strings.Index(hostport, "]")
		if end < 0 {
			return wrong("missing ']' in address")
		}
		if end+1 == len(hostport) {
			return wrong("missing port in address")
		}
		if end+1 != i {
			if hostport[end+1] == ':' {
				return wrong("too many colons in address")
			}
			return wrong("missing port in address")
		}
		host = hostport[1:end]
	} else if host = hostport[:i]; strings.Contains(host, ":") {
		return wrong("too many colons in address")
	}
	if strings.ContainsAny(host, "[") || strings.Contains(hostport[i:], "[") {
		return wrong("unexpected '[' in address")
	}
	if strings.ContainsAny(host, "]") || strings.Contains(hostport[i:], "]") {
		return wrong("unexpected ']' in address")
	}
	return host, hostport[i+1:], nil
}
