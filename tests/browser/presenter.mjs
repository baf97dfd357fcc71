// Presents lessons with a clicker.

import { Student } from "./lessons.mjs";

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
  const text = document.querySelector(".player .guide__body");
  const all = (selector, read) => [...document.querySelectorAll(selector)].map(read);
  return {
    title: text.querySelector("h1").innerText,
    text: text.innerText,
    isFinished: text.dataset.finished === "true",
    isLast: button().dataset.clicker === undefined,
    commandsRun: all(".command-card [data-ran=true]", () => 1).length,
    members: all(".learn-member", (member) => member.textContent),
    log: all(".log-picture tbody tr", (row) => row.textContent),
  };
}

export class Presenter extends Student {
  static async open(browser, base, { lesson, query = "", ...options } = {}) {
    const student = await Student.open(browser, base, {
      query: `${lesson ? `&lesson=${lesson}` : ""}&present${query}`,
      ...options,
    });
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
  async presentAll() {
    const screens = [await this.screen()];
    while (!screens.at(-1).isLast) {
      if (screens.length > 80) throw new Error(`"${screens.at(-1).title}" does not finish`);
      screens.push(await this.press("PageDown"));
    }
    return screens;
  }
}
