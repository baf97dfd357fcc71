// The widths with which the pictures lay out their labels are those of the shipped fonts.

import { readFileSync } from "node:fs";

import { Learner } from "./learn.mjs";
import { expect, test } from "./playwright/fixtures.mjs";

const SOURCE = new URL("../../src/web/ui-base/src/drawing/geometry/text.rs", import.meta.url);

test("font metrics: the table of advances matches the shipped fonts", async ({ browser, appUrl }) => {
  const source = readFileSync(SOURCE, "utf8");
  const constant = (name) => new RegExp(`const ${name}: [^=]+=([^;]+);`).exec(source)[1].match(/\d+/g).map(Number);
  const user = await Learner.open(browser, appUrl);
  const advances = (font) =>
    user.page.evaluate(async (font) => {
      if ((await document.fonts.load(font)).length === 0) throw new Error(`${font} is not shipped`);
      const pen = Object.assign(document.createElement("canvas").getContext("2d"), { font });
      return Array.from({ length: 95 }, (_, index) =>
        Math.round(pen.measureText(String.fromCharCode(32 + index)).width),
      );
    }, font);
  expect(constant("SANS_ADVANCES")).toEqual(await advances("600 1000px Inter"));
  expect(constant("MONO_ADVANCE")).toEqual([...new Set(await advances('500 1000px "JetBrains Mono"'))]);
  await user.leave();
});
