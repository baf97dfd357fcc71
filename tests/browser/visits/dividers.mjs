// The dividers between the playground's panels.

import assert from "node:assert/strict";

import { Visitor } from "../visitor.mjs";

async function arrowKeys(browser, base) {
  const visitor = await Visitor.open(browser, base, { mode: "workbench", viewport: { width: 1920, height: 1080 } });
  for (const [name, key, axis, sign] of [
    ["console", "ArrowRight", "x", 1],
    ["store", "ArrowUp", "y", -1],
  ]) {
    const divider = visitor.page.locator(`[data-seam=${name}]`);
    const before = await divider.boundingBox();
    await divider.press(key);
    const distance = sign * ((await divider.boundingBox())[axis] - before[axis]);
    assert.ok(distance > 10 && distance < 50, `${name} moved by ${distance} px`);
  }
  await visitor.leave();
}

export const visits = [["dividers: an arrow key moves each one a step", arrowKeys]];
