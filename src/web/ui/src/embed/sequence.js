// Decides which blocks make up the post. Tabs hold alternatives, so only the selected tab counts. Blocks that
// are out of sight for another reason, such as a closed <details>, still count.

import { TAB_PANEL } from "./code-box.js";
import { allBlocks } from "./page.js";

/**
 * @typedef {object} Sequence The post at one moment. The reader may switch tabs while its blocks are queued.
 * @property {import("./etcd-scope.js").Block[]} blocks The blocks with code, in the order in which they run.
 * @property {Element[]} hiddenTabs
 */

/** @returns {Sequence} */
export function readSequence() {
  // `display` is not inherited, so a selected tab inside a hidden element stays selected.
  const hiddenTabs = [...document.querySelectorAll(TAB_PANEL)].filter(
    (tab) => getComputedStyle(tab).display === "none",
  );
  const blocks = allBlocks().filter((block) => block.code && !hiddenTabs.some((tab) => tab.contains(block)));
  return { blocks, hiddenTabs };
}
