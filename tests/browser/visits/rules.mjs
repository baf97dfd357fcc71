// Rules that can be forgotten: said over everything, judged beside the page, part of links; a
// search in a worker finds a counterexample, opens it beside one's own visit, and slows no frame.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { isDeepStrictEqual } from "node:util";

import { api } from "../api.mjs";
import { ROOT } from "../browser.mjs";
import { Visitor } from "../visitor.mjs";

const strip = (visitor) => visitor.page.locator(".not-etcd");
const checks = (visitor) => visitor.page.locator("#instrument");
const dialog = (visitor) => visitor.page.locator("#new-cluster");
const status = (visitor) => visitor.byTestId("hunt");

async function openRules(visitor) {
  await visitor.showTab("checks");
  await checks(visitor).getByRole("switch").first().waitFor();
}

async function openSettings(visitor) {
  await visitor.button("Scenes").click();
  await visitor.page.getByRole("menuitem", { name: "New cluster…" }).click();
  await dialog(visitor).waitFor();
}

async function forgotten(browser, base) {
  const visitor = await Visitor.open(browser, base, { mode: "workbench" });
  await visitor.pause();
  const before = await visitor.hash();
  assert.equal((await strip(visitor).innerText()).trim(), "");
  await openRules(visitor);
  const rule = checks(visitor).getByRole("switch", { name: "confirm-reads" });
  assert.equal(await rule.getAttribute("aria-checked"), "true");
  await rule.click();
  await visitor.until(
    async () => (await rule.getAttribute("aria-checked")) === "false", "the switch did not turn");
  assert.match(await strip(visitor).innerText(), /no longer behaves like etcd\. Disabled rules: confirm-reads\./);
  assert.notEqual(await visitor.hash(), before, "it is another world");
  await visitor.page.keyboard.press("Escape");
  await visitor.types("sim rule confirm-reads on");
  await visitor.until(
    async () => (await strip(visitor).innerText()).trim() === "", "the strip stays");
  await visitor.types("sim rule check-log-match off");
  await visitor.button("Share").click();
  const share = visitor.page.getByRole("dialog", { name: "Share this session" });
  await visitor.until(
    async () => /Disabled rules: check-log-match/.test(await share.innerText()),
    "the dialog does not say that it shares no etcd");
  const link = await api(visitor.page).link();
  await visitor.page.keyboard.press("Escape");
  const other = await Visitor.open(browser, base, { mode: "workbench", lang: "zh" });
  await api(other.page).open(link);
  assert.match(await strip(other).innerText(), /集群的行为已与 etcd 不同。已禁用的规则：check-log-match。/);
  await other.leave();
  await visitor.leave();
}

async function judged(browser, base) {
  const visitor = await Visitor.open(browser, base, { mode: "workbench" });
  await visitor.pause();
  await visitor.types("etcdctl put a 1", "OK");
  await openRules(visitor);
  await checks(visitor).locator("[data-act=judge]").click();
  const verdict = checks(visitor).locator(".judge .verdict");
  await visitor.until(
    async () => /^No violations up to \d/.test(await verdict.innerText()), "etcd is not judged");
  await visitor.page.keyboard.press("Escape");
  // A counterexample that the search found once breaks the same property here, without being asked.
  const counterexample = readFileSync(join(ROOT, "tests/scripts/mutants/check-log-match.script"), "utf8");
  await api(visitor.page).open(counterexample);
  const said = strip(visitor).locator(".verdict");
  await visitor.until(
    async () => /Invariant violated at \d+\.\d+: /.test(await said.innerText()), "nobody says what broke");
  const at = /Invariant violated at (\d+\.\d+)/.exec(await said.innerText())[1];
  await said.getByRole("button", { name: "Go to violation" }).click();
  await visitor.until(
    async () => Math.abs((await visitor.state()).time / 1e6 - at) < 0.001, `the clock is not at ${at}`);
  await visitor.leave();
}

async function settings(browser, base) {
  const visitor = await Visitor.open(browser, base, { mode: "workbench" });
  await visitor.pause();
  const own = await visitor.hash();
  await openSettings(visitor);
  await visitor.page.locator("#setting-members").selectOption("5");
  await dialog(visitor).getByText("PreVote and other settings").click();
  await visitor.page.locator("#setting-pre-vote").selectOption("false");
  await dialog(visitor).locator("[data-act=open-new]").click();
  await visitor.until(async () => (await visitor.state()).members.length === 5, "no five members");
  await visitor.button(visitor.names.pause).waitFor();
  await openSettings(visitor);
  assert.equal(await visitor.page.locator("#setting-pre-vote").inputValue(), "false");
  await visitor.page.keyboard.press("Escape");
  await visitor.button("Undo").click();
  assert.equal(await visitor.hash(), own, "one's own is untouched");
  await visitor.leave();
}

/** Waits until the page has drawn so many frames. */
function drawn(visitor, frames) {
  return visitor.page.evaluate((frames) => new Promise((done) => {
    const frame = (left) => (left ? requestAnimationFrame(() => frame(left - 1)) : done());
    frame(frames);
  }), frames);
}

async function hunted(browser, base) {
  const visitor = await Visitor.open(browser, base, { mode: "workbench" });
  const own = await visitor.exec("etcdctl put mine 1");
  assert.equal(own.stdout, "OK\n");
  await openRules(visitor);
  // With every rule on nothing is found: it goes on as long as one likes.
  await visitor.page.locator("#find-rule").selectOption("");
  await checks(visitor).locator("[data-act=search]").click();
  const searches = async () =>
    /^\d+ runs, \d+ events, \d+ events\/s$/.test(await status(visitor).innerText());
  await visitor.until(searches, "no progress");
  await drawn(visitor, 10);
  assert.ok(await searches(), "it goes on, and so does the page");
  const got = await visitor.exec("etcdctl get mine --print-value-only");
  assert.equal(got.stdout, "1\n", "exec is answered meanwhile");
  await checks(visitor).locator("[data-act=search]").click();
  await visitor.until(async () => (await status(visitor).innerText()) === "", "it did not stop");
  await visitor.page.keyboard.press("Escape");
  await visitor.pause();
  const hash = await visitor.hash();
  await openRules(visitor);
  await visitor.page.locator("#find-rule").selectOption("acknowledge-after-sync");
  await checks(visitor).locator("[data-act=search]").click();
  const open = checks(visitor).locator("[data-act=open-story]");
  await open.waitFor();
  assert.match(await status(visitor).innerText(), /^Violation found with seed \d+\./);
  // This counterexample has no inputs, so it is written in the oldest script format.
  assert.match(await visitor.page.locator(".found").innerText(), /^# [^]*etcdscope 10 /);
  await open.click();
  await visitor.button("Back to my session").waitFor();
  assert.match(await visitor.notice().innerText(), /the search found/);
  assert.match(await strip(visitor).innerText(), /Disabled rules: acknowledge-after-sync/);
  await visitor.until(
    async () => /Invariant violated at/.test(await strip(visitor).innerText()), "the counterexample breaks nothing");
  await visitor.button("Back to my session").click();
  assert.equal(await visitor.hash(), hash, "one's own is untouched");
  await visitor.leave();
}

/** Beside a rule one sees what somebody loses without it, in words. */
async function counterexample(browser, base) {
  const visitor = await Visitor.open(browser, base, { mode: "workbench" });
  await visitor.pause();
  await openRules(visitor);
  await checks(visitor).locator('[data-story="commit-own-term-only"]').click();
  await visitor.byTestId("story").getByText("A committed write is gone.").waitFor();
  assert.match(await visitor.byTestId("story").innerText(), /A client saw a wrong result at \d/);
  await visitor.page.locator(".player .rule[data-out=true]").waitFor();
  await visitor.leave();
}

async function decisions(browser, base) {
  const visitor = await Visitor.open(browser, base, { mode: "workbench" });
  await visitor.pause();
  const leader = await visitor.health("leader", /^infra\d$/);
  await visitor.inspectMember(leader);
  const list = visitor.page.getByRole("list", { name: "Decisions" });
  await list.waitFor();
  const rows = list.getByRole("listitem");
  assert.ok((await rows.count()) > 0);
  assert.match(await rows.filter({ hasText: "becomeLeader" }).first().innerText(),
    /Becomes the leader for term 2 with \d of 3 votes\. raft\.go/);
  await rows.last().getByRole("button").click();
  await visitor.page.getByRole("button", { name: "Back to now" }).waitFor();
  await visitor.leave();
}

/** What clients were told is explained by one order, by hand and by keyboard. */
async function told(browser, base) {
  const visitor = await Visitor.open(browser, base, { mode: "workbench" });
  await visitor.pause();
  await visitor.types("etcdctl put a 1", "OK");
  await visitor.types("etcdctl get a", "a", "1");
  await visitor.page.locator("#tab-store").focus();
  while ((await visitor.page.evaluate(() => document.activeElement.id)) !== "tab-checks")
    await visitor.page.keyboard.press("ArrowRight");
  const table = visitor.byTestId("checks").locator(".operations tbody tr");
  await table.first().waitFor();
  // What isn't laid out yet reads with its hidden words.
  const rows = async () => (await table.allInnerTexts()).map((it) => it.split(/\s*[\t\n]\s*/).filter(Boolean));
  const wanted = [["1", "shell 1", "put a 1", "rev 2"], ["2", "shell 1", "get a", "rev 2"]];
  await visitor.until(async () => isDeepStrictEqual(await rows(), wanted), "the order of what was told");
  await table.first().getByRole("button").focus();
  await visitor.page.keyboard.press("Enter");
  await visitor.page.getByRole("region", { name: "a at r2" }).waitFor();
  assert.match(await visitor.byTestId("checks").innerText(), /Linearizable: the responses are consistent/);
  await visitor.leave();
}

export const visits = [
  ["checks: one order explains what clients were told", told],
  ["rules: a forgotten rule is said everywhere, and goes with links", forgotten, { replay: true }],
  ["rules: the judge says what broke and when", judged, { full: true }],
  ["rules: a cluster with other settings opens beside one's own", settings, { full: true, replay: true }],
  ["rules: what breaks without one is a press away", counterexample, { full: true }],
  ["rules: a search finds a counterexample beside the page, which goes on drawing", hunted, { full: true, replay: true }],
  ["why: a member's decisions, from its inspector to the moment", decisions],
];
