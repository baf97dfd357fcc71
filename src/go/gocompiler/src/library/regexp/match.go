package regexp

import "unicode/utf8"

// program writes the steps of a pattern behind those that are there.
func (re *Regexp) write(n *node) {
	add := func(s step) int { re.steps = append(re.steps, s); return len(re.steps) - 1 }
	switch n.kind {
	case isSet:
		add(step{op: opRune, set: n.set})
	case isLook:
		add(step{op: opLook, look: n.look})
	case isRow:
		for _, part := range n.parts {
			re.write(part)
		}
	case isGroup:
		add(step{op: opSave, x: n.group * 2})
		re.write(n.parts[0])
		add(step{op: opSave, x: n.group*2 + 1})
	case isChoice:
		var ends []int
		for i, part := range n.parts {
			if i == len(n.parts)-1 {
				re.write(part)
				break
			}
			split := add(step{op: opSplit, x: len(re.steps) + 1})
			re.write(part)
			ends = append(ends, add(step{op: opJump}))
			re.steps[split].y = len(re.steps)
		}
		for _, end := range ends {
			re.steps[end].x = len(re.steps)
		}
	case isRepeat:
		re.repeat(n)
	}
}

// empty says whether a part can match nothing.
func (n *node) empty() bool {
	switch n.kind {
	case isSet:
		return false
	case isRepeat:
		return n.min == 0 || n.parts[0].empty()
	}
	for _, part := range n.parts {
		if part.empty() == (n.kind == isChoice) {
			return n.kind == isChoice
		}
	}
	return n.kind != isChoice
}

func (re *Regexp) repeat(n *node) {
	var exits []int
	split := func(on int) {
		exits = append(exits, len(re.steps))
		re.steps = append(re.steps, step{op: opSplit, x: on})
	}
	for i := 1; i < n.min || i <= n.min && n.max >= 0; i++ {
		re.write(n.parts[0])
	}
	switch once := n.min > 0 || n.parts[0].empty(); {
	case n.max >= 0:
		for i := n.min; i < n.max; i++ {
			split(len(re.steps) + 1)
			re.write(n.parts[0])
		}
	case once:
		// Who matched nothing does not begin again.
		if n.min == 0 {
			split(len(re.steps) + 1)
		}
		begin := len(re.steps)
		re.write(n.parts[0])
		split(begin)
	default:
		begin := len(re.steps)
		split(begin + 1)
		re.write(n.parts[0])
		re.steps = append(re.steps, step{op: opJump, x: begin})
	}
	for _, exit := range exits {
		if re.steps[exit].y = len(re.steps); n.lazy {
			re.steps[exit].x, re.steps[exit].y = re.steps[exit].y, re.steps[exit].x
		}
	}
}

func isWord(r rune) bool {
	return r == '_' || r >= '0' && r <= '9' || r|0x20 >= 'a' && r|0x20 <= 'z'
}

// looks says whether a place is right: before and after are the characters beside it, or -1.
func looks(look byte, before, after rune) bool {
	switch look {
	case 'A':
		return before < 0
	case 'z':
		return after < 0
	case '^':
		return before < 0 || before == '\n'
	case '$':
		return after < 0 || after == '\n'
	}
	return (isWord(before) != isWord(after)) == (look == 'b')
}

// thread is one way through the pattern, with the groups that it has found.
type thread struct {
	at     int
	groups []int
}

// follow adds the ways that go on from a step without a character, the preferred ones first.
func (re *Regexp) follow(all []thread, seen []bool, at int, groups []int, place int, before, after rune) []thread {
	for !seen[at] {
		seen[at] = true
		switch s := re.steps[at]; s.op {
		case opJump:
			at = s.x
		case opSplit:
			all = re.follow(all, seen, s.x, groups, place, before, after)
			at = s.y
		case opSave:
			groups = append([]int{}, groups...)
			groups[s.x] = place
			at++
		case opLook:
			if !looks(s.look, before, after) {
				return all
			}
			at++
		default:
			return append(all, thread{at, groups})
		}
	}
	return all
}

// search finds the first match from a place on: where each group begins and ends.
func (re *Regexp) search(s string, from int) []int {
	var now []thread
	var found []int
	before := rune(-1)
	if from > 0 {
		before, _ = utf8.DecodeLastRuneInString(s[max(0, from-4):from])
	}
	none := make([]int, len(re.names)*2)
	for i := range none {
		none[i] = -1
	}
	for place := from; ; {
		after, size := rune(-1), 1
		if place < len(s) {
			after, size = rune(s[place]), 1
			if after >= 0x80 {
				after, size = utf8.DecodeRuneInString(s[place:min(len(s), place+4)])
			}
		}
		seen := make([]bool, len(re.steps))
		var here []thread
		for _, t := range now {
			here = re.follow(here, seen, t.at, t.groups, place, before, after)
		}
		if found == nil {
			here = re.follow(here, seen, 0, none, place, before, after)
		}
		now = nil
		for _, t := range here {
			s := re.steps[t.at]
			if s.op == opMatch {
				found = t.groups
				if !re.longest {
					break
				}
			} else if after >= 0 && s.set.has(after) {
				now = append(now, thread{t.at + 1, t.groups})
			}
		}
		if place >= len(s) || found != nil && len(now) == 0 {
			return found
		}
		before = after
		place += size
	}
}
