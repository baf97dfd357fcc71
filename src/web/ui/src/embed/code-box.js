// Reads the code blocks that site generators write.

/** Matches the content of one tab, in VitePress, MkDocs Material, VuePress, Hugo's themes and sites that use ARIA roles. */
export const TAB_PANEL =
  ".vp-code-group > .blocks > *, .tabbed-block, .tabbed-content, .code-group-item, [class*=tab-pane], [class*=tab-content], [class*=tabs-content], [role=tabpanel]";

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
    // What we add after the box must be inside the tab, or the site would count it as another tab.
    if (parent.matches(TAB_PANEL) || findCode(parent).length > 1) break;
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
export const leavesOf = (node) =>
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
