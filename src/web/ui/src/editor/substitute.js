// Vim's `:s`. The one in @replit/codemirror-vim ignores case, and mangles slashes after another delimiter, so
// `:%s#path: /a#path: /b#` would damage a manifest.

/** Translates a pattern with Vim's default `magic`, or after `\v`. @param {string} pattern */
function translatePattern(pattern) {
  const isVeryMagic = pattern.startsWith("\\v");
  return pattern.slice(isVeryMagic ? 2 : 0).replace(/\[\^?\]?[^\]]*\]|\\[^]|[(){}|+?<>=]/g, (token) => {
    const [isEscaped, last] = [token[0] === "\\", token.slice(-1)];
    if (token[0] === "[" || !"(){}|+?<>=".includes(last)) return token;
    // A count may end in a bare brace.
    if (last === "}") return last;
    if (isEscaped === isVeryMagic) return `[${last}]`;
    return { "<": "\\b", ">": "\\b", "=": "?" }[last] ?? last;
  });
}

/** @param {string} replacement @param {RegExpMatchArray} match */
const expand = (replacement, match) =>
  replacement.replace(/&|\\([^])/g, (_, /** @type {string} */ escaped = "0") =>
    /\d/.test(escaped) ? (match[Number(escaped)] ?? "") : ({ r: "\n", t: "\t" }[escaped] ?? escaped),
  );

/**
 * Returns the changes that a command makes. Throws an error with Vim's message if it can make none.
 * @param {import("@codemirror/state").Text} doc
 * @param {string} argument What follows `s`, such as `/old/new/g`.
 * @param {[number, number]} range The first and the last line, counted from 1.
 * @param {string} lastPattern
 */
export function substitute(doc, argument, [first, last], lastPattern) {
  const parts = [""];
  for (const [token] of argument.slice(1).matchAll(/\\?[^]/gu)) {
    if (token === argument[0]) parts.push("");
    else parts[parts.length - 1] += token;
  }
  const [pattern, replacement = "", flags = ""] = [parts[0] || lastPattern, ...parts.slice(1)];
  if (!argument || !pattern) throw new Error("E35: No previous regular expression");
  if (parts.length > 3 || /[^giIe ]/.test(flags))
    throw new Error(`E488: Trailing characters: ${parts.slice(2).join(argument[0])}`);
  const expression = new RegExp(translatePattern(pattern), flags.includes("i") ? "gi" : "g");
  const changes = [];
  for (let number = Math.max(1, first); number <= Math.min(last, doc.lines); number += 1) {
    const { from, text } = doc.line(number);
    for (const match of [...text.matchAll(expression)].slice(0, flags.includes("g") ? Infinity : 1))
      changes.push({
        from: from + match.index,
        to: from + match.index + match[0].length,
        insert: expand(replacement, match),
      });
  }
  if (!changes.length && !flags.includes("e")) throw new Error(`E486: Pattern not found: ${pattern}`);
  return changes;
}
