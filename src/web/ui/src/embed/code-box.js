// Reads the code blocks that site generators write, and hides rows in them. The site's Copy button must
// still get the author's text, so nothing is removed, and nothing gets `display: none`.

/** A block's first line can hold its options, because generators disagree on attributes after a fence. */
export const OPTIONS = /^\s*(?:#|\/\/)\s*etcdscope:(.*)/;

/** Returns the elements that hold code. Some highlighters write no <code>, or one for the line numbers. @param {ParentNode} root */
export const findCode = (root) =>
  /** @type {HTMLElement[]} */ ([...root.querySelectorAll("pre > code, .highlight pre:not(:has(code))")]).filter(
    (code) => /[^\d\s]/.test(code.textContent ?? "") || !code.closest("td"),
  );

/** Returns the outermost element that a theme has put around code, with its label and Copy button. @param {HTMLElement} code */
export function boxOf(code) {
  let box = code.closest("pre") ?? code;
  for (let parent = box.parentElement; parent; parent = parent.parentElement) {
    if (!parent.matches("div, figure, table, tbody, tr, td") || parent.querySelector("p, h2")) break;
    if (findCode(parent).length > 1) break;
    if (/highlight|language-|code/i.test(parent.className)) box = parent;
  }
  return box;
}

/** @param {Element} code */
export function languageOf(code) {
  const element = code.closest("[class*=language-], [data-lang], [data-language], [class^=highlight-]");
  const { lang, language } = /** @type {HTMLElement | null} */ (element)?.dataset ?? {};
  return (/(?:language|^highlight)-(\S+)/.exec(element?.className ?? "")?.[1] ?? language ?? lang ?? "").toLowerCase();
}

/** Returns the text nodes and line breaks, without line numbers. @param {Node} node @returns {[ChildNode, string][]} */
const leavesOf = (node) =>
  [...node.childNodes].flatMap((child) => {
    if (child instanceof Text) return [[child, child.data]];
    if (!(child instanceof HTMLElement)) return [];
    const { userSelect, webkitUserSelect } = child.style;
    const isNumber = child.matches(".ln, .linenos") || [userSelect, webkitUserSelect].includes("none");
    if (isNumber && /^\s*\d+\s*$/.test(child.textContent ?? "")) return [];
    const leaves = leavesOf(child);
    const endsLine = child.matches("br") || (child.matches("div") && leaves.at(-1)?.[1].endsWith("\n") === false);
    return endsLine ? [...leaves, [child, "\n"]] : leaves;
  });

/** @param {Node} code */
export const textOf = (code) =>
  leavesOf(code)
    .map(([, text]) => text)
    .join("");

/** Hides the options and the rows with these indexes, and shows all others. @param {Element} code @param {number[]} rows */
export function hideRows(code, rows = []) {
  for (const element of code.querySelectorAll("[data-etcdscope-hidden]"))
    for (const name of ["data-etcdscope-hidden", "aria-hidden"]) element.removeAttribute(name);
  const text = textOf(code);
  const options = OPTIONS.exec(text);
  if (options) rows = [...rows, options[0].split("\n").length - 1];
  if (!rows.length) return;
  for (const [leaf] of leavesOf(code)) {
    // Each line break gets a node of its own.
    if (leaf instanceof Text)
      for (const { index } of [...leaf.data.matchAll(/(?<=\n)[^]|(?<=.)\n/g)].reverse()) leaf.splitText(index);
  }
  let [row, lastShown] = [0, text.trimEnd().split("\n").length - 1];
  while (rows.includes(lastShown)) lastShown -= 1;
  const hidden = new Set();
  for (const [leaf, text] of leavesOf(code)) {
    // A line break before hidden last rows would leave an empty line.
    const endsCode = row === lastShown && rows.includes(row + 1) && text === "\n" && leaf.nodeName !== "DIV";
    if (rows.includes(row) || endsCode) hidden.add(leaf);
    if (text === "\n") row += 1;
  }
  /** @param {Node} parent */
  const hideWithin = (parent) => {
    for (const child of [...parent.childNodes]) {
      const leaves = leavesOf(child);
      if (!(leaves.length ? leaves.every(([leaf]) => hidden.has(leaf)) : hidden.has(child))) {
        hideWithin(child);
        continue;
      }
      const element = leaves.length ? /** @type {HTMLElement} */ (child) : document.createElement("span");
      if (element !== child) {
        child.replaceWith(element);
        element.append(child);
      }
      element.dataset.etcdscopeHidden = getComputedStyle(element).display;
      element.ariaHidden = "true";
    }
  };
  hideWithin(code);
}
