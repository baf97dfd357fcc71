// Runs in the app's page. Plays a lesson or the tour by pressing its main button, as a reader would,
// and captures the pictures and the terminal output of each step.

import { capturePicture, rendered } from "../../src/web/ui/src/picture/capture.js";
import { listMoments, planStops, recordFigure } from "../../src/web/ui/src/picture/record-figure.js";
import { Transcript } from "./transcript.browser.mjs";

/**
 * @typedef {object} Figure
 * @property {import("../../src/web/ui/src/picture/capture.js").Picture[]} pictures The main picture comes first.
 * @property {import("./transcript.browser.mjs").Block[]} blocks
 * @property {import("../../src/web/ui/src/picture/figure-player.js").AnimatedFigure} [animation] The main picture during the step.
 * @property {{name: string, source: string}} [program] The Go program that the step shows.
 */
/**
 * @typedef {object} Stage
 * @property {string} caption The caption's paragraphs, as HTML.
 * @property {Figure} [figure] The result of pressing the button. The last stage has none.
 */

/** A lesson that makes no progress for this long fails the build. */
const TIMEOUT_MS = 300_000;
const MAX_PRESSES_PER_STEP = 40;

/** Waits for an element. @param {string} selector @returns {Promise<HTMLElement>} */
async function find(selector) {
  for (const start = performance.now(); performance.now() - start < TIMEOUT_MS;) {
    const element = document.querySelector(selector);
    if (element instanceof HTMLElement) return element;
    await new Promise(requestAnimationFrame);
  }
  throw new Error(`${selector} did not appear`);
}

/** Skips ahead until the main button waits for the reader, and returns the button. */
async function skipPlayback() {
  for (const start = performance.now(); performance.now() - start < TIMEOUT_MS;) {
    await rendered();
    const button = await find("#tour-button");
    if (button.dataset.playing !== "true") return button;
    button.click();
  }
  throw new Error("the playback does not end");
}

/** Runs the current step's commands, and returns what they printed. */
async function finishStep() {
  const transcript = new Transcript();
  for (let presses = 0; presses < MAX_PRESSES_PER_STEP; presses += 1) {
    const button = await skipPlayback();
    if (button.dataset.finished === "true") return transcript;
    if (button.dataset.playing !== "true") button.click();
  }
  throw new Error("the step does not finish");
}

/** @param {string} id @returns {Promise<Figure>} */
async function playStep(id) {
  if (document.querySelector("[data-picture=program]")) await find("[data-testid=program-code]");
  const transcript = await finishStep();
  const cards = [...document.querySelectorAll(".picture")].filter((card) => card instanceof HTMLElement);
  await rendered();
  const highlighted = [...document.querySelectorAll(".terminal .row[data-spot]")].map((row) => row.cloneNode(true));
  transcript.update();
  transcript.markHighlights(/** @type {HTMLElement[]} */ (highlighted));
  const pictures = [];
  for (const [index, card] of cards.entries())
    pictures.push(await capturePicture(card, card.dataset.picture ?? "", `${id}-${index}`));
  const listing = document.querySelector("[data-picture=program] .code-listing")?.cloneNode(true);
  if (listing instanceof Element) for (const note of listing.querySelectorAll("i")) note.remove();
  const name = document.querySelector("[data-picture=program] > h2")?.textContent ?? "";
  const program = listing ? { name, source: (listing.textContent ?? "").slice(0, -1) } : undefined;
  return { pictures, blocks: transcript.blocks, program };
}

/** Opens a lesson from the catalog, and records one step's main picture. @param {string} name @param {number} keyStep */
export async function animateStep(name, keyStep) {
  await rendered();
  (await find(`[data-testid="lesson-${name}"]`)).click();
  const api = await Reflect.get(globalThis, "etcdscopeReady");
  let [firstMoment, start] = [0, undefined];
  for (let step = 1; step <= keyStep; step += 1) {
    if (step > 1) (await find("#tour-button")).click();
    await find(`.player [data-testid="step-${step}"][aria-current]`);
    if (document.querySelector("[data-picture=program]")) await find("[data-testid=program-code]");
    [firstMoment, start] = [(await listMoments()).length - 1, await api.position()];
    await finishStep();
  }
  const [moments, element] = [await listMoments(), await find(".picture:not([data-picture=program])")];
  const stops = planStops(moments, firstMoment, moments.length - 1);
  // Any earlier position belongs to the previous step, which may have other pictures.
  stops[0].position = start;
  const animation = await recordFigure([{ element, kind: element.dataset.picture ?? "" }], stops);
  await rendered();
  (await find("[data-act=catalog]")).click();
  return animation;
}

/**
 * Opens a lesson from the catalog, and returns a figure for each step.
 * @param {string} name @param {number} stepCount
 */
export async function playLesson(name, stepCount) {
  await rendered();
  (await find(`[data-testid="lesson-${name}"]`)).click();
  const figures = [];
  for (let step = 1; step <= stepCount; step += 1) {
    if (step > 1) (await find("#tour-button")).click();
    await find(`.player [data-testid="step-${step}"][aria-current]`);
    figures.push(await playStep(`${name}-${step}`));
  }
  (await find("[data-act=catalog]")).click();
  return figures;
}

/** Waits for an element, and returns the HTML of the whole screen. @param {string} selector */
export async function captureScreen(selector) {
  await find(selector);
  await rendered();
  await rendered();
  const screen = /** @type {Element} */ ((await find(".learn")).cloneNode(true));
  for (const region of screen.querySelectorAll(":scope > [aria-live]")) region.replaceChildren();
  return screen.outerHTML.replace(/(<[^<>]* )style="/g, '$1data-style="');
}

/** Opens a lesson from the catalog, and returns the HTML of the whole screen. @param {string} name */
export async function captureLesson(name) {
  await rendered();
  (await find(`[data-testid="lesson-${name}"]`)).click();
  await find(".player");
  const html = await captureScreen(
    document.querySelector("[data-picture=program]") ? "[data-testid=program-code]" : ".player",
  );
  (await find("[data-act=catalog]")).click();
  return html;
}

/** Plays the tour from its first screen. @param {number} stageCount @returns {Promise<Stage[]>} */
export async function playTour(stageCount) {
  /** @type {Stage[]} */
  const stages = [];
  for (let index = 0; index < stageCount; index += 1) {
    /** @type {Stage} */
    const stage = { caption: (await find(".tour-text")).innerHTML };
    stages.push(stage);
    if (index === stageCount - 1) break;
    const transcript = new Transcript();
    (await find("#tour-button")).click();
    await skipPlayback();
    await find(`.tour[data-stage="${index + 1}"]`);
    await rendered();
    transcript.update();
    const kind = (await find(".learn")).dataset.picture ?? "store";
    const picture = await capturePicture(
      await find(kind === "store" ? ".store" : ".learn-cluster"),
      kind,
      `tour-${index}`,
    );
    stage.figure = { pictures: [picture], blocks: transcript.blocks };
  }
  return stages;
}
