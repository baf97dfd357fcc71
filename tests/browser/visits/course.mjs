// The course: a lesson asks before anything is run and the cluster answers; one's own lesson opens
// from a file and travels with its link; what was done is kept; on a telephone a step stands above
// the prompt.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";

import { api } from "../api.mjs";
import { codeEditor } from "../editor.mjs";
import { expectError } from "../page-errors.mjs";
import { Visitor } from "../visitor.mjs";

/** The step that shows. */
const shown = (visitor) => visitor.page.locator(".player li[aria-current]");

const run = (visitor) => visitor.finishStep();

const asked = (lang, words) => async (browser, base) => {
  const visitor = await Visitor.open(browser, base, { mode: "workbench", lang, query: "&lesson=core-revisions&goto=2" });
  const question = visitor.page.getByRole("group", { name: words.question });
  await question.getByRole("radio", { name: words.wrong }).check();
  assert.equal(await question.getByRole("status").innerText(), words.now);
  assert.equal(await question.getByRole("img").count(), 0, "the answer is not told before");
  await run(visitor);
  const right = question.locator('[data-right="true"]');
  assert.match(await right.innerText(), words.right);
  const then = visitor.page.locator("#step-then");
  const said = await then.innerText();
  assert.ok(said.startsWith(words.differs), said);
  assert.match(said, words.then);
  const seen = await then.evaluate((it) => {
    const around = it.closest(".guide__body").getBoundingClientRect();
    return it.getBoundingClientRect().top < around.bottom;
  });
  assert.ok(seen, "what is said at the end is in sight");
  await visitor.leave();
};

/** A lesson as Windows' editor saves it, and with a mistake. */
const LESSON = [
  "title My own lesson", "step", "title Write", "say A key.", "$ etcdctl put mine 1",
  "expect put mine", "",
].join("\r\n");

async function own(browser, base) {
  const visitor = await Visitor.open(browser, base, { mode: "workbench" });
  await visitor.types("etcdctl put before 1", "OK");
  await visitor.openLessons();
  const file = visitor.page.getByLabel("Open a file…");
  const give = (text) => file.setInputFiles({
    name: "mine.story", mimeType: "text/plain", buffer: Buffer.from(`\ufeff${text}`, "utf16le"),
  });
  await give(LESSON.replace("expect put", "expect to put"));
  const trouble = visitor.byTestId("story").getByRole("alert");
  assert.match(await trouble.innerText(), /^Line 6: unknown condition to: write, for example/);
  // It is mended where it stands.
  await codeEditor(visitor.page, "Lesson text").fill(LESSON);
  await visitor.button("Check and open").click();
  await visitor.page.getByTestId("story").locator(".guide__top").getByText("My own lesson").waitFor();
  await run(visitor);
  const link = await api(visitor.page).link();
  await visitor.openPlayground();
  await visitor.types("etcdctl get before", "before", "1");
  await visitor.leave();

  const other = await Visitor.open(browser, base, { mode: "workbench", link });
  await other.page.getByTestId("story").locator(".guide__top").getByText("My own lesson").waitFor();
  assert.equal(await shown(other).getAttribute("data-state"), "done");
  await other.leave();
}

/** Drops a file on the lesson. */
const drop = (visitor, name, bytes) => visitor.byTestId("story").evaluate((lesson, [name, bytes]) => {
  const dataTransfer = new DataTransfer();
  dataTransfer.items.add(new File([new Uint8Array(bytes)], name));
  const event = new DragEvent("drop", { dataTransfer, bubbles: true, cancelable: true });
  if (lesson.dispatchEvent(event)) throw new Error("the browser would leave the page for the file");
}, [name, [...bytes]]);

/** Files as Windows saves them are dropped; one in an old code page says what it is. */
async function dropped(browser, base) {
  const visitor = await Visitor.open(browser, base, { mode: "workbench", lang: "zh" });
  // What reads files comes behind the first answers.
  await visitor.page.waitForSelector("html[data-rest=here]");
  await visitor.openLessons();
  const windows = (text) => Buffer.from(`\ufeff${text}`, "utf16le");
  const trouble = visitor.byTestId("story").getByRole("alert");
  // 一课 in GB18030.
  await drop(visitor, "mine.story", Buffer.from("title \xd2\xbb\xbf\xce\r\n", "latin1"));
  assert.match(await trouble.innerText(), /mine\.story.*另存为 UTF-8/);
  await drop(visitor, "mine.story", Buffer.alloc(0));
  await trouble.getByText("文件是空的").waitFor();
  await drop(visitor, "mine.story", windows(LESSON));
  await visitor.page.getByTestId("story").locator(".guide__top").getByText("My own lesson").waitFor();
  assert.equal(await trouble.count(), 0);
  const script = "etcdscope 1 seed=1 members=3 shell=bash\r\n1.5s $ etcdctl put 键 一\r\nend 3s\r\n";
  await drop(visitor, "etcdscope.txt", windows(script));
  await visitor.until(async () => (await visitor.transcript()).some(([, text]) => text === "OK"),
    "the script was not opened");
  await visitor.leave();
}

async function kept(browser, base) {
  const visitor = await Visitor.open(browser, base, { mode: "workbench", query: "&lesson=core-transactions" });
  await run(visitor);
  await visitor.byTestId("story").getByRole("button", { name: "All lessons", exact: true }).click();
  const row = visitor.byTestId("lesson-core-transactions");
  assert.match(await row.innerText(), /1 of 4/);
  const download = visitor.page.waitForEvent("download");
  await visitor.page.getByRole("link", { name: "Save progress" }).click();
  const saved = readFileSync(await (await download).path());
  assert.match(saved.toString(), /^etcdscope-lessons\ncore-transactions=1\n$/);
  await visitor.leave();

  const other = await Visitor.open(browser, base, { mode: "workbench" });
  await other.openLessons();
  assert.doesNotMatch(await other.byTestId("lesson-core-transactions").innerText(), /1 of 4/);
  await other.page.getByLabel("Open a file…")
    .setInputFiles({ name: "saved.txt", mimeType: "text/plain", buffer: saved });
  await other.until(
    async () => /1 of 4/.test(await other.byTestId("lesson-core-transactions").innerText()),
    "what was done elsewhere is not there",
  );
  await other.page.reload();
  await other.settled();
  await other.openLessons();
  assert.match(await other.byTestId("lesson-core-transactions").innerText(), /1 of 4/);
  await other.leave();
}

async function telephone(browser, base) {
  const viewport = { width: 390, height: 844 };
  const visitor = await Visitor.open(browser, base, { mode: "workbench", lang: "zh", viewport });
  await visitor.openLessons();
  await visitor.byTestId("lesson-core-elections").click();
  await visitor.byTestId("step-1").waitFor();
  const box = (locator) => locator.boundingBox();
  const [step, prompt] = [await box(shown(visitor)), await box(visitor.byTestId("terminal"))];
  assert.ok(step.y < prompt.y, "the step stands above the prompt");
  await run(visitor);
  await visitor.leave();
}

/** A lesson's text is pasted into its field; one button runs all of a step's lines. */
async function shownToOne(browser, base) {
  const visitor = await Visitor.open(browser, base, { mode: "workbench" });
  const text = `${LESSON.trim()}\n$ etcdctl put mine 2\nexpect put mine = 2\n`;
  await visitor.openLessons();
  const field = visitor.page.getByRole("textbox", { name: "paste a lesson's text here" });
  await field.fill(text);
  await visitor.page.getByTestId("story").locator(".guide__top").getByText("My own lesson").waitFor();
  await visitor.page.getByRole("button", { name: /^Run all/ }).click();
  await visitor.until(
    async () => (await shown(visitor).getAttribute("data-state")) === "done",
    "the step does not show itself",
  );
  await visitor.leave();
}

/** The acknowledged write is gone on one side, and the page says so. */
async function redis(browser, base) {
  const visitor = await Visitor.open(browser, base, { mode: "workbench", query: "&lesson=core-redis" });
  const sides = visitor.byTestId("sides");
  for (let step = 1; step <= 3; step += 1) {
    await visitor.byTestId(`step-${step}`).getByRole("button").first().click();
    await run(visitor);
  }
  await visitor.exec("sim heal; sleep 15");
  const row = (side) => sides.getByTestId(`side-${side}`).getByRole("row", { name: "price" });
  assert.match(await row("Redis").innerText(), /11\s+lost/);
  assert.equal(await row("etcd").getAttribute("data-lost"), "false");
  await visitor.leave();
}

/** A text that does not come is told of, asked for once, and comes when it is asked for again. */
async function absent(browser, base) {
  const visitor = await Visitor.open(browser, base, { mode: "workbench", query: "&lesson=core-transactions" });
  await run(visitor);
  let asked = 0;
  await visitor.page.route("**/lessons/*.story", (route) => {
    asked += 1;
    return route.abort();
  });
  await visitor.page.reload();
  const alert = visitor.byTestId("story").getByRole("alert");
  assert.match(await alert.innerText(), /Couldn't load/);
  const before = asked;
  await visitor.exec("etcdctl put more 1");
  await visitor.keepDrawing(500);
  assert.equal(asked, before, "it is asked for again and again");
  await visitor.page.unroute("**/lessons/*.story");
  await visitor.page.locator(".header nav a").nth(2).click();
  await visitor.byTestId("lesson-core-transactions").click();
  await visitor.byTestId("step-1").waitFor();
  assert.equal(await alert.count(), 0);
  expectError(/\.story/);
  await visitor.leave();
}

/** The database that a lesson begins with comes when it is opened, and is in no link. */
async function database(browser, base) {
  const visitor = await Visitor.open(browser, base, { mode: "workbench" });
  let asked = 0;
  visitor.page.on("request", (request) => (asked += request.url().endsWith("/shop.db.gz") ? 1 : 0));
  await visitor.openLessons();
  await visitor.byTestId("lesson-pods").waitFor();
  assert.equal(asked, 0, "nobody asked for it");
  await visitor.byTestId("lesson-pods").click();
  await visitor.byTestId("step-1").waitFor();
  await run(visitor);
  assert.equal(asked, 1);
  const link = await api(visitor.page).link();
  assert.ok(link.length < 2_000, `${link.length} characters`);
  const isDone = async (page) => {
    await page.until(
      async () => (await page.byTestId("step-1").getAttribute("data-state")) === "done",
      "the visit did not come back with its database",
    );
    assert.match((await page.exec("etcdctl get compact_rev_key")).stdout, /639/);
  };
  await visitor.page.reload();
  await isDone(visitor);
  await visitor.leave();

  const other = await Visitor.open(browser, base, { mode: "workbench", link });
  await isDone(other);
  await other.leave();
}

export const visits = [
  ["course: a question, and what the cluster says, in English", asked("en", {
    question: /What does the read return/, wrong: /^The value green/, now: "Now run this step to find out.",
    differs: "Not quite.", right: /^The value blue/, then: /as it was at revision 3/,
  })],
  ["course: a question, and what the cluster says, in Chinese", asked("zh", {
    question: /会读到什么/, wrong: /^读到 green/, now: "现在运行这一步，看看结果。",
    differs: "不对。", right: /^读到 blue/, then: /revision 3/,
  }), { full: true }],
  ["course: a lesson of one's own travels with its link", own, { full: true }],
  ["course: files as Windows saves them are dropped", dropped, { full: true }],
  ["course: what was done is kept, and goes to another browser", kept, { full: true }],
  ["course: a text that does not come", absent, { full: true }],
  ["course: a lesson begins with a database", database, { full: true }],
  ["course: a pasted lesson shows itself", shownToOne, { full: true }],
  ["course: one cut, and what each side has of what it acknowledged", redis, { full: true }],
  ["course: on a telephone a step stands above the prompt", telephone, { full: true }],
];
