// Faults by hand: a message dropped by keyboard alone, a partition drawn with the mouse and chosen
// with checkboxes, a slow link, and sentences for what makes no sense.

import assert from "node:assert/strict";

import { Visitor } from "../visitor.mjs";

const cuts = (visitor) => visitor.page.locator(".scene .learn-link .learn-cut").count();

async function dropByKeyboard(browser, base) {
  const visitor = await Visitor.open(browser, base, { mode: "workbench" });
  const { page } = visitor;
  const leader = await visitor.health("leader", /^infra\d$/);
  await visitor.pause();
  await visitor.prompt().focus();
  await page.keyboard.type("etcdctl put dropped once\n");
  // Time stands still: it goes on by steps, until the leader has sent the entry.
  const entry = page.locator('.message[aria-label^="MsgApp entr"]').first();
  for (let steps = 0; steps < 50 && !(await entry.count()); steps += 1) {
    await visitor.button(visitor.names.step).click();
    await page.evaluate(() => new Promise((drawn) => requestAnimationFrame(() => requestAnimationFrame(drawn))));
  }
  // Arrows walk from the members to the messages.
  await visitor.byTestId(`node-${leader}`).focus();
  await entry.waitFor({ state: "attached" });
  const focused = () => page.evaluate(() => document.activeElement?.getAttribute("aria-label"));
  for (let moves = 0; moves < 8 && !/^MsgApp entr/.test((await focused()) ?? ""); moves += 1) {
    await page.keyboard.press("ArrowRight");
  }
  assert.match(await focused(), /^MsgApp entr/);
  const id = await page.evaluate(() => document.activeElement.dataset.testid.slice("msg-".length));
  await page.keyboard.press("Enter");
  const menu = page.getByRole("menu", { name: /^MsgApp, infra\d → infra\d$/ });
  await menu.waitFor();
  await menu.getByText("LogTerm").waitFor();
  const time = (await visitor.state()).time;
  await visitor.keepDrawing(300);
  assert.equal((await visitor.state()).time, time, "the clock stands while the menu is open");
  // An Enter too many harms nothing; what drops it has a key of its own.
  assert.equal(await page.evaluate(() => document.activeElement.dataset.deed), "hold");
  await page.keyboard.press("Delete");
  await menu.waitFor({ state: "detached" });
  await page.locator(".entry__event", { hasText: `m${id}, MsgApp` }).waitFor();
  // It is sent again after the next heartbeat, and the put succeeds.
  await visitor.advance(3_000);
  const got = await visitor.exec("etcdctl get dropped");
  assert.equal(got.stdout, "dropped\nonce\n");
  await visitor.advance(1_000);
  const ends = (await visitor.state()).members.map((it) => it.hash);
  assert.equal(new Set(ends).size, 1, "the member that missed it has it now");
  await visitor.leave();
}

/** The middle of a member on the screen. */
async function middle(visitor, member) {
  const box = await visitor.byTestId(`node-${member}`).boundingBox();
  return [box.x + box.width / 2, box.y + box.height / 2];
}

async function drawPartition(browser, base) {
  const visitor = await Visitor.open(browser, base, { mode: "workbench" });
  const { page } = visitor;
  const [x3, y3] = await middle(visitor, "infra3");
  const from = [x3 - 110, y3 + 40];
  const to = [x3 - 10, y3 - 75];
  const drawn = visitor.byTestId("drawing");
  const draw = async () => {
    await page.mouse.move(...from);
    await page.mouse.down();
    await page.mouse.move(...to, { steps: 5 });
    await drawn.getByText("infra1 infra2: keeps quorum").waitFor();
    await drawn.getByText("infra3: no quorum").waitFor();
  };
  await draw();
  await page.keyboard.press("Escape");
  await drawn.waitFor({ state: "detached" });
  await page.mouse.up();
  assert.equal(await cuts(visitor), 0, "Escape cancels");
  await draw();
  await page.mouse.up();
  await visitor.until(async () => (await cuts(visitor)) === 2, "the line cut nothing");
  const { command } = await visitor.lastAnswer();
  assert.match(command, /sim partition infra1 infra2 \/ infra3/);
  // A link's menu heals it.
  await page.locator('[data-link="0-2"] .learn-cut').click();
  await page.getByRole("menuitem", { name: "Heal this link" }).click();
  await visitor.until(async () => (await cuts(visitor)) === 1, "the link did not heal");
  await visitor.leave();
}

async function choosePartition(browser, base) {
  const visitor = await Visitor.open(browser, base, { mode: "workbench" });
  const { page } = visitor;
  await page.locator('[data-link="0-1"]').press("Enter");
  await page.getByRole("menuitem", { name: "Partition the cluster…" }).press("Enter");
  const dialog = page.getByRole("dialog", { name: "Cut links" });
  const partition = dialog.getByRole("button", { name: "Partition" });
  assert.equal(await partition.getAttribute("aria-disabled"), "true");
  await dialog.getByText("Select at least one member, but not all.").waitFor();
  // The focus is on the first of the checkboxes.
  await page.keyboard.press("Space");
  await dialog.getByText("infra2 infra3: keeps quorum").waitFor();
  await dialog.getByText("infra1: no quorum").waitFor();
  await partition.click();
  await visitor.until(async () => (await cuts(visitor)) === 2, "nothing was cut");
  await visitor.button("Repair everything").click();
  await visitor.until(async () => (await cuts(visitor)) === 0, "nothing was healed");
  await visitor.leave();
}

async function slowLink(browser, base) {
  const visitor = await Visitor.open(browser, base, { mode: "workbench" });
  const { page } = visitor;
  await visitor.byTestId("node-infra1").focus();
  await page.keyboard.press("m");
  const menu = page.getByRole("menu", { name: "infra1 actions" });
  await menu.getByRole("menuitem", { name: "Link to infra2: More…" }).click();
  const link = page.getByRole("menu", { name: "Link from infra1 to infra2" });
  await link.getByRole("menuitemradio", { name: "200ms" }).click();
  await page.locator(".link-label").getByText("+200ms").waitFor();
  for (const [line, says] of [
    ["sim drop m999999999", /sim messages to list/],
    ["sim delay infra1 infra1 5ms", /has no link to itself/],
    ["sim loss infra1 > infra2 300%", /usage: sim loss/],
  ]) {
    const { err } = await visitor.type(line);
    assert.match(err.join("\n"), says, line);
  }
  await visitor.leave();
}

export const visits = [
  ["an append dropped by keyboard is sent again and the put succeeds", dropByKeyboard],
  ["a partition drawn with the mouse is previewed, cut, and healed by its menu", drawPartition, { full: true }],
  ["a partition chosen with checkboxes", choosePartition, { full: true }],
  ["a link is slowed by its menu, and impossible faults are refused in sentences", slowLink, { full: true }],
];
