// Turns the page, as its author wrote it and its reader edited it, into the blocks of an article. The
// app's `article` crate decides what they mean, as it does for the checker.

import { boxOf, findCode, languageOf, textOf } from "./code-box.js";

/** @typedef {import("./etcd-scope.js").Block} Block */
/** @typedef {import("./sequence.js").Sequence} Sequence */
/**
 * @typedef {object} PageBlock Prose, a heading or code.
 * @property {string} text
 * @property {boolean} [isHeading]
 * @property {string} [language] Only code has one, which may be empty.
 * @property {{wait: string | null, run: string | null}} [options] Only runnable code has them.
 */

const INLINE = "a, abbr, b, code, del, em, i, ins, kbd, mark, s, samp, small, span, strong, sub, sup, tt, u, var";
const NOT_PROSE = "script, style, template, noscript, svg, nav, button, iframe, etcd-scope, .etcdscope-output";

/** In a transcript, a line without a prompt is sample output, unless the reader has typed it. @param {Block} block */
function withPrompts(block) {
  const original = textOf(block.original ?? block);
  const prompt = /^(.*?[$%#❯] )etcdctl /m.exec(original)?.[1] ?? "";
  const hasPrompts = !/^etcdctl /m.test(original);
  return textOf(block.code ?? block).replace(
    /(?<!\\\n)^(etcd\w+|sim|sleep) .*/gm,
    (line) => (hasPrompts && !original.split("\n").includes(line) ? prompt : "") + line,
  );
}

/** A retyped grant keeps its sample output, which has the ID that later blocks use. @param {Block} block @param {string} text */
function withGrantSample(block, text) {
  const [sample] = /^lease \w+ granted with TTL\(\d+s\)$/m.exec(textOf(block.original ?? block)) ?? [];
  return sample && / lease grant .*\s*$/.test(text) ? `${text.trimEnd()}\n${sample}\n` : text;
}

/** Puts back the line that options-line.js took out. @param {HTMLElement} code @param {string} text */
const withOptionsLine = ({ dataset: { etcdscopeOptions: line } }, text) => (line ? `${line}\n${text}` : text);

/** Converts row indexes in a block's text, which may start with the options line, to those on the page. @param {Block} block @param {number[]} rows */
export const toCodeRows = ({ code }, rows) => (code?.dataset.etcdscopeOptions ? rows.map((row) => row - 1) : rows);

/** Returns the IDs that the reader has typed into a block, and whether they have edited a grant up to it. @param {Block} block @param {Sequence} sequence */
export function findLeaseEdits(block, { blocks: all }) {
  const originalOf = (/** @type {Block} */ it) => textOf(it.original ?? it);
  const idsIn = (/** @type {string} */ text) => [...(text.match(/\b[\da-f]{6,}\b/g) ?? [])];
  const grantsIn = (/** @type {string} */ text) => String(text.match(/lease +grant.*/g));
  const authorIds = all.map(originalOf).flatMap(idsIn);
  const typedIds = idsIn(textOf(block.code ?? block)).filter((id) => !authorIds.includes(id));
  const upToBlock = all.slice(0, all.indexOf(block) + 1);
  return {
    typedIds: typedIds.join(" "),
    hasEditedGrant: upToBlock.some((it) => grantsIn(originalOf(it)) !== grantsIn(textOf(it.code ?? it))),
  };
}

/** Returns the page's blocks, and for each its <etcd-scope> or its box, if it is code. @param {Sequence} sequence */
export function readPost({ blocks: runnable, hiddenTabs }) {
  /** By the element that is or contains the code. @type {Map<Element, [PageBlock, HTMLElement]>} */
  const codes = new Map();
  for (const code of findCode(document)) {
    const box = boxOf(code);
    codes.set(box, [{ text: withOptionsLine(code, textOf(code)), language: languageOf(code) }, box]);
  }
  for (const block of runnable) {
    const options = { wait: block.getAttribute("wait"), run: block.getAttribute("run") };
    const language = languageOf(block.code ?? block);
    const text = withOptionsLine(block.code ?? block, withGrantSample(block, withPrompts(block)));
    codes.set(block.box ?? block, [{ text, language, options }, block]);
  }
  /** @type {{blocks: PageBlock[], elements: (HTMLElement | undefined)[]}} */
  const { blocks, elements } = { blocks: [], elements: [] };
  let prose = "";
  /** @param {PageBlock} [block] @param {HTMLElement} [element] */
  const add = (block, element) => {
    const text = prose.replace(/[^\S\n]*\n[^\S\n]*/g, "\n").replace(/\n{3,}/g, "\n\n");
    if (text.trim()) elements[blocks.push({ text: text.trim() }) - 1] = undefined;
    if (block) elements[blocks.push(block) - 1] = element;
    prose = "";
  };
  /** @param {Node} node */
  const visit = (node) => {
    if (node instanceof Text) prose += node.data;
    if (!(node instanceof Element) || hiddenTabs.includes(node)) return;
    const code = codes.get(node);
    if (code) add(...code);
    else if (/^h\d$/.test(node.localName)) add({ text: node.textContent?.trim() ?? "", isHeading: true });
    else if (!node.matches(NOT_PROSE) || node.querySelector("etcd-scope")) {
      const delimiter = node.matches("code") ? "`" : node.matches(INLINE) ? "" : node.matches("p") ? "\n\n" : "\n";
      prose += delimiter;
      node.childNodes.forEach(visit);
      prose += delimiter;
    }
  };
  const article = runnable[0]?.closest("article, main");
  visit(article && runnable.every((block) => article.contains(block)) ? article : document.body);
  add();
  return { blocks, elements };
}
