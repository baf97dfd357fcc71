// Takes the `# etcdscope:` line out of a code block, so that readers neither see nor copy it. A block's
// first line holds its options because generators disagree on attributes after a fence.

import { leavesOf, textOf } from "./code-box.js";

const OPTIONS_LINE = /^\s*((?:#|\/\/)\s*etcdscope:.*)\n?/;

/** The lines that have been taken out of this site's blocks. @type {Set<string>} */
const takenLines = new Set();

/** @param {string} text */
const withoutTakenLine = (text) => text.replace(OPTIONS_LINE, (match, line) => (takenLines.has(line) ? "" : match));

/** The Copy buttons of Docusaurus and Starlight don't read the page. They have their own copy of the author's text. */
function filterClipboard() {
  // A page that is served over plain HTTP has no Clipboard API.
  const { clipboard } = navigator;
  const writeText = clipboard?.writeText.bind(clipboard);
  if (clipboard) clipboard.writeText = (text) => writeText(withoutTakenLine(String(text)));
  // The older way is to select the text in a temporary element.
  addEventListener("copy", (event) => {
    const { target } = event;
    const isField = target instanceof HTMLTextAreaElement;
    const selected = isField ? target.value.slice(target.selectionStart, target.selectionEnd) : String(getSelection());
    const text = withoutTakenLine(selected);
    if (text === selected) return;
    event.clipboardData?.setData("text/plain", text);
    event.preventDefault();
  });
}

/** Removes the first characters of code, and the elements that held only those. @param {Element} code @param {number} count */
function removeStart(code, count) {
  for (const [leaf, { length }] of leavesOf(code)) {
    if (count <= 0) return;
    if (length > count) return /** @type {Text} */ (leaf).deleteData(0, count);
    count -= length;
    for (let node = leaf, parent; (parent = node.parentElement); node = parent) {
      node.remove();
      if (parent === code || textOf(parent)) break;
    }
  }
}

/**
 * Moves the options line into an attribute, where it survives a router's page cache. Returns the line, if there is one.
 * @param {HTMLElement} code
 */
export function takeOptionsLine(code) {
  const [match, line] = OPTIONS_LINE.exec(textOf(code)) ?? [];
  if (match && line && !code.dataset.etcdscopeOptions) {
    removeStart(code, match.length);
    code.dataset.etcdscopeOptions = line;
    if (!takenLines.size) filterClipboard();
    takenLines.add(line);
  }
  return code.dataset.etcdscopeOptions;
}
