// Chromium shares one invalidation set among all `:has()` rules. A single rule such as `.a:has(.b) > :not(.c)`
// therefore makes every line of output restyle the whole app, even on screens where the rule matches nothing.

import { Learner } from "./learn.mjs";
import { expect, test } from "./playwright/fixtures.mjs";

const COPIES = 2000;

for (const viewport of [
  { width: 1366, height: 650 },
  { width: 390, height: 664 },
]) {
  test(`styles: a command does not restyle unrelated elements at ${viewport.width} px`, async ({ browser, appUrl }) => {
    const user = await Learner.open(browser, appUrl, { query: "&mode=playground", viewport });
    await user.type("etcdctl put a 1");
    await user.page.evaluate(async (copies) => {
      // The terminal and the diagrams have hundreds of elements like these.
      const unrelated = document.createElement("aside");
      unrelated.innerHTML = '<span data-kind="unrelated"></span><rect></rect>'.repeat(copies);
      document.querySelector("main").append(unrelated);
      await document.fonts.ready;
      unrelated.getBoundingClientRect();
    }, COPIES);

    await browser.startTracing(user.page, { categories: ["devtools.timeline"] });
    await user.type("etcdctl put b 2");
    const { traceEvents } = JSON.parse(await browser.stopTracing());

    const counts = traceEvents
      .filter(({ name }) => name === "UpdateLayoutTree")
      .map(({ args }) => args.elementCount ?? 0);
    expect(Math.max(...counts)).toBeGreaterThan(0);
    expect(Math.max(...counts)).toBeLessThan(COPIES);
    await user.leave();
  });
}
