// The first picture, which the build drew: the program takes it over without a jump, what was done in
// it is not lost, and nobody sees another's cluster.

import assert from "node:assert/strict";

import { watchedPage } from "../browser.mjs";
import { allowError } from "../page-errors.mjs";
import { heldDist, standsStill } from "../still.mjs";
import { Visitor } from "../visitor.mjs";

/** A page as the engines' tests have it. */
const opens = (browser) => async ({ width, height }) => {
  // Each window has its own host, which serves no fonts.
  allowError(/404.*\.woff2/);
  const { page, context } = await watchedPage(browser, undefined, { mode: "workbench", viewport: { width, height } });
  return {
    go: (url) => page.goto(url),
    run: (work) => page.evaluate(work),
    until: (look) => page.waitForFunction(look),
    close: () => context.close(),
  };
};

/** A visitor whose program is on its way until `go`. */
async function early(browser, address = "", options = {}) {
  const host = await heldDist();
  const watched = await watchedPage(browser, host.url, { mode: "workbench", locale: "en-US", ...options });
  const visitor = new Visitor(watched, "en", host.url);
  await watched.page.goto(host.url + address);
  const leave = async () => {
    await visitor.leave();
    host.close();
  };
  return { visitor, page: watched.page, go: host.go, hold: host.hold, leave };
}

/** A press is answered once there is a program, and the page says so meanwhile. */
async function pressed(browser) {
  const { visitor, page, go, leave } = await early(browser);
  const waits = page.getByText("Your commands and clicks will run in a moment");
  assert.equal(await waits.isVisible(), false);
  await page.getByRole("button", { name: "Run etcdctl put hello world" }).click();
  await waits.waitFor();
  go();
  await visitor.until(async () => (await visitor.lastAnswer()).out.join() === "OK", "it did not run");
  await waits.waitFor({ state: "hidden" });
  await leave();
}

/** The same in the Learn view, where the press starts the tour. */
async function pressedInLearn(browser) {
  const { visitor, page, go, leave } = await early(browser, "", { mode: null });
  await page.getByRole("heading", { name: "etcd is a key-value store" }).waitFor();
  await page.getByText("Keys will appear here").waitFor();
  await visitor.button("Run").click();
  go();
  await page.getByRole("heading", { name: "Your write is safe" }).waitFor();
  await leave();
}

/** What is typed is not lost: whole lines run, the rest is a draft. */
async function typed(browser) {
  const { visitor, page, go, leave } = await early(browser);
  await page.waitForFunction(() => document.activeElement?.id === "command");
  // The first key finds nothing focused, as when the app is just replacing the prerendered prompt.
  await visitor.prompt().blur();
  await page.keyboard.type("e");
  await visitor.prompt().click();
  await page.keyboard.press("End");
  await page.keyboard.type("tcdctl put foo bar\netcdctl get f");
  go();
  await visitor.settled();
  await visitor.until(async () => (await visitor.lastAnswer()).out.join() === "OK", "the line did not run");
  await page.keyboard.type("oo");
  assert.equal(await visitor.prompt().inputValue(), "etcdctl get foo");
  await leave();
}

/** Who comes for something else sees its panels, never the tutorial's cluster. */
async function own(browser) {
  for (const address of ["?members=5", "?lesson=leases", "?run=etcdctl+get+a", "#v1,abc"]) {
    const { page, go, leave } = await early(browser, address);
    await page.locator(".header").waitFor();
    const text = await page.locator(".learn").innerText();
    assert.doesNotMatch(text, /infra1|pending|r1/, address);
    assert.equal(await page.getByLabel("Endpoint").isVisible(), false, address);
    go();
    await leave();
  }
}

/** Without scripts there is what the page is, an example and the lessons, in both languages. */
async function read(browser, base) {
  // With scripts turned off, the browser refuses to preload them.
  allowError(/\.js csp$/);
  const { page, context } = await watchedPage(browser, base, { mode: "workbench", javaScriptEnabled: false });
  await page.goto(base);
  const text = await page.locator("body").innerText();
  for (const said of [/whole etcd cluster in a web page/, /完整 etcd 集群/, /\$ etcdctl put hello world\s+OK/]) {
    assert.match(text, said);
  }
  await page.getByRole("link", { name: "How do I make a key expire?" }).click();
  await page.getByRole("heading", { name: "How do I make a key expire?" }).waitFor();
  await context.close();
}

export const sharedOptions = { published: true };
export const visits = [
  ["first picture: nothing jumps when the program takes over", (browser) => standsStill(opens(browser)), { full: true }],
  ["first picture: a press is answered later", pressed],
  ["first picture: a press in the Learn view starts the tour", pressedInLearn],
  ["first picture: what is typed meanwhile arrives", typed, { full: true }],
  ["first picture: never another's cluster", own, { full: true }],
  ["first picture: readable without scripts", read],
];
