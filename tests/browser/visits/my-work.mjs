// My work keeps everything that the user writes, and moves it to another browser.

import assert from "node:assert/strict";

import { api } from "../api.mjs";
import { codeEditor } from "../editor.mjs";
import { violations } from "../axe.mjs";
import { Student } from "../lessons.mjs";
import { download } from "../submissions.mjs";
import { startNewCluster } from "../visitor.mjs";

const editorOf = (page) => codeEditor(page, "Lesson text");
const exercise = (title) =>
  `title ${title}\nstep\ntitle One\nsay ${"Write a key. ".repeat(9)}\n$ put a 1\nexpect put a\n`;
const titles = (user, kind) => user.byTestId(`work-${kind}`).locator(".text-label").allInnerTexts();

async function importFile(user, text) {
  const file = { name: "work.json", mimeType: "application/json", buffer: Buffer.from(text) };
  await user.page.getByLabel("Import…").setInputFiles(file);
}

const losesNothing = (seed, rounds) => async (browser, base) => {
  const user = await Student.open(browser, base, { query: "&editor" });
  const tabs = [user.page, await user.context.newPage()];
  await tabs[1].goto(`${base}?lang=en&editor`);
  let state = seed;
  const below = (count) => (state = (state * 48271) % 0x7fffffff) % count;
  const written = [];
  const mark = () => written[written.push(`mark${written.length}x`) - 1];
  const visit = async (page, query) => {
    await page.goto(`${base}?lang=en&${query}`);
    await page.locator("[data-rest=here]").waitFor();
  };
  const append = async (page) => editorOf(page).fill(`${await editorOf(page).inputValue()}# ${mark()}\n`);
  const moves = [
    append,
    append,
    (page) => editorOf(page).fill(`${exercise(mark())}# ${String(below(1e9)).repeat(150)}\n`),
    (page) => page.getByRole("button", { name: below(2) ? "New task" : "New puzzle" }).click(),
    (page) => page.reload(),
    async (page) => {
      await visit(page, "mode=playground");
      await api(page).exec(`etcdctl put ${mark()} 1`);
      await startNewCluster(page);
      await visit(page, "editor=session");
    },
    async (page) => {
      await visit(page, "plan=intro");
      await page.getByRole("button", { name: "Your own text", exact: true }).click();
      await page.getByRole("textbox", { name: "Your own text" }).fill(mark());
      await visit(page, "editor");
    },
    async (page) => {
      await visit(page, "work");
      await page.getByRole("button", { name: "Reset progress" }).click();
      await page.getByRole("button", { name: "New exercise" }).click();
    },
  ];
  for (let round = 0; round < rounds; round++) {
    const page = tabs[below(2)];
    await page.bringToFront();
    await editorOf(page).waitFor();
    await moves[below(moves.length)](page);
  }
  await tabs[1].close();
  await visit(user.page, "work");
  const exported = await download(user, "Export everything");
  assert.ok(written.length >= rounds / 4);
  assert.deepEqual(
    written.filter((text) => !exported.includes(text)),
    [],
  );
  await user.leave();
};

async function movesToAnotherBrowser(browser, base) {
  const drafts = { "etcdscope.lesson-draft": exercise("Current"), "etcdscope.lesson-draft.previous": exercise("Old") };
  const stored = { ...drafts, "etcdscope.lessons": "etcdscope-lessons\ncore-keys=4\n" };
  const localStorage = Object.entries(stored).map(([name, value]) => ({ name, value }));
  const storageState = { cookies: [], origins: [{ origin: new URL(base).origin, localStorage }] };
  const user = await Student.open(browser, base, { query: "&work", storageState });
  assert.deepEqual(await titles(user, "draft"), ["Current", "Old"]);
  await user.button("Delete: Old").click();
  await user.button("Reset progress").click();
  assert.deepEqual(await titles(user, "draft"), ["Current"]);
  assert.doesNotMatch(await download(user, "Export everything"), /core-keys/);
  await user.button("Undo").click();
  await user.button("Undo").click();
  await user.button("Rename: Old").click();
  await user.page.getByRole("textbox", { name: "Rename" }).fill("第一周");
  await user.page.keyboard.press("Enter");
  assert.deepEqual(await violations(user.page), []);
  const file = await download(user, "Export everything");
  await user.leave();

  const other = await Student.open(browser, base, { query: "&work" });
  await importFile(other, file.slice(0, -30));
  await other.page.getByRole("alert").getByText("Nothing was imported").first().waitFor();
  for (const count of [2, 0]) {
    await importFile(other, `\ufeff${file.replaceAll("\n", "\r\n")}`);
    await other.page.getByRole("status").getByText(`Imported ${count} new items.`).first().waitFor();
  }
  assert.deepEqual((await titles(other, "draft")).sort(), ["Current", "第一周"]);
  assert.match(await download(other, "Export everything"), /core-keys=4/);
  await other.page.getByRole("button", { name: /^第一周/ }).click();
  assert.equal(await editorOf(other.page).inputValue(), exercise("Old"));
  await other.leave();
}

async function fullStorage(browser, base) {
  const prepare = (page) =>
    page.addInitScript(() => {
      Storage.prototype.setItem = () => {
        throw new DOMException("", "QuotaExceededError");
      };
    });
  const user = await Student.open(browser, base, { query: "&editor", prepare });
  await editorOf(user.page).fill(exercise("Unsaved"));
  await user.byTestId("kept").getByText("storage is full or blocked").first().waitFor();
  assert.match(await download(user, "Export everything"), /title Unsaved/);
  await user.leave();
}

export const visits = [
  ["my work: released drafts are listed, deleting is undone, and an export is imported", movesToAnotherBrowser],
  ["my work: full storage is reported, and the file has the unsaved text", fullStorage, { full: true }],
  ...[1, 2].map((seed) => [
    `my work: edits, New, Start over, links and reloads in two tabs lose no text (seed ${seed})`,
    losesNothing(seed, 24),
    { full: true },
  ]),
];
