// The page's menu does what it says: a new cluster has the chosen size, and nothing stays open behind what was chosen.

import assert from "node:assert/strict";

import { allowError } from "../page-errors.mjs";
import { Visitor, startNewCluster } from "../visitor.mjs";

const menu = (visitor) => visitor.page.locator("#menu");

async function open(visitor) {
  await visitor.button("Menu").click();
  await menu(visitor).waitFor();
}

/** How a new visit greets, and that its time flows. */
async function greets(visitor, wanted) {
  await visitor.page.locator(".welcome").getByText(wanted).waitFor();
  assert.doesNotMatch(await visitor.page.locator(".welcome").innerText(), /3 members|Three/);
  await visitor.button(visitor.names.pause).waitFor();
}

async function members(browser, base) {
  const visitor = await Visitor.open(browser, base, { mode: "workbench" });
  await visitor.types("etcdctl put k v", "OK");
  await startNewCluster(visitor.page, 5);
  await greets(visitor, /^The 5 members have elected infra\d as their leader/);
  assert.equal((await visitor.state()).members.length, 5);
  await startNewCluster(visitor.page, 1);
  await greets(visitor, /^infra1 is a single-member cluster/);
  await visitor.button("Undo").click();
  await visitor.types("etcdctl get k", "k", "v");
  await visitor.leave();
}

/** Whatever one chooses, the menu is gone; also when what it opened is closed. */
async function closes(browser, base) {
  const visitor = await Visitor.open(browser, base, { mode: "workbench" });
  const items = menu(visitor).locator("[role=menuitem]");
  await open(visitor);
  const names = await items.evaluateAll((all) => all.map((it) => it.checkVisibility() && it.innerText));
  assert.ok(names.filter(Boolean).length >= 5, `only ${names}`);
  for (const [nth, name] of names.entries()) {
    if (!name) continue;
    if (!(await menu(visitor).isVisible())) await open(visitor);
    const other = visitor.context.waitForEvent("page", { timeout: 500 }).catch(() => null);
    await items.nth(nth).click();
    await (await other)?.close();
    // To the page, a file that is saved is a request that came to nothing.
    if (/offline/.test(name)) {
      await visitor.page.locator("#offline a[download]").waitFor();
      allowError(/etcdscope\.html net::ERR_ABORTED/);
    }
    if (/^Present/.test(name)) await visitor.button("Exit presentation").click();
    if (/^(Teaching|My work)/.test(name)) await visitor.page.goBack();
    // What it opens is fetched first.
    if (/snapshot/.test(name)) await visitor.page.locator("dialog[open]").waitFor();
    assert.ok(!(await menu(visitor).isVisible()), `it stays open behind "${name}"`);
    await visitor.page.keyboard.press("Escape");
    assert.ok(!(await menu(visitor).isVisible()), `it is back behind "${name}"`);
  }
  await visitor.leave();
}

export const visits = [
  ["menu: a new cluster has the chosen size, and Undo returns to the last one", members],
  ["menu: it closes behind what it opened", closes, { full: true }],
];
