// Hides the sample output in a code block. The site's Copy button must still get the author's text, so
// nothing is removed, and nothing gets `display: none`.

import { leavesOf, textOf } from "./code-box.js";

/** The reader must not edit sample output that they can't see. @param {Event} event */
function showRowsBeforeEdit(event) {
  const code = /** @type {HTMLElement} */ (event.currentTarget);
  const leavesTextAlone = event instanceof KeyboardEvent && /^(Tab|Shift|Control|Meta|Alt)$/.test(event.key);
  if (code.isContentEditable && !leavesTextAlone) hideRows(code);
}

/** Hides the rows with these indexes, and shows all others. @param {Element} code @param {number[]} rows */
export function hideRows(code, rows = []) {
  for (const element of code.querySelectorAll("[data-etcdscope-hidden]"))
    for (const name of ["data-etcdscope-hidden", "aria-hidden"]) element.removeAttribute(name);
  if (!rows.length) return;
  // Pasting from a menu, dictation and some phone keyboards press no key.
  for (const type of ["keydown", "beforeinput"]) code.addEventListener(type, showRowsBeforeEdit);
  const text = textOf(code);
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
