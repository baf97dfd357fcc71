// Makes `/`, `?`, `*`, `n` and ranges use Vim's patterns. @replit/codemirror-vim ignores case and has its own
// dialect, with no option for either, so this replaces the object in which it keeps the current search.

import { compilePattern, takePattern, unsupported } from "./pattern.js";

/** Ends the source of each expression from here. The library passes the previous one back when a search is canceled. */
const MARK = "(?:)";

export class SearchState {
  /** The latest pattern, in Vim's syntax. */
  pattern = "";
  /** @type {RegExp | undefined} */
  #query;
  /** @type {unknown} */
  #overlay;
  #isReversed = false;
  /** @type {Map<string, string>} */
  #patternsBySource = new Map();
  #readTyped;

  /** @param {() => string} readTyped Returns the text of the search that the library is handling. */
  constructor(readTyped) {
    this.#readTyped = readTyped;
  }

  /** @param {string} pattern */
  setPattern(pattern) {
    const { source, flags } = compilePattern(pattern);
    [this.pattern, this.#query] = [pattern, new RegExp(source + MARK, flags)];
    // The library shows this text if nothing matches.
    this.#query.toString = () => pattern;
    this.#patternsBySource.set(this.#query.source, pattern);
  }

  /** Ignores the library's translation. The library reports an error from here as an invalid pattern. */
  setQuery() {
    const typed = this.#readTyped();
    // This is how the library searches for the word under the cursor.
    const word = /^\\b(\w+)\\b$/.exec(typed)?.[1];
    const known = word ? `\\<${word}\\>` : this.#patternsBySource.get(typed);
    const [pattern, offset] = known ? [known, ""] : takePattern(typed, this.#isReversed ? "?" : "/");
    if (offset) throw unsupported(offset);
    this.setPattern(pattern);
  }

  getQuery = () => this.#query;
  getScrollbarAnnotate = () => undefined;
  getOverlay = () => this.#overlay;
  setOverlay = (/** @type {unknown} */ overlay) => (this.#overlay = overlay);
  isReversed = () => this.#isReversed;
  setReversed = (/** @type {boolean} */ isReversed) => (this.#isReversed = isReversed);

  /** Replaces an expression that the library has made from a pattern. @param {RegExp} query */
  translate(query) {
    // Only the one for a range, such as `:/name/d`, has no flags. It is not the current search.
    return query.flags ? (this.#query ?? query) : compilePattern(query.source);
  }
}
