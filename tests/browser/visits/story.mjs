// The lesson by keyboard alone: Tab, Shift+Tab and Enter open it, run every line and walk every
// step, until each is done; and the visitor's own visit is there as it was.

import assert from "node:assert/strict";

import { Visitor } from "../visitor.mjs";

const WORDS = {
  en: {
    start: "How do I use the Go client",
    said: "Step done: ",
  },
  zh: {
    start: "如何使用 Go 客户端",
    said: "已完成这一步：",
  },
};

/** What has the focus: its accessible name as the page wrote it. */
function focused(visitor) {
  return visitor.page.evaluate(() => {
    const it = document.activeElement;
    return it?.getAttribute("aria-label") ?? it?.textContent?.trim() ?? "";
  });
}

/** Presses Tab until the name of what has the focus is as wanted. */
async function tabTo(visitor, wanted, key = "Tab") {
  for (let presses = 0; presses < 120; presses += 1) {
    if (wanted(await focused(visitor))) return;
    await visitor.page.keyboard.press(key);
  }
  assert.fail(`${key} does not come to ${wanted}`);
}

async function press(visitor, name, key = "Tab") {
  await tabTo(visitor, (it) => it === name || it.startsWith(name), key);
  await visitor.page.keyboard.press("Enter");
}

const walk = (lang) => async (browser, base) => {
  const words = WORDS[lang];
  const visitor = await Visitor.open(browser, base, { mode: "workbench", lang });
  await visitor.types("etcdctl put mine 1", "OK");
  const lesson = visitor.byTestId("story");
  await visitor.openLessons();
  await visitor.byTestId("lesson-article").waitFor();
  await press(visitor, words.start, "Shift+Tab");
  await visitor.health("revision", /21$/);
  const steps = await lesson.locator(".guide__steps > li").count();
  assert.ok(steps >= 12, `${steps} steps`);
  const button = visitor.mainButton();
  for (let at = 1; at <= steps; at += 1) {
    await visitor.atStep(at);
    await visitor.until(async () => {
      // A press that arrived just after the step was done would open the next one.
      const { finished, playing } = await button.evaluate((it) => ({ ...it.dataset }));
      if (finished !== "true" && playing !== "true") await button.press("Enter");
      return finished === "true";
    }, `step ${at} is not done`, 90_000);
    const title = (await lesson.locator("#player-title").innerText()).trim();
    await lesson.getByRole("status").filter({ hasText: words.said + title }).waitFor();
    if (at < steps) await button.press("Enter");
  }
  const { shells } = await visitor.state();
  assert.deepEqual(shells.map((it) => it.name), ["shell 1", "shell 2"]);

  await visitor.openPlayground();
  await visitor.health("revision", /2$/);
  await visitor.types("etcdctl get mine", "mine", "1");
  await visitor.leave();
};

/** The moment looked at decides: before its line a step is not done, and running it forks. */
const past = async (browser, base) => {
  const visitor = await Visitor.open(browser, base, { mode: "workbench" });
  await visitor.openLessons();
  await visitor.byTestId("lesson-article").click();
  const step = visitor.byTestId("step-1");
  const state = (wanted) => visitor.until(
    async () => (await step.getAttribute("data-state")) === wanted,
    `step 1 is not ${wanted}`,
  );
  await visitor.finishStep();
  await state("done");
  const { time } = await visitor.state();
  await visitor.exec("sim seek 1.6s");
  assert.ok((await visitor.state()).time < time);
  await state("current");
  await visitor.finishStep();
  await state("done");
  await visitor.leave();
};

/** Of two lines that are alike one run marks one. */
const twice = async (browser, base) => {
  const visitor = await Visitor.open(browser, base, { mode: "workbench", query: "&lesson=space" });
  const chips = visitor.page.locator(".command-card > [data-ran]");
  await chips.first().waitFor();
  const ran = () => chips.evaluateAll((all) => all.map((it) => it.dataset.ran));
  const run = () => visitor.page.locator("#tour-button[data-playing=false]").click();
  await run();
  await visitor.until(async () => (await ran())[0] === "true", "the first line was not run");
  await run();
  await visitor.until(async () => (await ran())[1] === "true", "the second line was not run");
  assert.deepEqual(await ran(), ["true", "true", "false", "false", "false"]);
  await run();
  await visitor.until(async () => (await ran())[2] === "true", "the third line was not run");
  await visitor.leave();
};

export const visits = [
  ["the lesson by keyboard, in English", walk("en"), { full: true }],
  ["the lesson in the past", past],
  ["the lesson: lines that are alike are run one by one", twice, { full: true }],
];
