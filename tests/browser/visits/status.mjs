// The summary of the cluster's health is true, and pause means pause.

import assert from "node:assert/strict";

import { api } from "../api.mjs";
import { Visitor } from "../visitor.mjs";

/** The sentence, without what only keeps a place for later. */
async function sentence(visitor) {
  const text = await visitor.byTestId("health-summary").textContent();
  return text.replace(/[\s\u2007]+/g, " ").trim();
}

async function says(visitor, wanted) {
  let last;
  await visitor.until(async () => wanted.test(last = await sentence(visitor)),
    () => `the status says "${last}", not ${wanted}`);
}

/** Does something to a member by its menu. */
async function choose(visitor, member, deed) {
  await visitor.memberMenuButton(member).click();
  const menu = visitor.page.getByRole("menu", { name: visitor.names.actions(member) });
  await menu.getByRole("menuitem", { name: deed }).click();
}

const roles = async (visitor) => (await visitor.state()).members.map((it) => it.role.toLowerCase());

/** Paused, the leader is cut off: the quorum is gone, and an election is there to jump to. */
async function isolated(browser, base) {
  const visitor = await Visitor.open(browser, base, { mode: "workbench" });
  const leader = await visitor.health("leader", /^infra\d$/);
  await visitor.health("quorum", /3\/3$/);
  await visitor.pause();
  await choose(visitor, leader, "Isolate");
  await visitor.health("quorum", /1\/3$/, 5_000);
  await visitor.showTab("time");
  const jump = visitor.button("Jump to next election");
  assert.equal(await jump.getAttribute("aria-disabled"), "false");
  await says(visitor, new RegExp(`^${leader} has lost quorum`));
  await jump.click();
  // Before the vote: somebody asks, nobody new leads.
  await visitor.until(async () => (await roles(visitor)).some((it) => /candidate/.test(it)),
    "nobody asks for votes");
  const { time, members } = await visitor.state();
  assert.ok(members.every((it) => it.name === leader || !/leader/i.test(it.role)), "before the vote");
  await visitor.keepDrawing(200);
  assert.equal((await visitor.state()).time, time, "and time stands there");
  await jump.click();
  const others = ["infra1", "infra2", "infra3"].filter((it) => it !== leader).join("|");
  await visitor.health("leader", new RegExp(`^(${others})$`));
  await visitor.health("quorum", /2\/3$/);
  // A new leader's first entry waits for its quorum.
  await visitor.advance(100);
  await says(visitor, new RegExp(`${leader} cut off`));
  await visitor.leave();
}

/** A line typed while time stands still is taken, and nothing moves before the visitor says so. */
async function pauseMeansPause(browser, base) {
  const visitor = await Visitor.open(browser, base, { mode: "workbench" });
  await visitor.pause();
  const { time } = await visitor.state();
  await visitor.prompt().focus();
  await visitor.page.keyboard.type("etcdctl put k v\n");
  await visitor.until(async () => (await visitor.commands()) === 1, "the line was not taken");
  await visitor.keepDrawing(300);
  assert.equal((await visitor.state()).time, time, "time moved");
  await visitor.page.locator(".row.waiting").getByText("Stepping, so commands wait.").waitFor();
  await visitor.button("Step").click();
  const stepped = (await visitor.state()).time;
  assert.ok(stepped > time && stepped < time + 20_000, `a step of ${stepped - time} µs`);
  await visitor.prompt().focus();
  await visitor.page.keyboard.press("Enter");
  await visitor.until(async () => (await visitor.lastAnswer()).out.join() === "OK", "no answer");
  await visitor.button(visitor.names.play).waitFor();
  const answered = (await visitor.state()).time;
  await visitor.keepDrawing(200);
  assert.equal((await visitor.state()).time, answered, "it stands again");
  await visitor.byTestId("time-label").getByText(/^Stepping \d+:\d\d\.\d{3}$/).waitFor();
  await visitor.leave();
}

/** A link's visit that shows the past. */
async function pastLink(visitor) {
  await visitor.types("etcdctl put k v", "OK");
  await visitor.advance(3_000);
  await visitor.pause();
  await api(visitor.page).seek((await api(visitor.page).position()).end - 2_000_000);
  return api(visitor.page).link();
}

async function hide(browser, base) {
  const visitor = await Visitor.open(browser, base, { mode: "workbench" });
  const link = await pastLink(visitor);
  await api(visitor.page).open(link);
  const notice = visitor.notice();
  const panel = () => visitor.byTestId("terminal").boundingBox();
  await visitor.button("Hide").waitFor();
  const before = await panel();
  await visitor.button("Hide").click();
  await notice.getByText(/./).waitFor({ state: "detached", timeout: 5_000 });
  assert.deepEqual(await panel(), before, "all jumped up under the pointer");
  await visitor.page.mouse.move(700, 400);
  await notice.waitFor({ state: "hidden", timeout: 5_000 });
  await api(visitor.page).advance(500);
  assert.ok(!(await notice.isVisible()), "it came back");
  await visitor.page.reload();
  await visitor.settled();
  assert.ok(!(await notice.isVisible()), "a reload brought it back");
  // The way to one's own visit stays.
  await visitor.button("Menu").click();
  await visitor.page.getByRole("menuitem", { name: "Back to my session" }).click();
  assert.ok(!(await notice.isVisible()), "it is hidden for good");
  await visitor.leave();
}

/** Why a vote was given, with both logs; a press on the decision leads to its moment. */
async function vote(browser, base) {
  const visitor = await Visitor.open(browser, base, { mode: "workbench" });
  await visitor.exec("sim kill infra1");
  await visitor.advance(5_000);
  await visitor.pause();
  const voter = (await visitor.health("leader", /^infra[23]$/)) === "infra2" ? "infra3" : "infra2";
  await visitor.inspectMember(voter);
  const row = visitor.page.locator(".why-list li").filter({ hasText: /grants infra\d its vote for term 3/i });
  const text = await row.first().innerText();
  assert.match(text,
    /\(its first vote in that term\): infra\d's log \(last entry #\d+, term 2\) is as up to date as this member's \(last entry #\d+, term 2\)/);
  const at = Number(/(\d+\.\d{3})/.exec(text)[1]);
  await row.first().locator(".why-said").click();
  await visitor.until(async () => Math.floor((await visitor.state()).time / 1_000) === Math.round(at * 1_000),
    "it did not go there");
  await visitor.leave();
}

/** A full store is red, and its way out stands there; on a telephone too. */
async function alarm(browser, base) {
  const visitor = await Visitor.open(browser, base, { mode: "workbench", query: "&world=quota-bytes=1200000" });
  await visitor.type("dd if=/dev/zero of=big bs=1000 count=300");
  // Its size is known once it is on disk.
  await visitor.type("for i in 1 2 3 4 5; do etcdctl put page < big; done; sleep 1; etcdctl put page < big");
  await says(visitor, /^NOSPACE, no puts \(fix: compact, defrag, disarm\)$/);
  const look = () => visitor.byTestId("health-summary").evaluate((it) => {
    const [red, box] = [document.createElement("i"), it.getBoundingClientRect()];
    red.style.color = "var(--color-danger)";
    it.append(red);
    const [wanted, color] = [red, it].map((part) => getComputedStyle(part).color);
    red.remove();
    return { isRed: color === wanted, isWhole: it.scrollWidth <= it.clientWidth + 1 && box.right <= innerWidth };
  });
  assert.deepEqual(await look(), { isRed: true, isWhole: true });
  const language = visitor.page.locator("[data-act=language]");
  for (const wanted of [/NOSPACE 不可写/, /NOSPACE, no puts/]) {
    await language.click();
    await says(visitor, wanted);
    await visitor.page.setViewportSize({ width: 390, height: 844 });
    assert.deepEqual(await look(), { isRed: true, isWhole: true }, String(wanted));
    await visitor.page.setViewportSize({ width: 1440, height: 900 });
  }
  for (const line of ["etcdctl compaction 4", "etcdctl defrag --cluster", "etcdctl alarm disarm"]) await visitor.type(line);
  await says(visitor, /infra\d is leader, all connected/);
  await visitor.leave();
}

/** All members down: their disks still have a term and keys. */
async function down(browser, base) {
  const visitor = await Visitor.open(browser, base, { mode: "workbench" });
  await visitor.types("etcdctl put k v", "OK");
  // A member writes its database every 100 ms; until then only its log has the key.
  await visitor.advance(200);
  for (const member of ["infra1", "infra2", "infra3"]) await visitor.exec(`sim kill ${member}`);
  await says(visitor, /no quorum: infra1, infra2, infra3 down$/);
  assert.deepEqual([await visitor.health("term"), await visitor.health("revision")], ["t2", "r2"]);
  await visitor.leave();
}

export const visits = [
  ["status: the leader cut off while paused: no quorum, and an election to jump to", isolated],
  ["status: pause means pause", pauseMeansPause, { full: true }],
  ["status: what is hidden stays hidden", hide, { full: true }],
  ["status: an alarm is red and names the way out", alarm, { full: true }],
  ["status: all members down are no new cluster", down, { full: true }],
  ["status: why a vote was given", vote, { full: true }],
];
