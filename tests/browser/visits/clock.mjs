// The clock does what one said: a paused page stands still, whatever is broken, forked or opened in
// it; a lesson's waits for its reader; a command that can't be answered lets no hours pass.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";

import { Visitor } from "../visitor.mjs";

async function paused(browser, base) {
  const visitor = await Visitor.open(browser, base, { mode: "workbench" });
  await visitor.pause();
  const { time } = await visitor.state();
  const hash = await visitor.hash();
  await visitor.keepDrawing(200);
  assert.deepEqual([(await visitor.state()).time, await visitor.hash()], [time, hash]);
  await visitor.button(visitor.names.step).click();
  await visitor.until(async () => (await visitor.state()).time > time, "a step moved nothing");
  await visitor.types("etcdctl put k v", "OK");
  await visitor.button(visitor.names.play).waitFor();
  await visitor.leave();
}

async function running(browser, base) {
  const visitor = await Visitor.open(browser, base, { mode: "workbench" });
  const { time } = await visitor.state();
  await visitor.until(async () => (await visitor.state()).time > time + 500_000, "time stands");
  await visitor.leave();
}

/** Time stands for as long as a visitor would notice. */
async function stands(visitor, complaint) {
  const { time } = await visitor.state();
  await visitor.keepDrawing(400);
  assert.equal((await visitor.state()).time, time, complaint);
}

/** Types a line and presses Enter; waits for nothing. */
async function enter(visitor, line) {
  await visitor.prompt().focus();
  await visitor.page.keyboard.type(line);
  await visitor.page.keyboard.press("Enter");
}

const past = (visitor, wanted) => visitor.until(
  async () => (await visitor.page.evaluate(() => window.etcdscope.position().past)) === wanted,
  `the page should${wanted ? "" : " not"} show the past`,
);

/** What is broken in the past is broken at that very moment, on a branch of its own. */
async function forkStands(browser, base) {
  const visitor = await Visitor.open(browser, base, { mode: "workbench" });
  await visitor.pause();
  await visitor.advance(3_000);
  await enter(visitor, "sim seek 2.1s");
  await past(visitor, true);
  await enter(visitor, "sim cut infra2 '>' infra3");
  await past(visitor, false);
  await stands(visitor, "a fault typed in the past started the clock");
  assert.equal((await visitor.state()).time, 2_100_000);
  await enter(visitor, "etcdctl put k v");
  await visitor.page.locator(".row.waiting").getByText("Simulation paused.").waitFor();
  await stands(visitor, "a command started the clock");
  // The same by a member's menu.
  await enter(visitor, "sim seek 1.9s");
  await past(visitor, true);
  await visitor.byTestId("node-infra3").click();
  await visitor.page.getByRole("menuitem", { name: visitor.names.kill }).click();
  await visitor.button("Fork here and run: sim kill infra3").click();
  await past(visitor, false);
  await visitor.health("quorum", /2\/3$/);
  await stands(visitor, "a menu's fault started the clock");
  await visitor.leave();
}

/** Back at the end, time is as it was before one went into the past. */
async function backToNow(browser, base) {
  const visitor = await Visitor.open(browser, base, { mode: "workbench" });
  const { names, page } = visitor;
  for (const back of [() => page.keyboard.press("Escape"),
    () => visitor.button("Return to now").click()]) {
    await visitor.button("Step back").click();
    await past(visitor, true);
    await back();
    await past(visitor, false);
    await visitor.button(names.pause).waitFor();
  }
  await visitor.types("etcdctl put ghost boo", "OK");
  await visitor.pause();
  await visitor.button("Step back").click();
  await past(visitor, true);
  await visitor.button("Return to now").click();
  await past(visitor, false);
  await stands(visitor, "a paused visit runs");
  await visitor.leave();
}

/** A lesson has a clock of its own; one's own visit is found as it was left. */
const ownClock = (lang, words) => async (browser, base) => {
  const visitor = await Visitor.open(browser, base, { mode: "workbench", lang });
  const { names } = visitor;
  const lesson = visitor.byTestId("story");
  for (const left of [names.play, names.pause]) {
    if (left === names.play) await visitor.pause();
    else await visitor.button(names.play).click();
    await visitor.openLessons();
    await visitor.byTestId("lesson-partition").click();
    await visitor.byTestId("step-1").waitFor();
    await lesson.getByText(words.waits).waitFor();
    await stands(visitor, "a lesson's time runs on while one reads");
    const before = await visitor.commands();
    await enter(visitor, "etcdctl put typed 1");
    await visitor.until(async () => (await visitor.commands()) > before, "the line was not taken");
    await visitor.until(async () => (await visitor.lastAnswer()).out.join() === "OK",
      "the first line of a lesson waits for a press", 10_000);
    await visitor.until(async () => visitor.button(names.play).count(), "it runs on");
    await visitor.button(words.leave).click();
    await visitor.button(left).waitFor();
  }
  await visitor.leave();
};

/** An entry of an old term lies on four of five members, and is overwritten all the same: each
    step leaves members about to ask for votes. */
const FIGURE_8 = readFileSync(new URL("../figure-8.story", import.meta.url), "utf8");

/** A button does what it says, though time has stopped by itself since it was drawn. */
async function says(browser, base) {
  const visitor = await Visitor.open(browser, base, { mode: "workbench" });
  const { names } = visitor;
  for (const [says, then] of [[names.pause, names.play], [names.play, names.pause]]) {
    await visitor.button(says).evaluate((it) => [1, 2].forEach(() => it.click()));
    await visitor.button(then).waitFor();
  }
  await visitor.leave();
}

/** Whoever thinks between two steps finds the world as the step before left it, and comes to the
    same end as one who hurries. */
async function thinks(browser, base) {
  const ends = [];
  for (const span of [0, 1_500]) ends.push(await figure8(await Visitor.open(browser, base, { mode: "workbench" }), span));
  assert.equal(ends[0], ends[1]);
}

/** Walks it, thinking so long before each step, and says where that led. */
async function figure8(visitor, span) {
  const lesson = visitor.byTestId("story");
  await visitor.openLessons();
  await lesson.getByRole("textbox", { name: "paste a lesson's text here" }).fill(FIGURE_8);
  const steps = lesson.locator("ol > li");
  await visitor.until(async () => (await steps.count()) === 4, "the lesson does not open");
  for (let at = 1; at <= 4; at += 1) {
    const step = visitor.byTestId(`step-${at}`);
    await step.getByRole("button").first().click();
    await visitor.keepDrawing(span);
    if (at % 2) await visitor.button("Show me").click();
    else await step.locator(".chip--line").click();
    await visitor.until(async () => (await step.getAttribute("data-state")) === "done",
      `step ${at} is not done`);
  }
  await visitor.until(async () => visitor.button(visitor.names.play).count(), "it runs on");
  const hash = await visitor.hash();
  await visitor.leave();
  return hash;
}

/** What tells why a lesson stands takes its place with it: nothing below moves. */
async function noticeKeepsItsPlace(browser, base) {
  const visitor = await Visitor.open(browser, base, { mode: "workbench", query: "&lesson=reads" });
  const chip = visitor.page.locator(".lesson [aria-current] .chip--line").first();
  const before = await chip.boundingBox();
  await visitor.button("Resume").click();
  await visitor.button(visitor.names.pause).waitFor();
  assert.deepEqual(await chip.boundingBox(), before);
  assert.equal(await visitor.button("Resume").isVisible(), false);
  await visitor.leave();
}

/** A lesson whose line takes long. */
const SLOW = "title Slow\nstep\ntitle One\nsay It.\n$ sleep 30; etcdctl put a 1\nexpect put a\n";

/** In a room a press too many neither stops a line that is under way nor loses its answer. */
async function clicker(browser, base) {
  const visitor = await Visitor.open(browser, base, { mode: "workbench" });
  await visitor.openLessons();
  await visitor.byTestId("story").getByRole("textbox", { name: "paste a lesson's text here" })
    .fill(SLOW);
  await visitor.byTestId("step-1").waitFor();
  await visitor.button("Menu").click();
  await visitor.page.getByRole("menuitem", { name: /^Present/ }).click();
  await visitor.page.locator("[data-clicker=forward]").waitFor();
  await visitor.page.keyboard.press("PageDown");
  await visitor.page.locator("#tour-button[data-playing=true]").waitFor();
  await visitor.page.keyboard.press("PageDown");
  await visitor.until(
    async () => (await visitor.byTestId("step-1").getAttribute("data-state")) === "done",
    "the line waits for a press on Play", 60_000,
  );
  await visitor.leave();
}

/** https at members that speak http: a typed line is told why, and the line that works. */
async function noTls(browser, base) {
  const visitor = await Visitor.open(browser, base, { mode: "workbench" });
  const mended = visitor.page.getByRole("button", { name: /--endpoints=http:/ });
  await visitor.pause();
  const began = (await visitor.state()).time;
  const { err } = await visitor.type("etcdctl --endpoints=https://127.0.0.1:2379 get a");
  assert.match(err.join(), /context deadline exceeded/);
  assert.ok((await visitor.state()).time < began + 10_000_000, "it has a time limit");
  await mended.waitFor();
  await visitor.button(visitor.names.play).click();
  // Without a time limit etcdctl waits for ever: so does this, and says it.
  await enter(visitor, "etcdctl --endpoints=https://127.0.0.1:2379 snapshot save b.db");
  await visitor.page.getByText(/has no timeout: press Ctrl-C to stop it/).waitFor();
  for (let line = 0; line < 3; line += 1) await enter(visitor, "etcdctl get a");
  const { time } = await visitor.state();
  // So long that the lines behind it made hours pass.
  await visitor.keepDrawing(3_000);
  const passed = (await visitor.state()).time - time;
  assert.ok(passed < 70_000_000, `${passed / 1e6} s passed`);
  await mended.last().click();
  await visitor.until(async () => (await visitor.shellState()) === "idle", "it still waits");
  assert.match(await visitor.prompt().inputValue(), /--endpoints=http:\/\/127.0.0.1:2379 snapshot/);
  await visitor.page.keyboard.press("Enter");
  await visitor.until(async () => /Snapshot saved/.test((await visitor.lastAnswer()).out.join()),
    "the mended line saves nothing");
  await visitor.leave();
}

/** Enter at a line that waits goes on for a minute at most, and says how far that was. */
async function minute(browser, base) {
  const visitor = await Visitor.open(browser, base, { mode: "workbench" });
  await visitor.pause();
  await enter(visitor, "etcdctl --endpoints=https://127.0.0.1:2379 watch a");
  await visitor.page.locator(".row.waiting").getByText("Simulation paused.").waitFor();
  await visitor.page.locator("[data-act=speed]").click();
  await visitor.page.getByRole("menuitemcheckbox", { name: "100×", exact: true }).click();
  await visitor.prompt().focus();
  const { time } = await visitor.state();
  await visitor.page.keyboard.press("Enter");
  await visitor.page.getByText("No response after 60 s.").waitFor();
  assert.equal((await visitor.state()).time, time + 60_000_000);
  await visitor.leave();
}

/** A copied line is mended behind a command that waits as well. */
async function pastedBehind(browser, base) {
  const visitor = await Visitor.open(browser, base, { mode: "workbench" });
  await visitor.pause();
  await enter(visitor, "etcdctl put a 1");
  await visitor.page.locator(".row.waiting").getByText("Simulation paused.").waitFor();
  await visitor.paste("etcdctl --endpoints=https://127.0.0.1:2379 --cacert=/x/ca.crt get a");
  await visitor.page.getByText(/removed certificate options/).waitFor();
  await visitor.page.keyboard.press("Enter");
  await visitor.runOn();
  await visitor.until(async () => {
    await visitor.runOn();
    return (await visitor.lastAnswer()).out.join() === "a,1";
  }, "the copied line does not run");
  await visitor.leave();
}

export const visits = [
  ["paused, nothing moves; a step and a line do", paused, { replay: true }],
  ["the page opens running", running, { full: true }],
  ["clock: a fork starts no clock", forkStands, { full: true }],
  ["clock: back at the end it is as it was", backToNow, { full: true }],
  ["clock: a lesson has its own, in English", ownClock("en", {
    leave: "Leave the lesson", waits: "Simulation auto-paused",
  }), { full: true }],
  ["clock: a lesson has its own, in Chinese", ownClock("zh", {
    leave: "离开这一课", waits: "模拟已自动暂停。",
  }), { full: true }],
  ["clock: a button does what it says", says],
  ["clock: a lesson waits for who thinks", thinks, { full: true, replay: true }],
  ["clock: a lesson's notice moves nothing", noticeKeepsItsPlace, { full: true }],
  ["clock: one press too many in a room", clicker, { full: true }],
  ["clock: https where http is spoken", noTls, { full: true }],
  ["clock: a line pasted behind one that waits", pastedBehind, { full: true }],
  ["clock: Enter goes on for a minute at most", minute, { full: true }],
];
