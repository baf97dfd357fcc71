// A lesson of one's own: a mistaken one is refused with its line, in the words of `etcdscope lesson`,
// and its text stays; a right one opens, and a question about understanding is answered at once.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";

import { codeEditor } from "../editor.mjs";
import { ROOT } from "../browser.mjs";
import { allowError, expectError } from "../page-errors.mjs";
import { Visitor } from "../visitor.mjs";

const WORDS = {
  en: { text: "Lesson text", check: "Check and open", paste: "paste a lesson's text here",
    line: /^Line (\d+): (.*)$/, edit: "Edit this lesson", right: "Correct.", wrong: /^Not quite\./ },
  zh: { text: "课程文本", check: "检查并打开", paste: "或把课程文本粘贴到这里",
    line: /^第 (\d+) 行：(.*)$/, edit: "编辑这一课", right: "正确。", wrong: /^不对/ },
};

const mistaken = (name) => readFileSync(join(ROOT, `tests/lessons/${name}.story`), "utf8");

/** What is read as it stands, and what only a walk shows: each marked where the tool names it. */
const refused = (lang, names) => async (browser, base) => {
  const words = WORDS[lang];
  const visitor = await Visitor.open(browser, base, { mode: "workbench", lang });
  await visitor.openLessons();
  const lesson = visitor.byTestId("story");
  const field = codeEditor(lesson, words.text);
  const alert = lesson.getByRole("alert");
  for (const name of names) {
    const text = mistaken(name);
    const [, line, wanted] = /^# (\d+): (.*)\n/.exec(text);
    if (await field.count()) {
      await field.fill(text);
      await visitor.button(words.check).click();
    } else {
      await lesson.getByRole("textbox", { name: words.paste }).fill(text);
    }
    await visitor.until(async () => (await alert.count()) > 0, `${name} is not refused`, 60_000);
    const [, told, says] = words.line.exec(await alert.innerText());
    assert.equal(told, line, name);
    if (lang === "en") assert.equal(says, wanted);
    else assert.match(says, /[\u4e00-\u9fff]/);
    const marked = await lesson.locator(".code-line[data-at=wrong]").innerText();
    assert.equal(marked.trim(), text.split("\n")[line - 1]);
    assert.equal(await field.inputValue(), text, "the text is lost");
  }
  // A reload loses nothing either.
  await visitor.page.reload();
  await visitor.settled();
  assert.equal(await field.inputValue(), mistaken(names.at(-1)));
  await visitor.leave();
};

/** Nothing that happens answers it. */
const THOUGHT = `title Quorum
step
title Five members
ask How many of five may fail?
choice Two
choice Three
$ etcdctl put tea green
expect put tea
`;

const understood = (lang) => async (browser, base) => {
  const words = WORDS[lang];
  const visitor = await Visitor.open(browser, base, { mode: "workbench", lang });
  await visitor.openLessons();
  const lesson = visitor.byTestId("story");
  await lesson.getByRole("textbox", { name: words.paste }).fill(THOUGHT);
  const told = lesson.locator(".question .told");
  await visitor.until(async () => (await told.count()) > 0, "the lesson does not open", 60_000);
  await lesson.getByRole("radio", { name: "Three" }).click();
  await visitor.until(async () => words.wrong.test(await told.innerText()), "nothing is said");
  assert.equal(await lesson.locator("label[data-right=true]").innerText(), "Two");
  assert.equal(await visitor.byTestId("step-1").getAttribute("data-state"), "current");
  await visitor.button(words.edit).click();
  const field = codeEditor(lesson, words.text);
  assert.equal(await field.inputValue(), THOUGHT);
  await visitor.leave();
};

/** One press saves the whole page as a file, named by the day; opened from a disk it says what it is. */
async function offline(browser, base) {
  const visitor = await Visitor.open(browser, base, { mode: "workbench" });
  const item = () => visitor.page.locator("#menu [data-act=offline]");
  const dialog = visitor.page.getByRole("dialog", { name: "Save for offline use" });
  await visitor.button("Menu").click();
  const download = visitor.page.waitForEvent("download");
  await item().click();
  const file = await download;
  assert.match(file.suggestedFilename(), /^etcdscope-20\d\d-\d\d-\d\d\.html$/);
  await dialog.getByText(`Downloading ${file.suggestedFilename()}`).waitFor();
  const path = await file.path();
  assert.match(readFileSync(path, "utf8").slice(0, 200), /<!doctype html>/i);
  // To the page, a file that is saved is a request that came to nothing.
  allowError(/etcdscope\.html net::ERR_ABORTED/);
  await visitor.leave();
}

/** Where nobody put the file beside the page, it says so. */
async function missing(browser, base) {
  const visitor = await Visitor.open(browser, base, { mode: "workbench" });
  await visitor.page.route("**/etcdscope.html", (route) => route.fulfill({ status: 404 }));
  await visitor.button("Menu").click();
  await visitor.page.locator("#menu [data-act=offline]").click();
  await visitor.page.getByText("Couldn't download etcdscope.html").waitFor();
  expectError(/etcdscope\.html/);
  await visitor.leave();
}

export const visits = [
  ["own lesson: a mistake is told with its line, in the tool's words", refused("en", ["form", "member", "event"])],
  ["own lesson: the same in Chinese", refused("zh", ["answer"]), { full: true }],
  ["own lesson: a question about understanding", understood("en"), { full: true }],
  ["offline: the page is saved as one file", offline],
  ["offline: a missing file is told", missing, { full: true }],
];
