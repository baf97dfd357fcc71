// Vim's `:s`. The one in @replit/codemirror-vim ignores case, and mangles slashes after another delimiter, so
// `:%s#path: /a#path: /b#` would damage a manifest.

import { compilePattern, splitAt, takePattern, unsupported } from "./pattern.js";

/** @param {string} text @param {string} mode `U` or `u` for capitals, `L` or `l` for small letters, or empty. */
const changeCase = (text, mode) => (!mode ? text : "uU".includes(mode) ? text.toUpperCase() : text.toLowerCase());

/** @param {string} replacement @param {RegExpMatchArray} match */
function expand(replacement, match) {
  let [result, mode, modeOfNext] = ["", "", ""];
  for (const [token, escaped] of replacement.matchAll(/\\([^])|[^]/gu)) {
    if (token === "~" || /^\\[=nb]$/.test(token)) throw unsupported(token);
    if (/^\\[ul]$/.test(token)) modeOfNext = escaped;
    else if (/^\\[ULEe]$/.test(token)) mode = "UL".includes(escaped) ? escaped : "";
    else {
      const group = token === "&" ? "0" : /^\\(\d)$/.exec(token)?.[1];
      const text = group ? (match[Number(group)] ?? "") : ({ r: "\n", t: "\t" }[escaped] ?? escaped ?? token);
      result += changeCase(text.slice(0, 1), modeOfNext || mode) + changeCase(text.slice(1), mode);
      if (text) modeOfNext = "";
    }
  }
  return result;
}

/** Returns the matches in a line that `g` replaces. @param {string} text @param {RegExp} expression */
function findMatches(text, expression) {
  const matches = [];
  for (const match of text.matchAll(expression)) {
    const previous = matches.at(-1);
    const previousEnd = previous && previous.index + previous[0].length;
    // Vim skips an empty match directly after another match, and stops when it has stepped to the end of the line.
    const isAfterStep = previousEnd === text.length - 1 && match.index === text.length && matchesEmptyAt(previousEnd);
    if (match[0] || !(match.index === previousEnd || isAfterStep)) matches.push(match);
  }
  return matches;

  /** @param {number} index */
  function matchesEmptyAt(index) {
    return Object.assign(new RegExp(expression, `y${expression.flags}`), { lastIndex: index }).test(text);
  }
}

/**
 * Returns the changes that a command makes. Throws an error with Vim's message if it can make none.
 * @param {import("@codemirror/state").Text} doc
 * @param {string} argument What follows `s`, such as `/old/new/g`.
 * @param {[number, number]} range The first and the last line, counted from 1.
 * @param {{pattern: string, setPattern: (pattern: string) => void}} search The latest search, which this updates.
 */
export function substitute(doc, argument, [first, last], search) {
  if (!/^[^\w\s\\"|]/.test(argument)) throw unsupported(`:s ${argument}`);
  const [typed, rest] = takePattern(argument.slice(1), argument[0]);
  const [pattern, [replacement, flags = "", ...more]] = [typed || search.pattern, splitAt(rest, argument[0])];
  if (!pattern) throw new Error("E35: No previous regular expression");
  if (more.length || /[^giIe ]|g.*g/.test(flags))
    throw new Error(`E488: Trailing characters: ${[flags, ...more].join(argument[0])}`);
  if (first < 1 || first > last || last > doc.lines) throw new Error("E16: Invalid range");
  const compiled = compilePattern(pattern, /i[^I]*$/.test(flags));
  const expression = new RegExp(compiled, `g${compiled.flags}`);
  search.setPattern(pattern);
  const changes = [];
  for (let number = first; number <= last; number += 1) {
    const { from, text } = doc.line(number);
    for (const match of findMatches(text, expression).slice(0, flags.includes("g") ? Infinity : 1))
      changes.push({
        from: from + match.index,
        to: from + match.index + match[0].length,
        insert: expand(replacement, match),
      });
  }
  if (!changes.length && !flags.includes("e")) throw new Error(`E486: Pattern not found: ${pattern}`);
  return changes;
}
