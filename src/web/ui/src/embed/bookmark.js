// Remembers how far a post has run and what the reader is looking at, for when they come back with Back or
// Forward. Sites restore a scroll offset, which is wrong for as long as the live output is missing.

import { TAB_PANEL } from "./code-box.js";
import { bookmarkKey } from "./history-entry.js";
import { allBlocks } from "./page.js";

/** @typedef {import("./etcd-scope.js").Block} Block */

/** Returns the parts of the post that are the same on every visit, and whose position tells the reader's. */
function findLandmarks() {
  const article = allBlocks()[0]?.closest("article, main") ?? document.body;
  return [...article.querySelectorAll("h1, h2, h3, p, li, etcd-scope")].filter(
    (element) => !element.parentElement?.closest(`etcd-scope, nav, aside, details, ${TAB_PANEL}`),
  );
}

/** The bookmark of one cluster's post. It is kept up to date, because no event precedes every kind of navigation. */
export class Bookmark {
  path = location.pathname;
  /** Each link to a heading adds a history entry. @type {Set<string>} */
  keys = new Set();

  /** @param {() => Block | undefined} findLastBlock Returns the block to run up to. @param {AbortSignal} signal Stops the updates. */
  constructor(findLastBlock, signal) {
    this.findLastBlock = findLastBlock;
    for (const type of ["scroll", "click", "input"])
      addEventListener(type, () => this.save(), { capture: true, passive: true, signal });
  }

  save() {
    // A router changes the URL first, and may scroll before it replaces the post.
    if (location.pathname !== this.path) return;
    const tops = findLandmarks().map((it) => (it.clientHeight ? it.getBoundingClientRect().top : Infinity));
    const distances = tops.map((top) => Math.abs(top - innerHeight / 2));
    const landmark = distances.indexOf(Math.min(...distances));
    const [key, block] = [bookmarkKey(), this.findLastBlock()];
    try {
      const blockCount = block ? allBlocks().indexOf(block) + 1 : 0;
      sessionStorage.setItem(key, JSON.stringify({ blockCount, landmark, top: tops[landmark] }));
      this.keys.add(key);
    } catch {
      // The browser denies storage to a sandboxed page.
    }
  }

  remove() {
    for (const key of this.keys) sessionStorage.removeItem(key);
  }
}

/**
 * Removes this history entry's bookmark, and returns the blocks that had run and where the reader was.
 * @returns {{blocks: Block[], landmark?: Element, top: number} | undefined}
 */
export function takeBookmark() {
  const stored = sessionStorage.getItem(bookmarkKey());
  if (!stored) return undefined;
  sessionStorage.removeItem(bookmarkKey());
  const { blockCount, landmark, top } = JSON.parse(stored);
  return { blocks: allBlocks().slice(0, blockCount), landmark: findLandmarks()[landmark], top };
}
