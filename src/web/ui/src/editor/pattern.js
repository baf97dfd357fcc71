// Translates Vim's patterns into regular expressions. Anything that would match other text than in Vim is refused.

/** The characters that are operators without a backslash, after `\V`, `\M`, `\m` and `\v`. */
const BARE_OPERATORS = { V: "", M: "^$", m: "^$.*[~", v: "^$.*[~(){|+?=<>@%&" };
const OPERATORS = BARE_OPERATORS.v;

/** @type {Record<string, string>} */
const POSIX_CLASSES = {
  alnum: "0-9A-Za-z",
  alpha: "A-Za-z",
  blank: " \\t",
  digit: "0-9",
  lower: "a-z",
  punct: "!-\\/:-@\\[-`\\x7b-~",
  space: " \\t\\r\\v\\f",
  upper: "A-Z",
  xdigit: "0-9A-Fa-f",
};

/** The classes such as `\s`. A capital letter negates one. @type {Record<string, string>} */
const CLASSES = {
  a: "A-Za-z",
  d: "0-9",
  h: "A-Za-z_",
  l: "a-z",
  o: "0-7",
  s: " \\t",
  u: "A-Z",
  w: "\\w",
  x: "0-9A-Fa-f",
};

/** @type {Record<string, string>} */
const CONTROLS = { e: "\\x1b", r: "\\r", t: "\\t" };

/** @type {Record<string, string>} */
const SIMPLE_OPERATORS = { ".": ".", ")": ")", "<": "\\b(?=\\w)", ">": "\\b(?<=\\w)" };

/** @param {string} text */
export const unsupported = (text) => new Error(`Not supported in this editor: ${text}`);

/** @param {string} character */
const literal = (character) =>
  /[\\^$.*+?()[\]{}|/-]/.test(character) ? `\\x${character.charCodeAt(0).toString(16)}` : character;

/** @param {string} body What is between the brackets of a collection. */
function translateCollection(body) {
  const isNegated = body.startsWith("^");
  const items = body.slice(Number(isNegated)).replace(/\[:\w+:\]|\[[=.].[=.]\]|\\[\\\]^\-/a-z]|[^-]/gu, (item) => {
    if (item.length === 2 && item[0] === "\\") {
      if ("bdnoux".includes(item[1])) throw unsupported(item);
      // Vim has no classes such as `\s` in a collection.
      return CONTROLS[item[1]] ?? (/[a-z]/.test(item[1]) ? `\\\\${item[1]}` : literal(item[1]));
    }
    if (item.length <= 2) return literal(item);
    if (!Object.hasOwn(POSIX_CLASSES, item.slice(2, -2))) throw unsupported(item);
    return POSIX_CLASSES[item.slice(2, -2)];
  });
  return isNegated ? `[^\\n${items.replace(/^-/, "\\-")}]` : `[${items}]`;
}

/** @param {string} body What is between the braces of a count, such as `-1,`. */
function translateCount(body) {
  const [min, max = min] = body.replace("-", "").split(",");
  return `{${min || 0},${max}}${body.startsWith("-") ? "?" : ""}`;
}

/**
 * Returns the expression for a pattern. It never matches a line break.
 * @param {string} pattern
 * @param {boolean} ignoresCase Applies unless the pattern has `\c` or `\C`.
 */
export function compilePattern(pattern, ignoresCase = false) {
  let [source, rest, bare, isAtStart, hasLookahead] = ["", pattern, BARE_OPERATORS.m, true, false];
  let hasCaseClass = false;
  /** Removes the start of the remaining pattern, if it matches. @param {RegExp} expression */
  const take = (expression) => {
    const match = expression.exec(rest);
    rest = rest.slice(match?.[0].length ?? 0);
    return match;
  };

  /** @param {string} operator */
  function translateOperator(operator) {
    if (operator in SIMPLE_OPERATORS) return SIMPLE_OPERATORS[operator];
    if (operator === "^") return isAtStart || bare !== BARE_OPERATORS.m ? "^" : literal(operator);
    if (operator === "$")
      return bare !== BARE_OPERATORS.m || /^(\\[cC])*($|\\[|)])/.test(rest) ? "$" : literal(operator);
    if (operator === "*") return isAtStart || source.endsWith("^") ? literal(operator) : "*";
    if (operator === "=") return "?";
    if ("(|+?".includes(operator)) return operator;
    if (operator === "[") {
      const collection = take(/^(\^?\]?(?:\[:\w+:\]|\[[=.].[=.]\]|\\[^]|[^\]\\])*)\]/u);
      hasCaseClass ||= /\[:(lower|upper):\]/.test(collection?.[1] ?? "");
      return collection?.[1] ? translateCollection(collection[1]) : literal("[") + (collection ? literal("]") : "");
    }
    const count = operator === "{" && take(/^(-?\d*,?\d*)\\?\}/);
    if (count) return translateCount(count[1]);
    if (operator === "%" && take(/^\(/)) return "(?:";
    throw unsupported(bare.includes(operator) ? operator : `\\${operator}`);
  }

  /** @param {string} letter */
  function translateEscape(letter) {
    const members = CLASSES[letter.toLowerCase()];
    hasCaseClass ||= "luLU".includes(letter);
    if (members) return letter in CLASSES ? `[${members}]` : `[^\\n${members}]`;
    if (/[1-9]/.test(letter)) return `(?:\\${letter})`;
    if (letter in CONTROLS) return CONTROLS[letter];
    // `\zs` and `\ze` become a lookbehind and a lookahead, which cannot start inside a group or a branch.
    const isPlain = !pattern.includes("|") && source.split("(").length === source.split(")").length;
    if (letter === "z" && isPlain && take(/^s/)) {
      source = `(?<=${source})`;
      return "";
    }
    if (letter === "z" && isPlain && take(/^e/)) {
      hasLookahead = true;
      return "(?=";
    }
    throw unsupported(`\\${letter}`);
  }

  while (rest) {
    const [, backslash, character] = take(/^(\\?)([^])/u) ?? [];
    if (backslash && Object.hasOwn(BARE_OPERATORS, character)) bare = Reflect.get(BARE_OPERATORS, character);
    else if (backslash && "cC".includes(character)) ignoresCase = character === "c";
    else {
      const isOperator = OPERATORS.includes(character) && bare.includes(character) !== Boolean(backslash);
      const isEscape = backslash && /\w/.test(character);
      const text = isOperator
        ? translateOperator(character)
        : isEscape
          ? translateEscape(character)
          : literal(character);
      source += text;
      isAtStart = isOperator && (text === "(?:" || "(|".includes(character));
    }
  }
  // Vim's classes always match case.
  if (ignoresCase && hasCaseClass) throw unsupported(pattern);
  try {
    return new RegExp(hasLookahead ? `${source})` : source, ignoresCase ? "imu" : "mu");
  } catch {
    throw new Error(`E383: Invalid search string: ${pattern}`);
  }
}

/** Splits text at each delimiter that no backslash escapes. @param {string} text @param {string} delimiter */
export function splitAt(text, delimiter) {
  const parts = [""];
  for (const [token] of text.matchAll(/\\?[^]/gu)) {
    if (token === delimiter) parts.push("");
    else parts[parts.length - 1] += token;
  }
  return parts;
}

/**
 * Splits a command's text after its pattern, which ends at the first delimiter outside a collection.
 * @param {string} text @param {string} delimiter
 * @returns {[pattern: string, rest: string]}
 */
export function takePattern(text, delimiter) {
  let pattern = "";
  for (const { 0: token, index } of text.matchAll(/\[\^?\]?(?:\[:\w+:\]|\\[^]|[^\]\\])*\]|\\?[^]/gu)) {
    if (token === delimiter) return [pattern, text.slice(index + 1)];
    pattern += delimiter === "?" && token === "\\?" ? "?" : token;
  }
  return [pattern, ""];
}
