// The puzzle records that each release stored in the browser still open.

import { readFileSync, readdirSync } from "node:fs";

import { codeEditor } from "./editor.mjs";
import { expect, test } from "./playwright/fixtures.mjs";
import { tierOf } from "./recordings.mjs";

const RECORDS = new URL("../data/puzzle-records/", import.meta.url);

for (const file of readdirSync(RECORDS).filter((name) => name.endsWith(".json"))) {
  test(`released puzzles: the stars, board and fix in ${file} are shown`, tierOf(file), async ({ page }) => {
    const storage = JSON.parse(readFileSync(new URL(file, RECORDS), "utf8"));
    await page.addInitScript((entries) => Object.assign(localStorage, entries), storage);
    await page.goto("?puzzle=&lang=en");
    await expect(page.locator('.puzzle-chapters .puzzle-stars[aria-label^="3 "]')).toHaveCount(
      Object.keys(storage).length,
    );

    const { board, code } = JSON.parse(storage["etcdscope.puzzle.last-ticket"]);
    await page.locator('.puzzle-chapters a[href$="puzzle=last-ticket"]').click();
    await expect(page.getByTestId("puzzle-moves").locator("b")).toHaveCount(board.split("\t").filter(Boolean).length);
    await page.getByRole("button", { name: /^(Choose the fix|Other patches)$/ }).click();
    await page.getByRole("button", { name: "Write your own fix" }).click();
    await expect.poll(codeEditor(page, /^(Source code|源代码)$/).inputValue).toBe(code);
  });
}
