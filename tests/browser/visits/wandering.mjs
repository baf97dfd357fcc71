// A reader who leaves the script: their own commands, other controls, Back and reload.

import assert from "node:assert/strict";

import { api } from "../api.mjs";
import { Student } from "../lessons.mjs";
import { dice } from "../random.mjs";

const LINES = [
  "put mine 1",
  "get '' --prefix",
  "del '' --prefix",
  "compaction 2",
  "watch mine",
  "sleep 1",
  "sim kill infra3",
  "gte a",
];

async function openLesson(browser, base, lesson, step) {
  const student = await Student.open(browser, base, { query: `&lesson=${lesson}&goto=${step}` });
  await student.atStep(step);
  return student;
}

async function detours(browser, base) {
  const count = 2;
  const student = await openLesson(browser, base, "core-revisions", 2);
  for (let detour = 0; detour < count; detour += 1) {
    await student.page.locator("#command").fill("compaction 5");
    await student.page.keyboard.press("Enter");
    await student.byTestId("detour").getByText("Old revisions have been compacted, so step 2").waitFor();
    await student.mainButton().click();
    await student.byTestId("detour").getByText("You are back").waitFor();
  }
  await student.page.reload();
  await student.finishStep();
  assert.equal((await api(student.page).branches()).match(/forked from/g).length, count);
  await student.leave();
}

async function endlessCommand(browser, base) {
  const student = await openLesson(browser, base, "core-keys", 1);
  await student.finishStep();
  await student.enter("while true; do echo tick; sleep 1; done", /^tick$/);
  assert.ok(await student.page.locator("#step-then").isVisible());
  await student.mainButton().click();
  await student.button("Stop it").click();
  await student.finishStep();
  await student.leave();
}

async function rewindSlider(browser, base) {
  const student = await Student.open(browser, base);
  await student.tab("Playground").click();
  await student.enter("put a 1", "OK");
  await student.enter("sim kill infra1", "infra1 killed");
  await student.health("leader", /infra[23]/);
  await student.enter("echo later", /^later$/);
  const marks = await student.page
    .locator(".time-bar__marks i")
    .evaluateAll((all) => all.map((mark) => mark.dataset.mark));
  assert.deepEqual(marks, ["election", "write", "fault", "election"]);
  await student.byTestId("scrubber").fill("605");
  await student.page.locator(".time-bar__moment").getByText("infra1 killed").waitFor();
  await student.byTestId("scrubber").press("ArrowLeft");
  await student.page.locator(".time-bar__moment").getByText("Rewound revision 2").waitFor();
  const entries = async (selector) => (await student.page.locator(selector).allInnerTexts()).join();
  assert.doesNotMatch(await entries(".entry:not([data-later])"), /later|killed/);
  assert.match(await entries(".entry[data-later]"), /killed[^]*later/);
  await student.prompt().fill("get a");
  await student.page.keyboard.press("Enter");
  await student.byTestId("terminal").getByRole("button", { name: "Continue from here" }).click();
  await student.printed(/^1$/);
  assert.doesNotMatch(await entries(".entry"), /later|killed/);
  await student.page.getByLabel("Timeline to show").selectOption("Original timeline");
  await student.page
    .getByRole("log")
    .getByText(/^later$/)
    .waitFor();
  await student.leave();
}

/** Runs in the page: returns the enabled controls that can be clicked, except for choices that are already made. */
function clickableControls() {
  const chosen = "[aria-pressed=true], [aria-selected=true], [aria-current], [aria-current] *, :checked";
  return [
    ...document.querySelectorAll("main :is(button, [role=button], [role=tab], summary, input[type=radio])"),
  ].filter((control) => {
    const box = control.getBoundingClientRect();
    const hit = document.elementFromPoint(box.left + box.width / 2, box.top + box.height / 2);
    const isAtPrompt =
      control.textContent === document.getElementById("command")?.value && control.matches(".store-command");
    // Skip changes only the time, which `describeScreen` ignores.
    const excluded = `:disabled, [aria-disabled=true], [data-act=skip-time], ${chosen}`;
    return control.contains(hit) && !isAtPrompt && !control.matches(excluded);
  });
}

/** Runs in the page: describes what a control can change. The passage of time changes none of it. */
function describeScreen() {
  const states = [
    ...document.querySelectorAll(
      "[aria-pressed], [aria-expanded], [aria-selected], [data-enlarged], :checked, [open], :popover-open",
    ),
  ];
  const text = [
    ...document.querySelectorAll(
      ".tour, .player, .terminal, .own-status, button, [role=menu], [role=dialog], [role=tooltip]",
    ),
  ].map((part) => part.textContent.replace(part.querySelector(".time-label")?.textContent ?? "", "") + part.ariaLabel);
  const scrolls = [...document.querySelectorAll("main *")]
    .map((element) => element.scrollTop + element.scrollLeft)
    .filter(Boolean);
  const picture = document.querySelector("[data-tab=playground]")
    ? document.querySelectorAll(".store *").length
    : document.querySelector(".store")?.innerHTML;
  return JSON.stringify([
    location.href,
    // The radio buttons of one question have the same markup.
    states.map((element) => element.cloneNode().outerHTML + (element.closest("label")?.textContent ?? "")),
    text,
    scrolls,
    picture,
    document.getElementById("command")?.value,
    window.clipboardWrites,
  ]);
}

/** Runs in the page. Copying twice shows the same confirmation, so only the clipboard changes. */
function countClipboardWrites() {
  window.clipboardWrites = 0;
  if (navigator.clipboard) navigator.clipboard.write = async () => void (window.clipboardWrites += 1);
}

/** Clicks a random control, and returns its markup if that had no effect. */
async function clickRandomControl(page, roll) {
  const controls = [...(await (await page.evaluateHandle(clickableControls)).getProperties()).values()];
  const control = controls[roll % controls.length]?.asElement();
  const box = await control?.boundingBox();
  if (!box) return null;
  const [name, before] = [
    await control.evaluate((element) => element.outerHTML.slice(0, 200)),
    await page.evaluate(describeScreen),
  ];
  const download = page.waitForEvent("download", { timeout: 10_000 });
  download.catch(() => {});
  await page.mouse.click(box.x + box.width / 2, box.y + box.height / 2);
  const change = async () => {
    for (let frame = 0; frame < 180; frame += 1) {
      if ((await page.evaluate(describeScreen)) !== before) return;
      await page.evaluate(() => new Promise(requestAnimationFrame));
    }
    throw new Error("no change");
  };
  const result = await Promise.any([download, change()]).then(
    () => null,
    () => name,
  );
  await page.keyboard.press("Escape");
  return result;
}

async function wander(browser, base, query, seed, moves) {
  const student = await Student.open(browser, base, {
    query,
    prepare: (page) => page.addInitScript(countClipboardWrites),
  });
  const [{ page }, roll, log] = [student, dice(seed).below, []];
  for (let move = 0; move < moves; move += 1) {
    await page.locator(".learn main").waitFor();
    const kind =
      move === 5 ? "reload" : move === 9 ? "back" : ["type", "type", "click", "click", "click", "next"][roll(6)];
    log.push(kind);
    if (kind === "reload") {
      await page.reload();
      await student.loaded();
    } else if (kind === "back") {
      await student.tab("Lessons").click();
      await student.byTestId("catalog").waitFor();
      await page.goBack();
      await student.byTestId("catalog").waitFor({ state: "detached" });
    } else if (await student.byTestId("catalog").count()) {
      await page.goBack();
      await student.byTestId("catalog").waitFor({ state: "detached" });
    } else if (kind === "type" && (await page.locator("#command").isVisible())) {
      log.push(LINES[roll(LINES.length)]);
      await page.locator("#command").fill(log.at(-1));
      await page.keyboard.press("Enter");
    } else if (kind === "next") {
      await page.evaluate(() => document.getElementById("tour-button")?.click());
    } else {
      assert.equal(
        await clickRandomControl(page, roll(1000)),
        null,
        `a control has no effect in ${query} after ${log}`,
      );
    }
    const busy = page.locator("#tour-button[data-playing=true], .detour[data-kind=running]").first();
    // A watch waits forever for a member that is down, as the real one does.
    if (log.at(-1).startsWith("watch")) {
      const stop = student.button("Stop it");
      await student.keepDrawing(500);
      await student.until(async () => !(await busy.count()) || (await stop.isVisible()), `stuck after ${log}`);
      if (await stop.isVisible()) await stop.click();
    }
    await busy
      .waitFor({ state: "detached" })
      .catch((cause) => Promise.reject(new Error(`busy after ${log}`, { cause })));
  }
  // The main button alone leads to the end.
  for (
    let presses = 0;
    (await page.locator("#tour-button").count()) && !(await page.locator(".tour-more, .player-ending").count());
    presses += 1
  ) {
    assert.ok(presses < 2_000, `${query} does not end after ${log}`);
    await page.evaluate(() => {
      if (!document.querySelector(".tour-more, .player-ending")) document.getElementById("tour-button").click();
      return new Promise(requestAnimationFrame);
    });
  }
  await student.leave();
}

const wanderIn = (query, seed, moves, options) => [
  `wandering: every control has an effect, and ${query} can be finished (seed ${seed})`,
  (browser, base) => wander(browser, base, `&${query}`, seed, moves),
  options,
];

export const visits = [
  ["wandering: the way back keeps each experiment as a branch", detours],
  ["wandering: an endless command can be stopped from the lesson", endlessCommand, { full: true }],
  ["wandering: the rewind slider marks events and dims what came later", rewindSlider],
  wanderIn("lesson=core-keys", 1, 12),
  ...["mode=learn&stage=3", "mode=playground", "lesson=watch", "lesson=election", "lesson=leases"].map((query, index) =>
    wanderIn(query, index + 2, 30, { full: true }),
  ),
];
