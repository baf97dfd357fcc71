// What became of a write, and whose data shows: the fate of a lost entry under its command, also on
// a phone that opens a link; a dead member's silence explained, and the way to one that answers.

import assert from "node:assert/strict";

import { api } from "../api.mjs";
import { Visitor } from "../visitor.mjs";

const WORDS = {
  en: {
    lost: /Dropped\..*put size big.* was never committed/,
    why: /was elected without it in term \d+/,
    see: /^Go to \d/,
  },
  zh: {
    lost: /已丢弃。.*put size big.* 从未提交/,
    why: /在任期 \d+ 当选时没有这个条目/,
    see: /^跳到 \d/,
  },
};

const PHONE = { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true };

/** The isolated leader took a write that the others never heard of; all is healed since. */
async function lose(visitor) {
  await visitor.pause();
  await visitor.type("etcdctl put size small");
  await visitor.exec("sim isolate infra1");
  await visitor.type("etcdctl put size big");
  await visitor.advance(4_000);
  await visitor.exec("sim heal");
  await visitor.advance(2_000);
}

const fate = (visitor) => visitor.page.locator('[data-kind="fate"]').last();

async function lostOnAPhone(browser, base, lang) {
  const words = WORDS[lang];
  const teacher = await Visitor.open(browser, base, { mode: "workbench", lang });
  await lose(teacher);
  const link = await api(teacher.page).link();
  await teacher.leave();

  const student = await Visitor.open(browser, base, { mode: "workbench", lang, link, ...PHONE });
  const row = fate(student);
  await row.waitFor();
  const text = (await row.innerText()).replaceAll("\n", " ");
  assert.match(text, words.lost);
  assert.match(text, words.why);
  const box = await row.boundingBox();
  assert.ok(box.y >= 0 && box.y + box.height <= 844, `without a tap it is in sight: ${box.y}`);
  const mark = student.byTestId("dropped-infra1-10");
  await student.showTab("log");
  assert.match(await mark.getAttribute("aria-label"), /put size big/, "the mark stays in the log");

  await row.getByRole("button", { name: words.see }).tap();
  const entry = student.page.locator(".log").getByTestId("entry-infra1-10");
  await student.until(async () => (await entry.getAttribute("data-state")) === "conflict",
    "one tap leads to the moment before it was replaced");
  await student.until(async () => (await entry.getAttribute("aria-pressed")) === "true",
    "it is the one that is followed");
  await student.leave();
}

/** The others' entry of the same index is another one. */
async function onlyTheOneFollowed(browser, base) {
  const visitor = await Visitor.open(browser, base, { mode: "workbench" });
  await visitor.pause();
  await visitor.exec("sim isolate infra1");
  await visitor.type("etcdctl put size big");
  await visitor.advance(3_000);
  await visitor.showTab("log");
  const entry = (member) => visitor.page.locator(".log").getByTestId(`entry-${member}-9`);
  await entry("infra1").click();
  const pressed = () => Promise.all(["infra1", "infra2", "infra3"].map((member) =>
    entry(member).getAttribute("aria-pressed")));
  await visitor.until(async () => (await pressed()).includes("true"), "nothing is followed");
  assert.deepEqual(await pressed(), ["true", "false", "false"]);
  await visitor.leave();
}

async function requestTells(browser, base) {
  const visitor = await Visitor.open(browser, base, { mode: "workbench" });
  await lose(visitor);
  await visitor.page.locator(".entry", { hasText: "put size big" }).locator(".entry__why").last().click();
  await visitor.byTestId("why").getByRole("heading", { name: /^The request had no effect/ }).waitFor();
  await visitor.leave();
}

/** The store shows the data of a member that has the newest, and a dead member's inspector its own. */
async function revisionsFollowALivingMember(browser, base) {
  const visitor = await Visitor.open(browser, base, { mode: "workbench" });
  await visitor.pause();
  await visitor.type("etcdctl put k old");
  // The store is written to the disk every 100 ms.
  await visitor.advance(200);
  await visitor.exec("sim kill infra1");
  await visitor.advance(4_000);
  await visitor.chooseEndpoint("127.0.0.1:22379");
  await visitor.type("etcdctl put k new");
  await visitor.advance(100);
  await visitor.byTestId("store").getByText("new", { exact: true }).first().waitFor();
  await visitor.inspectMember("infra1");
  const card = await visitor.byTestId("selection").innerText();
  assert.match(card, /Its keys, at revision 2\s+k\s+old/);
  await visitor.leave();
}

async function addressOfEachShell(browser, base) {
  const visitor = await Visitor.open(browser, base, { mode: "workbench" });
  const shown = () => visitor.byTestId("endpoint").inputValue();
  await visitor.chooseEndpoint("127.0.0.1:22379");
  await visitor.newShell();
  await visitor.until(async () => (await shown()) === "127.0.0.1:2379", "a new shell's own");
  await visitor.chooseShell("shell 1");
  await visitor.until(async () => (await visitor.chosenShell()) === "shell 1", "not chosen");
  assert.equal(await shown(), "127.0.0.1:22379");
  await visitor.leave();
}

async function aDeadMember(browser, base) {
  const visitor = await Visitor.open(browser, base, { mode: "workbench" });
  await visitor.type("etcdctl put k v");
  await visitor.exec("sim kill infra1");
  // With time running the command waits: what for stands below it.
  await visitor.prompt().focus();
  await visitor.page.keyboard.type("etcdctl get k");
  await visitor.page.keyboard.press("Enter");
  const waits = visitor.page.locator(".row.waiting");
  await visitor.until(async () => /infra1 is down/.test(await waits.innerText()), "why it waits");
  await waits.getByRole("button", { name: "Retry on infra2" }).waitFor();
  // One key asks the next member.
  await visitor.page.keyboard.press("Enter");
  await visitor.until(async () => (await visitor.lastAnswer()).out.join() === "k,v", "no answer");
  assert.equal(await visitor.byTestId("endpoint").inputValue(), "127.0.0.1:22379");

  await visitor.newShell();
  assert.equal(await visitor.byTestId("endpoint").inputValue(), "127.0.0.1:22379",
    "a new shell starts at a member that lives");
  await visitor.leave();
}

/** An error after the deadline never stands alone. */
async function noAnswerExplained(browser, base) {
  const visitor = await Visitor.open(browser, base, { mode: "workbench" });
  await visitor.pause();
  await visitor.exec("sim kill infra1");
  const { err } = await visitor.type("etcdctl get k");
  assert.match(err.join(), /context deadline exceeded/);
  const row = fate(visitor);
  await row.waitFor();
  assert.match((await row.innerText()).replaceAll("\n", " "),
    /No response\. infra1 was down.*Your data is not lost: infra2 is still responding/);
  await row.getByRole("button", { name: "Retry on infra2" }).click();
  await visitor.until(async () => (await visitor.commands()) === 3, "it is asked again");
  await visitor.leave();
}

export const visits = [
  ["fate: 丢失的写入，在手机上打开链接", (b, u) => lostOnAPhone(b, u, "zh"), { full: true }],
  ["fate: only the entry that is followed is lit", onlyTheOneFollowed, { full: true }],
  ["fate: its explanation tells it", requestTells],
  ["fate: revisions follow a living member", revisionsFollowALivingMember, { full: true }],
  ["fate: the address list shows the shell's own member", addressOfEachShell, { full: true }],
  ["fate: a dead member's silence, and one key to the next", aDeadMember, { full: true }],
  ["fate: no deadline stands alone", noAnswerExplained, { full: true }],
];
