// Plays a lecture with the clicker, in any browser. `page` has the methods `run`, `press` and `type` of
// tests/cross-browser/engines.mjs.

import assert from "node:assert/strict";

import { illegibleText } from "./legibility.mjs";

export const LECTURES = ["intro", "developers", "raft"];
export const PROJECTORS = [
  { width: 1024, height: 768 },
  { width: 1280, height: 720 },
  { width: 1920, height: 1080 },
];

/** None of these is in a lecture's script. */
const WHAT_IFS = [
  "sim kill 1",
  "sim isolate 2; sleep 3",
  "sim kill 2; sim kill 3",
  "put what if",
  'del "" --prefix',
  "get nothing",
  "watch other",
  "lease grant 2",
  "sleep 25",
  "etcdclt typo",
  "txn <<END",
];

/** Runs in the page: skips any wait, and describes what the audience sees. */
async function settledScreen() {
  const find = (selector) => document.querySelector(selector);
  const all = (selector, read) => [...document.querySelectorAll(selector)].map(read);
  const deadline = Date.now() + 60_000;
  const describe = async () => {
    const text = find(".player .guide__body, .puzzle .guide__body, .slide-text, [data-place=console] h1");
    const skip = find("#tour-button[data-playing=true], [data-act=skip]");
    skip?.click();
    if (!text || !history.state || skip || /· …/.test(text.textContent)) return undefined;
    const isAway = Boolean(find("[data-kind=what-if], button.lecture-parts"));
    if (isAway) return { isAway };
    return {
      part: Number(new URLSearchParams(location.search).get("part") ?? 1),
      // A task's explanation names who solved it, which is unknown when a step is entered from its end.
      text: all(
        ":is(.player .guide__body, .puzzle .guide__body, .slide-text) :is(h1, li, p:not(.task-solved))",
        (it) => it.textContent,
      ).join("\n"),
      commands: all(".command-card li", (it) => it.dataset.ran),
      moves: all(".puzzle-moves li b", (it) => it.textContent),
      hash: find(".player") ? await (await window.etcdscopeReady).hash() : null,
    };
  };
  let [screen, stillFrames] = [undefined, 0];
  while (stillFrames < 2) {
    if (Date.now() > deadline)
      throw new Error(`the screen does not settle: ${location.search} ${find("main")?.innerText}`);
    await new Promise(requestAnimationFrame);
    const next = await describe();
    [screen, stillFrames] = [next, next && JSON.stringify(next) === JSON.stringify(screen) ? stillFrames + 1 : 0];
  }
  return screen;
}

/** Runs in the page: lists what the audience would have to scroll to. */
function layoutProblems() {
  const text = document.querySelector(".player .guide__body, .puzzle .guide__body, .slide-text");
  const { height } = document.querySelector(".learn").getBoundingClientRect();
  return [
    text?.scrollHeight > text?.clientHeight + 1 && "the text does not fit",
    Math.abs(height - innerHeight) > 1 && "the app does not fill the window",
  ].filter(Boolean);
}

export class Lecturer {
  constructor(page, seed = 1) {
    this.page = page;
    this.state = seed;
  }

  static forPlaywright(page, seed) {
    const { keyboard } = page;
    return new Lecturer(
      {
        run: (work, arg) => page.evaluate(work, arg),
        press: (key) => keyboard.press(key),
        type: (text) => keyboard.type(text),
      },
      seed,
    );
  }

  random(count) {
    this.state = (this.state * 48271) % 2147483647;
    return this.state % count;
  }

  screen() {
    return this.page.run(settledScreen);
  }

  async press(key) {
    await this.page.press(key);
    return this.screen();
  }

  async click(selector) {
    await this.page.run(
      (it) => document.querySelector(it).dispatchEvent(new MouseEvent("click", { bubbles: true, cancelable: true })),
      selector,
    );
    return this.screen();
  }

  async enter(command) {
    await this.page.run((text) => {
      document.getElementById("command").focus();
      return document.execCommand("insertText", false, text);
    }, command);
    return this.press("Enter");
  }

  /** Leaves the script in a random way, and checks that one press restores the screen and the state hash. */
  async improvise(screen) {
    if (await this.page.run(() => Boolean(document.querySelector(".task-goals")))) {
      // In a task, a typed command is the class's attempt, which only Page Up undoes.
      assert.notDeepEqual(await this.enter("put what if"), screen);
      return assert.deepEqual(await this.press("PageUp"), screen);
    }
    const kind = this.random(6);
    const commands = Array.from({ length: kind === 2 ? 2 : 1 }, () => WHAT_IFS[this.random(WHAT_IFS.length)]);
    const key = kind === 0 || kind === 2 || this.random(2) ? "PageDown" : "PageUp";
    const name = `detour ${kind} (${commands}) and ${key} at ${JSON.stringify(screen)}`;
    if (kind === 0) {
      await this.click(".header [href*='mode=playground']");
    } else if (kind === 1 && (await this.page.run(() => Boolean(document.querySelector(".learn-member.leader"))))) {
      await this.click(".learn-member.leader");
      const { isAway } = await this.click("[role=menu]:not(#menu) [role=menuitem]");
      // The click ran the script's next command.
      if (!isAway) return assert.deepEqual(await this.press("PageUp"), screen, name);
    } else {
      for (const command of commands) await this.enter(command);
    }
    assert.ok((await this.screen()).isAway, name);
    assert.deepEqual(await this.press(key), screen, `${name}: ${JSON.stringify(await this.screen())}`);
  }

  async problems() {
    const evaluate = (work, ...args) => this.page.run(work, ...args);
    return [...(await illegibleText({ evaluate })), ...(await evaluate(layoutProblems))];
  }

  /** Plays the open lecture to its end and back, and returns its screens. */
  async playBothWays({ checksLayout = true, onScreen = async () => {} } = {}) {
    const [screens, problems] = [[], []];
    for (
      let screen = await this.screen();
      JSON.stringify(screen) !== JSON.stringify(screens.at(-1));
      screen = await this.press("PageDown")
    ) {
      assert.ok(screens.push(screen) < 300, "the lecture does not end");
      if (checksLayout)
        problems.push(
          ...(await this.problems()).map((problem) => `screen ${screens.length}, part ${screen.part}: ${problem}`),
        );
      await onScreen(screens.length, screen);
      if (screen.hash && this.random(6) === 0) await this.improvise(screen);
    }
    assert.equal(
      screens.at(-1).part,
      await this.page.run(() => document.querySelector(".lecture-parts").length),
      "the clicker is stuck",
    );
    assert.deepEqual(problems, []);
    for (const expected of screens.slice(0, -1).reverse()) {
      const screen = await this.press("PageUp");
      assert.deepEqual(screen, expected);
      if (screen.hash && this.random(10) === 0) await this.improvise(screen);
    }
    return screens;
  }
}
