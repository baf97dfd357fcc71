// Records what a published build stores for a user who solves every puzzle. In a level with patches, the user
// picks the right one and then types it as their own fix.
//
//   node tests/data/puzzle-records/record.mjs DIST >tests/data/puzzle-records/COMMIT.json
//
// It reads the solutions from this checkout, so run it before any level changes.

import { serve } from "../../../scripts/server.mjs";
import { launch } from "../../browser/browser.mjs";
import { codeEditor } from "../../browser/editor.mjs";
import { LEVELS, Puzzler, levelText, solutionOf } from "../../browser/puzzles.mjs";

const [server, browser] = [await serve(process.argv[2]), await launch()];
const user = await Puzzler.open(browser, server.url, "");
const { page } = user;

for (const name of LEVELS) {
  await page.locator(`.puzzle-chapters a[href$="puzzle=${name}"]`).click();
  await user.play(...solutionOf(name));
  const patches = levelText(name)
    .split(/^patch en /m)
    .slice(1);
  await user.stars(patches.length ? 2 : 3);
  if (patches.length) {
    const right = patches.findIndex((patch) => !/^attack$/m.test(patch));
    await user.button("Choose the fix").click();
    await page.locator(".puzzle-patch").nth(right).getByRole("button").click();
    await user.button("It is safe: run the attacks").click();
    await user.stars(3);
    await user.button("Break the other two").click();
    await user.button("Write your own fix").click();
    await codeEditor(page, "Source code").fill(patches[right].match(/(?<=^\| ).*/gm).join("\n"));
    await page.waitForFunction((key) => JSON.parse(localStorage[key]).code, `etcdscope.puzzle.${name}`);
  }
  await user.tab("Puzzles").click();
}

const entries = await page.evaluate(() => Object.entries(localStorage));
const records = entries.filter(([key]) => key.startsWith("etcdscope.puzzle.")).sort();
console.log(JSON.stringify(Object.fromEntries(records), null, 2));
await browser.close();
server.close();
