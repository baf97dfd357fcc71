// Tasks without help: drawn behind a door, judged when they are handed in, tried again from their
// beginning, and shared as a task or as a result.

import assert from "node:assert/strict";

import { Visitor } from "../visitor.mjs";

/** Buttons outside the lessons panel share some of its names. */
const panelButton = (visitor, name) => visitor.byTestId("story").getByRole("button", { name, exact: true });

/** Runs lines, hands the task in, and reads whether it then counts as solved in the list. */
async function solve(visitor, words, lines) {
  for (const line of lines) await visitor.exec(line, { shell: "exam" });
  await panelButton(visitor, words.handIn).click();
  const verdict = visitor.byTestId("verdict");
  await visitor.until(async () => (await verdict.getAttribute("data-solved")) === "true", "not solved");
}

async function counts(visitor, words) {
  await panelButton(visitor, words.list).click();
  const state = await visitor.byTestId("task-replace").getAttribute("data-state");
  await panelButton(visitor, words.list).click();
  return state === "done";
}

/** The link to a result, copied later, shows the verdict and the time of handing in. */
async function handsOut(visitor, browser, base, words) {
  const said = async (it) => {
    const verdict = it.byTestId("verdict");
    await verdict.waitFor();
    return [await verdict.getAttribute("data-solved"), await verdict.locator("h3 + p").innerText()];
  };
  const handed = await said(visitor);
  await visitor.exec("sleep 7", { shell: "exam" });
  await visitor.button(words.result).click();
  const copied = () => visitor.page.evaluate(() => navigator.clipboard.readText());
  await visitor.until(async () => (await copied()).includes("#v1,"), "no link to the result");
  const other = await Visitor.open(browser, base, { link: await copied() });
  assert.deepEqual(await said(other), handed);
  await other.leave();
}

const solved = (lang, words, size) => async (browser, base) => {
  const permissions = ["clipboard-read", "clipboard-write"];
  const visitor = await Visitor.open(browser, base, { lang, query: "&door=broken", viewport: size, permissions });
  await visitor.types("etcdctl put mine 1", "OK");
  await visitor.byTestId("task-replace").click();
  const task = visitor.byTestId("task");
  assert.match(await task.innerText(), words.wanted);
  const clock = visitor.page.getByRole("timer");
  const begun = await clock.innerText();
  await visitor.until(async () => (await clock.innerText()) !== begun, "the clock stands");

  await panelButton(visitor, words.handIn).click();
  const verdict = visitor.byTestId("verdict");
  assert.equal(await verdict.getAttribute("data-solved"), "false");
  assert.match(await verdict.innerText(), words.missing);
  const spoken = visitor.page.locator("body");
  await visitor.until(async () => words.open.test(await spoken.innerText()), "nothing is said");

  // Who asks for the way has it, and solves nothing by it.
  assert.equal(await verdict.locator("pre").count(), 0);
  await visitor.button(words.giveUp).click();
  const lines = (await verdict.locator("pre").textContent()).split("\n");
  await solve(visitor, words, lines);
  assert.match(await verdict.innerText(), words.shown);
  await handsOut(visitor, browser, base, words);
  assert.equal(await counts(visitor, words), false);

  await visitor.button(words.share).click();
  const copied = () => visitor.page.evaluate(() => navigator.clipboard.readText());
  await visitor.until(async () => /\?task=replace-\d+$/.test(await copied()), "no link to the task");
  // Somebody else knows it by heart.
  const other = await Visitor.open(browser, base, {
    link: `${await copied()}&lang=${lang}&door=broken`, viewport: size,
  });
  await solve(other, words, lines);
  assert.equal(await counts(other, words), true);
  await other.leave();
  await visitor.button(words.again).click();
  await visitor.until(async () => (await visitor.state()).time < 40_000_000, "it begins elsewhere");
  await panelButton(visitor, words.handIn).click();
  assert.equal(await verdict.getAttribute("data-solved"), "false", "a new beginning is not solved");

  await visitor.button(words.leave).click();
  await visitor.types("etcdctl get mine", "mine", "1");
  await visitor.leave();
};

/** An address opens the same task for everybody. */
async function named(browser, base) {
  const texts = [];
  for (const lang of ["en", "en"]) {
    const visitor = await Visitor.open(browser, base, { lang, query: "&task=slow-17" });
    texts.push(await visitor.byTestId("task").locator(".wanted").innerText());
    await visitor.leave();
  }
  assert.equal(texts[0], texts[1]);
  assert.match(texts[0], /Write latency is \d+ ms higher/);
}

async function earlyCommand(browser, base) {
  const runAtOnce = () => Object.defineProperty(window, "etcdscope", {
    configurable: true,
    set(value) {
      Object.defineProperty(window, "etcdscope", { value });
      window.early = Promise.resolve().then(() => value.exec("sleep 6; echo early > note"));
    },
  });
  const visitor = await Visitor.open(browser, base, { query: "&task=slow-17", prepare: (page) => page.addInitScript(runAtOnce) });
  await visitor.byTestId("task").waitFor();
  await visitor.page.evaluate(() => window.early);
  assert.equal((await visitor.exec("cat note")).stdout, "early\n");
  await visitor.leave();
}

export const visits = [
  ["tasks: a command sent while the challenge opens runs in the challenge", earlyCommand],
  ["tasks: drawn, judged, solved and shared, in English", solved("en", {
    wanted: /permanently lost/, handIn: "Submit", missing: /Remaining problems/, giveUp: "Give up and show a solution", shown: /viewed the solution/, open: /Not solved yet/,
    result: "Copy a link to your result", share: "Copy a link to the challenge", again: "Try again", leave: "Leave the challenge", list: "Lessons",
  })],
  ["tasks: drawn, judged, solved and shared, in Chinese on a telephone", solved("zh", {
    wanted: /不丢失任何 key/, handIn: "提交", missing: /尚未解决的问题/, giveUp: "放弃并查看解法", shown: /查看过参考解法/, open: /尚未解决(?!的问题)/,
    result: "复制结果链接", share: "复制挑战链接", again: "再试一次", leave: "退出挑战", list: "课程",
  }, { width: 390, height: 844 }), { full: true }],
  ["tasks: an address names one", named, { full: true }],
];
