// Lessons and challenges in the Learn view.

import assert from "node:assert/strict";

import { expect } from "@playwright/test";

import { violations } from "../axe.mjs";
import { LAPTOP, LESSONS, PHONE, Student } from "../lessons.mjs";

/** Between them, these lessons use nearly every picture. */
const SAMPLE = ["partition", "go-register", "redis-disk"];
const GROUP_SIZE = 10;

const walks = (lessons, viewport, lang) => async (browser, base) => {
  const student = await Student.open(browser, base, { viewport, lang, query: "&mode=lessons" });
  const problems = [];
  for (const lesson of lessons) {
    await student.start(lesson);
    problems.push(...(await student.walk(lesson)));
    if (await student.page.locator(".guide__steps > :not([data-state=done])").count())
      problems.push(`${lesson}: a step does not count as done`);
  }
  assert.deepEqual(problems, []);
  await student.leave();
};

async function quiz(browser, base) {
  const student = await Student.open(browser, base, { query: "&lesson=partition&step=3" });
  await student.page.getByRole("radio", { name: /^20/ }).check();
  assert.equal(await student.page.locator("[data-right]").count(), 0);
  assert.deepEqual(await violations(student.page), []);
  await student.finishStep();
  assert.match(await student.page.locator("#step-then").innerText(), /^Not quite. The answer is: 10[^]*stale read/);
  assert.deepEqual(await violations(student.page), []);

  // Going back restores the cluster that the earlier step's text describes.
  await student.page.getByRole("button", { name: /^Step 1:/ }).click();
  await student.atStep(1);
  await student.page.locator(".learn-cut").first().waitFor({ state: "detached" });
  await student.page.getByRole("radio", { name: /^An error/ }).check();
  await student.finishStep();
  assert.match(await student.page.locator("#step-then").innerText(), /^Correct: An error/);
  await student.leave();
}

async function waits(browser, base) {
  const student = await Student.open(browser, base, { query: "&lesson=article&step=11" });
  const status = student.page.locator(".guide__foot [role=status]");
  await student.button("Run all 3").click();
  await status.getByText("Waiting for the lease to expire").waitFor();
  const { time } = await student.state();
  await student.button("Skip ahead").click();
  await student.page.locator("#step-then").waitFor({ timeout: 10_000 });
  assert.ok((await student.state()).time - time > 20_000_000);
  await student.leave();
}

async function goSwitch(browser, base) {
  const student = await Student.open(browser, base, { query: "&lesson=leases" });
  const commands = student.page.getByRole("list", { name: "Commands" });
  assert.match(await commands.innerText(), /etcdctl\s+put/);
  await student.button("Compare with Go").click();
  const comparison = student.page.getByRole("figure", { name: "The same in Go, for comparison only" });
  await comparison.getByText("cli.Put(").first().waitFor();
  assert.match(await commands.innerText(), /etcdctl\s+put/, "the command that Run runs stays in view");
  await student.page.goto(`${base}?lang=en&lesson=watch`);
  await comparison.getByText("cli.Put(").first().waitFor();
  await student.leave();
}

async function keyboard(browser, base) {
  // The live regions are in closed shadow roots.
  const prepare = (page) =>
    page.addInitScript(() => {
      const { attachShadow } = Element.prototype;
      Element.prototype.attachShadow = function () {
        return attachShadow.call(this, { mode: "open" });
      };
    });
  const student = await Student.open(browser, base, { query: "&lesson=core-keys", prepare });
  await student.mainButton().focus();
  for (const step of [1, 2]) {
    await student.atStep(step);
    while ((await student.byTestId(`step-${step}`).getAttribute("aria-current")) === "step") {
      await student.page.locator("#tour-button:focus[data-playing=false]").waitFor();
      await student.page.keyboard.press("Enter");
    }
  }
  await student.page
    .locator("[aria-live=polite]")
    .getByText("Many keys at once")
    .first()
    .waitFor({ state: "attached" });
  await student.leave();
}

async function annotations(browser, base) {
  const student = await Student.open(browser, base, { query: "&lesson=go-register" });
  const line = (code) => student.page.locator(".code-line", { hasText: code });
  await student.finishStep();
  await line("cli.Grant(").locator(".code-effect").getByText("Lease A", { exact: true }).waitFor();
  await line("cli.Put(").locator(".code-effect").getByText("created revision 2").waitFor();
  assert.match(await student.page.locator(".code-line[data-at=now]").innerText(), /range renewals|time.Sleep/);
  await student.leave();
}

async function logPages(browser, base) {
  const student = await Student.open(browser, base, { query: "&lesson=partition&step=3", viewport: PHONE });
  await student.page.locator(".picture-tabs").getByText("Raft log").click();
  const entry = student.page.locator(".log-picture").getByText("put price 20").first();
  await entry.waitFor();
  await student.button("Earlier entries").click();
  await entry.waitFor({ state: "detached" });
  await student.button("Later entries").click();
  await entry.waitFor();
  await student.leave();
}

async function largeTerminal(browser, base) {
  for (const query of ["&lesson=backup", "&task=backup-1"]) {
    const student = await Student.open(browser, base, { query });
    await student.page.locator(".pictures[data-low]").waitFor({ state: "attached" });
    await student.page.locator("#command").fill("vi /etc/kubernetes/manifests/etcd.yaml");
    await student.page.keyboard.press("Enter");
    const lines = await student.page.locator(".editor .code").evaluate((field) => {
      const [box, shell] = [field, field.closest(".terminal")].map((it) => it.getBoundingClientRect());
      return (
        (Math.min(box.bottom, shell.bottom) - Math.max(box.top, shell.top)) /
        parseFloat(getComputedStyle(field).lineHeight)
      );
    });
    assert.ok(lines >= 20, `${query}: ${lines} lines`);
    await student.leave();
  }
}

async function challenge(browser, base) {
  const student = await Student.open(browser, base, { query: "&mode=lessons" });
  await student.byTestId("task-replace").click();
  await student.button("Submit").click();
  await student.byTestId("verdict").getByText("Not solved yet").waitFor();
  assert.equal(await student.inView(".learn-cluster"), 1);
  assert.deepEqual(await violations(student.page), []);
  await student.button("Leave the challenge").click();
  await student.byTestId("catalog").waitFor();
  await student.leave();
}

/** On a busy machine, the terminal can be resized before it gets the event for the scroll to the highlight. */
const keepsHighlight =
  ({ hasScrollEvents }) =>
  async (browser, base) => {
    const student = await Student.open(browser, base, {
      query: "&lesson=core-transactions&step=3",
      viewport: PHONE,
      lang: "zh",
    });
    const { page } = student;
    if (!hasScrollEvents)
      await page.evaluate(() => addEventListener("scroll", (event) => event.stopPropagation(), true));
    await page.getByRole("radio").first().check();
    await student.finishStep();
    const mark = ".terminal [data-spot] mark";
    assert.deepEqual(await student.marksInView({ [mark]: 1 }), [mark]);
    await page.locator(mark).evaluate((element) => {
      const shell = element.closest(".shell");
      shell.style.maxHeight = `${element.getBoundingClientRect().top - shell.getBoundingClientRect().top}px`;
    });
    assert.deepEqual(await student.marksInView({ [mark]: 1 }), [mark], "the resize hid the highlight");
    await student.leave();
  };

async function showsExplainedOutput(browser, base) {
  const viewport = { width: 390, height: 664 };
  const student = await Student.open(browser, base, { query: "&lesson=core-revisions", viewport });
  await student.finishStep();
  await expect(student.page.locator("#step-then")).toBeInViewport({ ratio: 0.99 });
  // The footer can cover a line that is in the viewport.
  const lastLine = student.page.locator(".terminal [data-kind=out]").filter({ hasText: '"Version" : 2' });
  const isOnTop = (line) => {
    const box = line.getBoundingClientRect();
    return line.contains(document.elementFromPoint(box.left + 40, box.bottom - 3));
  };
  await expect.poll(() => lastLine.evaluate(isOnTop)).toBe(true);
  await student.leave();
}

const groups = Array.from({ length: Math.ceil(LESSONS.length / GROUP_SIZE) }, (_, index) =>
  LESSONS.slice(index * GROUP_SIZE, (index + 1) * GROUP_SIZE),
);

export const visits = [
  ["player: commands and highlights are in view on a laptop", walks(SAMPLE, LAPTOP, "en")],
  ...groups.flatMap((lessons) =>
    ["en", "zh"].flatMap((lang) => [
      [
        `player: every step from ${lessons[0]} to ${lessons.at(-1)} on a laptop, ${lang}`,
        walks(lessons, LAPTOP, lang),
        { full: true, matrix: lang !== "en" },
      ],
      [
        `player: every step from ${lessons[0]} to ${lessons.at(-1)} on a phone, ${lang}`,
        walks(lessons, PHONE, lang),
        { full: true, matrix: lang !== "zh" },
      ],
    ]),
  ),
  ["player: highlighted output stays in view when the terminal shrinks", keepsHighlight({ hasScrollEvents: true })],
  ["player: a resize does not undo the scroll to highlighted output", keepsHighlight({ hasScrollEvents: false })],
  ["player: a phone shows the first lesson's explanation with the output that it explains", showsExplainedOutput],
  ["player: the quiz says whether the answer was right, and going back rewinds", quiz],
  ["player: a waiting step says why and can be skipped", waits, { full: true }],
  ["player: the Go switch is remembered", goSwitch, { full: true }],
  ["player: Enter alone leads through the steps, which are announced", keyboard, { full: true }],
  ["player: the editor marks the current line and annotates calls", annotations, { full: true }],
  ["player: a narrow Raft log pages through its entries", logPages, { full: true }],
  ["player: vi shows 20 lines in operations lessons and challenges", largeTerminal],
  ["player: a challenge runs in the Learn view", challenge, { full: true }],
];
