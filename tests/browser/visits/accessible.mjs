// axe-core, rules of WCAG 2.2 A and AA, on the whole page in four states and on each instrument: both
// themes, both languages. Names must hold the words that one reads, and nothing is said twice.

import assert from "node:assert/strict";

import { api } from "../api.mjs";
import { violations } from "../axe.mjs";
import { Visitor } from "../visitor.mjs";

/** What a page can look like: each state is reached from the one before. */
const STATES = [
  ["first", async () => {}],
  ["busy", async (visitor) => {
    await visitor.type("etcdctl put hello world");
    await visitor.type("etcdctl lease grant 60");
    await visitor.type("etcdctl put hello again");
    assert.deepEqual(await breaches(visitor, ".terminal"), [], "with the lease's button");
    await visitor.exec("sim cut infra1 infra3");
    await visitor.newShell();
    await visitor.type("etcdctl watch hello");
    await visitor.advance(300);
  }],
  ["past", async (visitor) => {
    await api(visitor.page).seek("back");
    await api(visitor.page).seek((await api(visitor.page).position()).end - 900_000);
    await visitor.page.locator(".time-bar[data-past=true]").waitFor();
  }],
  ["menu", async (visitor) => {
    await api(visitor.page).seek();
    await visitor.page.locator(".time-bar[data-past=false]").waitFor();
    await visitor.pause();
    await visitor.memberMenuButton("infra2").click();
    await visitor.page.getByRole("menu").waitFor();
  }],
  ["error", async (visitor) => {
    await visitor.page.keyboard.press("Escape");
    await visitor.openLessons();
    await visitor.byTestId("seek").fill("etcdserver: no leader");
    await visitor.page.locator("[data-found=no-leader] button").click();
    await visitor.byTestId("error-no-leader").waitFor();
  }],
];

/** What is named and then described in the same words. */
async function repeated(visitor) {
  const tree = await visitor.context.newCDPSession(visitor.page);
  const { nodes } = await tree.send("Accessibility.getFullAXTree");
  const said = nodes.filter(({ ignored, name, description }) =>
    !ignored && description?.value && description.value === name?.value);
  return said.map(({ role, name }) => `${role.value} "${name.value}" is said twice`);
}

/** What breaks a rule on the page, or on a part of it. */
async function breaches(visitor, part) {
  const found = await violations(visitor.page, part);
  return [...found, ...(await repeated(visitor))];
}

/** Each instrument with something in it. */
async function judgedTabs(visitor, state) {
  const found = [];
  for (const tab of await visitor.page.locator(".picture-choice [role=tab]").all()) {
    await tab.click();
    const name = await tab.innerText();
    found.push(...(await breaches(visitor, "[data-place=picture]")).map((it) => `${name}: ${it}`));
  }
  assert.deepEqual(found, [], state);
}

async function judge(browser, base, theme, lang) {
  const visitor = await Visitor.open(browser, base, { mode: "workbench", lang, query: `&theme=${theme}` });
  for (const [state, reach] of STATES) {
    await reach(visitor);
    assert.deepEqual(await breaches(visitor), [], `${state}, ${theme}, ${lang}`);
    if (state === "busy") await judgedTabs(visitor, `${theme}, ${lang}`);
  }
  await visitor.leave();
}

/** From the top of the page: a region for each part, three keys to a first command, and a long answer
    that ends. */
async function fromTheTop(browser, base) {
  const visitor = await Visitor.open(browser, base, { mode: "workbench" });
  const { page } = visitor;
  await page.getByRole("heading", { name: "Playground", exact: true }).waitFor({ state: "attached" });
  for (const name of ["Console", "Store", "Cluster", "Time"]) await page.getByRole("region", { name }).first().waitFor();
  // The first Tab leads to the first stop of the page.
  const first = page.locator("button, a[href], input, select, textarea, [tabindex='0']").first();
  assert.equal(await first.innerText(), "Skip to the command line");
  await first.press("Enter");
  await page.keyboard.press("Enter");
  await visitor.until(async () => (await visitor.lastAnswer()).out.includes("OK"), "nothing ran");
  await visitor.type("help");
  const aloud = page.getByRole("log").locator('[data-kind="out"]:not([aria-live="off"])');
  // The OK before it, and twelve lines of the help.
  assert.equal(await aloud.count(), 13);
  await page.getByRole("status").getByText(/^\d\d more lines$/).waitFor({ state: "attached" });
  await visitor.leave();
}

export const visits = ["en", "zh"].flatMap((lang) =>
  ["dark", "light"].map((theme) => [
    `axe finds nothing: ${theme}, ${lang}`,
    (browser, base) => judge(browser, base, theme, lang),
    { full: lang !== "en" || theme !== "dark", matrix: (lang === "en") !== (theme === "dark") },
  ]),
).concat([["from the top of the page by keys", fromTheTop]]);
