// The clock does what one said: a paused page stands still, whatever is broken, forked or opened in
// it; a lesson's waits for its reader; a command that can't be answered lets no hours pass.

import assert from "node:assert/strict";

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

/** Types a line and presses Enter; waits for nothing. */
async function enter(visitor, line) {
  await visitor.prompt().focus();
  await visitor.page.keyboard.type(line);
  await visitor.page.keyboard.press("Enter");
}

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

/** A copied line is mended behind a command that waits as well. */
async function pastedBehind(browser, base) {
  const visitor = await Visitor.open(browser, base, { mode: "workbench" });
  await visitor.pause();
  await enter(visitor, "etcdctl put a 1");
  await visitor.page.locator(".row.waiting").getByText("Stepping, so commands wait.").waitFor();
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
  ["clock: a button does what it says", says],
  ["clock: one press too many in a room", clicker, { full: true }],
  ["clock: https where http is spoken", noTls, { full: true }],
  ["clock: a line pasted behind one that waits", pastedBehind, { full: true }],
];
