// The Puzzles tab: every level, changing moves, patches, replays, saved progress and custom puzzles.

import assert from "node:assert/strict";

import { codeEditor } from "../editor.mjs";
import { violations } from "../axe.mjs";
import { PHONE } from "../lessons.mjs";
import { LEVELS, Puzzler, levelText, solutionOf } from "../puzzles.mjs";

const TOUCH = { viewport: PHONE, hasTouch: true, isMobile: true, lang: "zh", colorScheme: "dark" };
const CLIPBOARD = { permissions: ["clipboard-read", "clipboard-write"] };
const SAMPLE = ["night-shift", "the-receipt", "figure-8"];

const winsLevels = (names, options) => async (browser, base) => {
  const user = await Puzzler.open(browser, base, "", options);
  for (const name of names) {
    await user.activate(user.page.locator(`.puzzle-chapters a[href$="puzzle=${name}"]`));
    const moves = solutionOf(name);
    await user.play(...moves.slice(0, -1));
    // axe counts a button that is scrolled halfway under the phone's sticky footer as too small.
    await user.page.evaluate(() => scrollTo(0, document.documentElement.scrollHeight));
    assert.deepEqual(await violations(user.page), [], name);
    await user.play(moves.at(-1));
    await user.stars(levelText(name).includes("\npatch") ? 2 : 3);
    assert.equal(
      await user.page.evaluate(() => document.documentElement.scrollWidth),
      user.page.viewportSize().width,
      name,
    );
    await user.page.goBack();
  }
  await user.page
    .locator(".puzzle-recap li")
    .nth(names.length - 1)
    .waitFor();
  assert.deepEqual(await violations(user.page), []);
  await user.leave();
};

async function changesEarlierMove(browser, base) {
  const user = await Puzzler.open(browser, base, "one-more-revision", { reducedMotion: "no-preference" });
  await user.play("put hi typo", "get hi", "put hi etcd", "del hi");
  await user.message("typo");
  await user.page.reload();
  await user.page.locator(".puzzle-goal .store-difference.mistake").waitFor();
  await user.button("Start over").click();
  await user.button("Undo").click();
  assert.deepEqual(await user.listedMoves(), ["put hi typo", "put hi etcd", "del hi"]);
  await user.page.getByRole("button", { name: "Change 1" }).click();
  assert.equal(await user.prompt().inputValue(), "put hi typo");
  await user.prompt().fill("");
  await user.play("put hi etcd");
  await user.stars(3);
  await user.tab("Playground").click();
  await user.page.locator(".learn[data-tab=playground]").waitFor();
  await user.enter("etcdctl get hi -w json", '"revision":1');
  await user.leave();
}

async function triesFixes(browser, base) {
  const user = await Puzzler.open(browser, base, "last-ticket", CLIPBOARD);
  const apply = (name) => user.page.getByRole("group", { name }).getByRole("button").click();
  const steps = (clients) => user.play(...[...clients].map((client) => `step ${client}`));
  await steps("BABA");
  await user.button("Choose the fix").click();
  assert.deepEqual(await violations(user.page), []);
  await apply("create revision");
  await user.message("Your attack still works");
  await user.button("Other patches").click();
  await apply("mod revision");
  await user.button("It is safe: run the attacks").click();
  await user.message("Our attack");
  await user.button("Skip").click();
  assert.match(await user.page.locator("[data-mark=stopped]").innerText(), /A’s comparison failed/);
  assert.deepEqual(await violations(user.page), []);
  await user.stars(2);
  await user.button("Other patches").click();
  await apply("Read again");
  await user.button("Break it by hand").click();
  await steps("AABBAB");
  await user.stars(3);
  await user.button("Other patches").click();
  await user.button("Write your own fix").click();
  const right = levelText("last-ticket")
    .split(/^patch en /m)[2]
    .match(/(?<=^\| ).*/gm)
    .join("\n");
  for (const [code, result] of [
    ["func sell() {\n\tnope()\n}", /2.*undefined: nope/],
    ["func sell() {}", "no longer does its job"],
    [right.replace("if err != nil { continue }", "if err != nil { return }"), "When a request times out"],
    [right, "does not prove"],
  ]) {
    if (code.includes("runOnceIf")) await user.button("Edit the code").click();
    await codeEditor(user.page, /^(Source code|源代码)$/).fill(code);
    await user.button("Run the attacks").click();
    await user.message(result);
  }
  await user.button("Challenge a friend").click();
  const friend = await Puzzler.open(browser, base, await copiedLink(user, "Copy with the link"));
  await friend.play(...solutionOf("last-ticket"));
  await friend.byTestId("puzzle-moves").getByText("comparison failed").waitFor();
  for (const person of [user, friend]) await person.leave();
}

async function copiedLink(user, label) {
  await user.button(label).click();
  await user.button("Copied.").waitFor();
  return (await user.page.evaluate(() => navigator.clipboard.readText())).split("?puzzle=")[1];
}

async function sharesReplayAndProgress(browser, base) {
  const user = await Puzzler.open(browser, base, "dethrone", CLIPBOARD);
  await user.play("cut 1 3", "cut 1 2", "wait");
  await user.button("Challenge a friend").click();
  await user.page.locator(".puzzle-share .qr").waitFor();
  const friend = await Puzzler.open(browser, base, await copiedLink(user, "Copy with the link"), {
    reducedMotion: "no-preference",
  });
  await friend.button("Watch the replay").click();
  await friend.message("earns no stars");
  assert.deepEqual(await friend.listedMoves(), ["Cut infra1–infra3", "Cut infra1–infra2", "Wait 16 s"]);
  await friend.stars(0);
  for (const person of [user, friend]) await person.tab("Lessons").click();
  const [download] = await Promise.all([
    user.page.waitForEvent("download"),
    user.page.locator("[download='etcdscope-lessons.txt']").click(),
  ]);
  await friend.page.locator("[data-testid=own-files] input[type=file]").setInputFiles(await download.path());
  await friend.page.waitForFunction(() => localStorage.getItem("etcdscope.puzzle.dethrone").includes('"stars":3'));
  await friend.tab("Puzzles").click();
  await friend.page.getByRole("link", { name: /quiet coup/ }).click();
  await friend.message("Solved at par");
  for (const person of [user, friend]) await person.leave();
}

async function opensCustomPuzzle(browser, base) {
  const teacher = await Puzzler.open(browser, base, "", CLIPBOARD);
  await teacher.tab("Lessons").click();
  await teacher.page.locator("[data-testid=own-files] textarea").evaluate(
    (field, text) => {
      field.value = text;
      field.dispatchEvent(new Event("input", { bubbles: true }));
    },
    levelText("last-ticket").replace("The last ticket", "Our own"),
  );
  const student = await Puzzler.open(browser, base, await copiedLink(teacher, "Copy a link to this puzzle"));
  await student.play(...solutionOf("last-ticket"));
  await student.page.reload();
  await student.stars(2);
  assert.equal(await student.title(), "Our own");
  for (const person of [teacher, student]) await person.leave();
}

async function linksToOtherTabs(browser, base) {
  const user = await Puzzler.open(browser, base, "kingmaker");
  await user.page.getByRole("link", { name: "Related lesson" }).click();
  await user.page.waitForURL(/lesson=core-elections/);
  await user.page.goBack();
  await user.page.getByRole("link", { name: "All puzzles" }).click();
  await user.page.getByRole("link", { name: "Quorum lost" }).click();
  await user.page.waitForURL(/task=/);
  await user.tab("Playground").click();
  await user.enter("sim isolate infra1", "isolated");
  await user.printed("infra1 stepped down");
  await user.page.goto(`${base}?lesson=core-keys&goto=4&mode=learn`);
  await user.byTestId("task-goals").waitFor();
  await user.enter("etcdctl del user/1/ --prefix", "del");
  await user.page.getByRole("link", { name: "Try a puzzle" }).click();
  await user.page.getByRole("heading", { name: "One more revision" }).waitFor();
  await user.leave();
}

export const visits = [
  ["puzzles: each chapter's last level is won by keyboard", winsLevels(SAMPLE)],
  ["puzzles: every level is won by keyboard", winsLevels(LEVELS), { matrix: true }],
  ["puzzles: every level is won by touch, in Chinese", winsLevels(LEVELS, TOUCH), { full: true }],
  ["puzzles: an earlier move is changed after a reload", changesEarlierMove],
  ["puzzles: patches and the learner's own fix face the attacks", triesFixes],
  ["puzzles: a replay earns nothing, and a progress file carries stars and boards", sharesReplayAndProgress],
  ["puzzles: a teacher's puzzle opens from its link", opensCustomPuzzle],
  ["puzzles: lessons, challenges and the playground's log are linked", linksToOtherTabs],
];
