// Walks a lesson in the Learn view by its main button, and checks what is in view at each step.

import { readFileSync, readdirSync } from "node:fs";

import { Learner } from "./learn.mjs";
import { illegibleText } from "./legibility.mjs";

const COURSE = new URL("../../src/app/lesson/src/course/", import.meta.url);

export const LAPTOP = { width: 1366, height: 650 };
export const PHONE = { width: 390, height: 664 };

export const LESSONS = readdirSync(COURSE)
  .filter((file) => file.endsWith(".story"))
  .map((file) => file.slice(0, -6));

/** The element that each kind of highlight marks. */
const MARKS = {
  "key value old deletion lease watch": ".store-spot",
  read: ".store-read-line",
  "member leader": ".learn-member[data-spot] .learn-shape",
  link: ".learn-link[data-spot] .learn-link-target",
  "entry index": ".log-picture [data-spot]",
  call: ".request-picture [data-spot]",
  structure: ".storage-picture [data-spot]",
  line: ".code-line[data-spot]",
  row: ".sides [data-spot]",
  output: ".terminal [data-spot] mark",
};

/** Counts how many highlights in a part of a lesson file use each selector. */
function countHighlights(text) {
  const counts = {};
  for (const [, kind] of text.matchAll(/^highlight (\w+)/gm)) {
    const [, selector] = Object.entries(MARKS).find(([kinds]) => kinds.split(" ").includes(kind));
    counts[selector] = (counts[selector] ?? 0) + 1;
  }
  return counts;
}

/** For each step, the highlights of its introduction, and those that appear with its explanation. */
function highlightsOf(lesson) {
  const steps = readFileSync(new URL(`${lesson}.story`, COURSE), "utf8")
    .split(/^step$/m)
    .slice(1);
  return steps.map((step) => {
    const [introduction, ...explanation] = step.split(/^then /m);
    return { wanted: countHighlights(introduction), results: countHighlights(explanation.join("")) };
  });
}

/** Runs in the page: counts the elements whose beginning no scroll container or window edge hides. */
function countInView([selector, mayScrollPage]) {
  return [...document.querySelectorAll(selector)].filter((element) => {
    const box = element.getBoundingClientRect();
    const [x, y] = [box.left + Math.min(box.width / 2, 60), box.top + Math.min(box.height / 2, 20)];
    const contains = (area) => x >= area.left && x <= area.right && y >= area.top && y <= area.bottom;
    for (let parent = element.parentElement; parent; parent = parent.parentElement) {
      if (mayScrollPage && parent.matches("main") && getComputedStyle(parent).overflowY === "auto") return true;
      if (getComputedStyle(parent).overflow !== "visible" && !contains(parent.getBoundingClientRect())) return false;
    }
    return box.height > 0 && contains(new DOMRect(0, 0, innerWidth, innerHeight));
  }).length;
}

export class Student extends Learner {
  static async open(browser, base, options) {
    const learner = await Learner.open(browser, base, { reducedMotion: "reduce", ...options });
    return Object.setPrototypeOf(learner, Student.prototype);
  }

  /** With `mayScrollPage`, an element also counts if scrolling a phone's page shows it. */
  inView(selector, mayScrollPage = false) {
    return this.page.evaluate(countInView, [selector, mayScrollPage]);
  }

  /** The selectors of `wanted` whose elements are all in view, once the pictures have scrolled to them. */
  async marksInView(wanted) {
    const seen = [];
    for (const [selector, count] of Object.entries(wanted)) {
      for (let frames = 0; frames < 30 && !seen.includes(selector); frames += 1) {
        if ((await this.inView(selector, true)) >= count) seen.push(selector);
        else if (
          frames > 3 &&
          !(await this.page.locator(selector.replace(" mark", "")).count()) &&
          !selector.includes("terminal")
        )
          break;
        else await this.page.evaluate(() => new Promise(requestAnimationFrame));
      }
    }
    return seen;
  }

  /** Walks an open lesson from its first step, and returns what was illegible or not in view. */
  async walk(lesson, onScreen = async () => {}) {
    const problems = [];
    for (const [index, { wanted, results }] of highlightsOf(lesson).entries()) {
      const problem = (text) => problems.push(`${lesson} step ${index + 1}: ${text}`);
      if (index > 0) await this.mainButton().dispatchEvent("click");
      await this.atStep(index + 1);
      if (await this.page.locator("[data-picture=program]").count())
        await this.byTestId("program-code").waitFor({ state: "attached" });
      const before = await this.marksInView(wanted);
      (await illegibleText(this.page)).forEach(problem);
      if (!(await this.inView("#player-title"))) problem("the title is not in view");
      await onScreen(index + 1, "before");
      const choices = this.page.locator(".question input");
      if (await choices.count()) await choices.first().check();
      await this.finishStep(async () => {
        const current = ".command-card [data-current]";
        // The list disappears when the step finishes, which can happen between the two counts.
        if ((await this.inView(current, true)) < (await this.page.locator(current).count()))
          problem("the command is not in view");
        if (!(await this.inView("#tour-button"))) problem("the button is not in view");
      });
      const after = await this.marksInView(wanted);
      for (const selector of Object.keys(wanted)) {
        if (![...before, ...after].includes(selector)) problem(`${selector} is not in view`);
      }
      // If an explanation has replaced the step's picture, the highlights are on the first tab.
      const tabs = this.page.locator(".pictures:has(.sequence) .picture-tabs button:visible");
      if (Object.keys(results).length && (await tabs.count())) await tabs.first().click();
      const shownResults = await this.marksInView(results);
      for (const selector of Object.keys(results)) {
        if (!shownResults.includes(selector)) problem(`the result ${selector} is not in view`);
      }
      if ((await this.page.locator("#step-then").count()) > (await this.inView("#step-then")))
        problem("the explanation is not in view");
      if ((await choices.count()) && (await this.page.locator("label[data-right=true]").count()) !== 1)
        problem("no answer is right");
      (await illegibleText(this.page)).forEach(problem);
      await onScreen(index + 1, "after");
    }
    return problems;
  }

  /** Opens a lesson from the catalog. */
  async start(lesson) {
    const back = this.page.locator("[data-act=catalog]");
    await back.or(this.byTestId("catalog")).first().waitFor();
    if (!(await this.byTestId("catalog").count())) await back.click();
    const row = this.byTestId(`lesson-${lesson}`);
    await row.click();
    await this.page.locator(".player").waitFor();
  }
}
