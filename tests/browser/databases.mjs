// Databases that visits bring, and the viewer that shows them.

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { gunzipSync } from "node:zlib";

import { ROOT } from "./browser.mjs";

export const packed = (name) => readFileSync(join(ROOT, "tests/data/snapshots", name));
export const snapshot = (name) => gunzipSync(packed(`${name}.gz`));

/** Drops files onto the page, as a browser does. */
export async function drop(page, ...files) {
  const given = files.map(([name, bytes]) => [name, bytes.toString("base64")]);
  await page.evaluate((given) => {
    const dataTransfer = new DataTransfer();
    for (const [name, text] of given) {
      dataTransfer.items.add(new File([Uint8Array.from(atob(text), (it) => it.charCodeAt(0))], name));
    }
    const onto = document.querySelector("dialog[open]") ?? document.body;
    onto.dispatchEvent(new DragEvent("drop", { dataTransfer, bubbles: true, cancelable: true }));
  }, given);
}

export const viewer = (page) => page.locator("dialog.viewer");

/** The bar's parts in bytes, once all is read. */
export async function parts(page) {
  const space = page.locator('[data-testid="space"][data-exact="true"]');
  await space.waitFor();
  const rows = space.locator("li[data-bytes]");
  return Object.fromEntries(await rows.evaluateAll((all) => all.map((it) => [it.dataset.part, Number(it.dataset.bytes)])));
}
