// The page itself: what stands there at first, languages and themes, and that it asks for nothing
// but its own files.

import assert from "node:assert/strict";

import { watchedPage } from "../browser.mjs";
import { expectError } from "../page-errors.mjs";
import { NAMES, Visitor } from "../visitor.mjs";

async function first(browser, base) {
  const visitor = await Visitor.open(browser, base, { mode: "workbench" });
  await visitor.health("leader", /^infra[123]$/);
  await visitor.health("term", /2$/);
  await visitor.health("revision", /1$/);
  // One action: the line that the page offers.
  await visitor.button(visitor.names.run("etcdctl put hello world")).click();
  await visitor.until(async () => (await visitor.lastAnswer()).out.length > 0, "no answer");
  assert.deepEqual((await visitor.lastAnswer()).out, ["OK"]);
  await visitor.health("revision", /2$/);
  await visitor.page.locator('[data-testid^="rev-2"]').first().waitFor();
  await visitor.page.locator('[data-testid^="entry-infra1-9"]').first().waitFor();
  await visitor.leave();
}

async function languages(browser, base) {
  const visitor = await Visitor.open(browser, base, { mode: "workbench" });
  const root = visitor.page.locator("html");
  assert.match(await root.getAttribute("lang"), /^en/);
  await visitor.types("etcdctl put k v", "OK");
  await visitor.button(visitor.names.language).click();
  await visitor.button(NAMES.zh.language).waitFor();
  visitor.speaks("zh");
  assert.match(await root.getAttribute("lang"), /^zh/);
  // What etcdctl says is not translated, and nothing that was said is lost.
  assert.deepEqual((await visitor.lastAnswer()).out, ["OK"]);
  await visitor.types("etcdctl get k", "k", "v");
  await visitor.type("sim help");
  assert.match((await visitor.lastAnswer()).out.join("\n"), /SIGKILL：尚未刷盘的写入仍会落盘/);
  // The choice is kept; an address wins over it.
  await visitor.page.goto(visitor.base);
  await visitor.settled();
  await visitor.prompt().waitFor();
  await visitor.page.goto(`${visitor.base}?lang=en`);
  await visitor.settled();
  visitor.speaks("en");
  await visitor.prompt().waitFor();
  await visitor.button(visitor.names.language).click();
  await visitor.button(NAMES.zh.language).waitFor();
  visitor.speaks("zh");
  await visitor.page.reload();
  await visitor.settled();
  await visitor.prompt().waitFor();
  await visitor.leave();
}

async function browsersLanguage(browser, base) {
  const watched = await watchedPage(browser, base, { mode: "workbench", locale: "zh-CN" });
  const visitor = new Visitor(watched, "zh", base);
  await watched.page.goto(base);
  await visitor.settled();
  await visitor.prompt().waitFor();
  await visitor.leave();
}

/** A sandboxed frame is where a browser truly runs no scripts and shows what stands in their place. */
async function withoutScripts(browser, base) {
  expectError(/Blocked script execution .* is sandboxed/);
  const watched = await watchedPage(browser, base, { mode: "workbench" });
  await watched.page.route("**/empty", (route) =>
    route.fulfill({ contentType: "text/html", body: `<iframe sandbox="allow-same-origin" src="${base}"></iframe>` }),
  );
  await watched.page.goto(`${base}empty`);
  const told = watched.page.frameLocator("iframe").locator(".needs");
  await told.first().waitFor();
  assert.match(await told.first().innerText(), /requires JavaScript and WebAssembly/);
  assert.match(await told.last().innerText(), /需要 JavaScript 和 WebAssembly/);
  assert.ok(await told.last().isVisible(), "nobody has chosen a language: both must show");
  await watched.context.close();
}

/** Nothing sticks out of the window, at any size, in both languages. */
async function sizes(browser, base) {
  for (const lang of ["en", "zh"]) {
    const visitor = await Visitor.open(browser, base, { mode: "workbench", lang });
    for (const [width, height] of [[1440, 900], [1366, 768], [1024, 768], [820, 1180], [390, 844], [320, 640]]) {
      await visitor.page.setViewportSize({ width, height });
      await visitor.keepDrawing(100);
      const wide = await visitor.page.evaluate(() => document.documentElement.scrollWidth);
      assert.ok(wide <= width, `${lang} ${width}×${height}: the page is ${wide} px wide`);
      assert.ok(await visitor.prompt().isVisible(), `${lang} ${width}×${height}: no prompt`);
    }
    await visitor.leave();
  }
}

export const visits = [
  ["first sight: a leader, one action, its revision and its entry", first],
  ["another language, kept, and nothing lost", languages],
  ["the browser's language", browsersLanguage, { full: true }],
  ["a browser without scripts is told", withoutScripts, { full: true }],
  ["no size makes the page wider than its window", sizes, { full: true }],
];
