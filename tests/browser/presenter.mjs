// Presents lessons with a clicker. Run as a script, it saves a screenshot before and after every step
// of the demos that docs/teaching.md links to.
//
//   node tests/browser/presenter.mjs DIRECTORY WIDTHxHEIGHT en|zh light|dark [LESSON...]

import { mkdirSync, readFileSync } from "node:fs";

import { launch, serveDist } from "./browser.mjs";
import { Student } from "./lessons.mjs";

const GUIDE = readFileSync(new URL("../../docs/teaching.md", import.meta.url), "utf8");

/** The lessons that the teaching guide presents. */
export const PLANNED_DEMOS = [...new Set([...GUIDE.matchAll(/`\?lesson=([\w-]+)&present`/g)].map(([, name]) => name))];

/** Runs in the page: waits until no command is running, and describes what the audience sees. */
async function settledScreen() {
  const button = () => document.getElementById("tour-button");
  let stillFrames = 0;
  while (stillFrames < 3) {
    const isPlaying = button()?.dataset.playing !== "false";
    if (isPlaying) button()?.click();
    stillFrames = isPlaying ? 0 : stillFrames + 1;
    await new Promise(requestAnimationFrame);
  }
  const text = document.querySelector(".player-text");
  const all = (selector, read) => [...document.querySelectorAll(selector)].map(read);
  return {
    title: text.querySelector("h1").innerText,
    text: text.innerText,
    isFinished: text.dataset.finished === "true",
    isLast: button().dataset.clicker === undefined,
    fits: text.scrollHeight <= text.clientHeight + 1,
    commandsRun: all(".player-commands [data-ran=true]", () => 1).length,
    members: all(".learn-member", (member) => member.textContent),
    log: all(".log-picture tbody tr", (row) => row.textContent),
  };
}

export class Presenter extends Student {
  static async open(browser, base, { lesson, query = "", ...options } = {}) {
    const student = await Student.open(browser, base, { query: `${lesson ? `&lesson=${lesson}` : ""}&present${query}`, ...options });
    return Object.setPrototypeOf(student, Presenter.prototype);
  }

  async screen() {
    await this.mainButton().waitFor();
    return this.page.evaluate(settledScreen);
  }

  async press(key) {
    await this.page.keyboard.press(key);
    return this.screen();
  }

  /** Clicks forward to the end of the lesson, and returns every screen. */
  async presentAll(onScreen = async () => {}) {
    const screens = [await this.screen()];
    await onScreen(screens[0]);
    while (!screens.at(-1).isLast) {
      if (screens.length > 80) throw new Error(`"${screens.at(-1).title}" does not finish`);
      screens.push(await this.press("PageDown"));
      await onScreen(screens.at(-1));
    }
    return screens;
  }
}

if (process.argv[1] === new URL(import.meta.url).pathname) {
  const [directory, size, lang, theme, ...named] = process.argv.slice(2);
  const [width, height] = size.split("x").map(Number);
  mkdirSync(directory, { recursive: true });
  const [server, browser] = [await serveDist(), await launch()];
  for (const lesson of named.length ? named : PLANNED_DEMOS) {
    const presenter = await Presenter.open(browser, server.url, { lesson, lang, viewport: { width, height }, query: `&theme=${theme}` });
    let [step, title] = [0, ""];
    await presenter.presentAll(async (screen) => {
      const isNew = screen.title !== title;
      [step, title] = [step + Number(isNew), screen.title];
      if (!screen.fits) console.log(`${lesson} step ${step}: the text does not fit`);
      if (isNew || screen.isFinished) await presenter.page.screenshot({ path: `${directory}/${lesson}-${step}-${isNew ? "a" : "b"}.png` });
    });
    await presenter.leave();
  }
  await browser.close();
  server.close();
}
