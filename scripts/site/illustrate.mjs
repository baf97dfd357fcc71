// Illustrates the static site. It plays each lesson in the built app, puts each step's pictures and
// terminal output into the pages, and renders a preview image next to each page.
//
// If the option `lessons` is a list of names (`tour` is one), only those lessons are played, and only the
// pages that use them get pictures. CHROMIUM is the path of the browser.

import { appendFileSync, cpSync, readFileSync, readdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";

import { parseHTML } from "linkedom";

import { withApp } from "../assembler/app.mjs";
import { readWithInlineFonts } from "../assembler/fonts.mjs";
import { TIMEOUT_MS, launchBrowser, openApp } from "../deterministic/page.mjs";
import { serve } from "../server.mjs";
import { cardRenderer } from "./cards.mjs";
import { chooseCover, escapeHtml, fillCovers, fillLesson, fillTour, renderPicture, serialize } from "./figures.mjs";
import { writeFirstScreens } from "./first-screens.mjs";

/** @typedef {import("playwright-core").Browser} Browser */
/** @typedef {import("./play.browser.mjs").Figure} Figure */
/** @typedef {{path: string, name: string, document: Document}} Page */
/** @typedef {{lessons: Map<string, Figure[]>, tour?: import("./play.browser.mjs").Stage[]}} Captures */

const LANGUAGES = ["en", "zh"];
const SECTIONS = ["lessons", "errors", "paper"];
const PLAYER = "scripts/site/play.browser.mjs";
/** The step that each core lesson's article animates. */
const KEY_STEPS = {
  keys: 3,
  revisions: 1,
  leases: 3,
  watches: 2,
  transactions: 2,
  locks: 2,
  elections: 2,
  partitions: 1,
  go: 2,
  redis: 2,
};
const DEVICE = /** @type {const} */ ({ viewport: { width: 1366, height: 900 }, reducedMotion: "reduce" });

/** @param {string} dist @param {string} language @returns {Page[]} */
function readPages(dist, language) {
  return SECTIONS.flatMap((section) => {
    const files = readdirSync(join(dist, section))
      .filter((file) => file.endsWith(`${language}.html`))
      .sort();
    return files.map((file) => {
      const path = join(dist, section, file);
      return { path, name: file.split(".")[0], document: parseHTML(readFileSync(path, "utf8")).document };
    });
  });
}

/** @param {Browser} browser */
async function newPage(browser) {
  const page = await browser.newPage(DEVICE);
  page.setDefaultTimeout(TIMEOUT_MS);
  return page;
}

/** @param {Browser} browser @param {string} appUrl @param {Page[]} pages @returns {Promise<Captures>} */
async function capture(browser, appUrl, pages) {
  /** @type {Captures} */
  const captures = { lessons: new Map() };
  const catalog = await openApp(browser, `${appUrl}&mode=lessons`, DEVICE);
  for (const { name, document } of pages) {
    const [steps, stages] = ["[data-step]", "[data-stage]"].map(
      (selector) => document.querySelectorAll(selector).length,
    );
    if (steps) captures.lessons.set(name, await catalog.call(PLAYER, "playLesson", name, steps));
    if (stages) {
      const tour = await openApp(browser, `${appUrl}&mode=learn`, DEVICE);
      captures.tour = await tour.call(PLAYER, "playTour", stages);
      await tour.close();
    }
  }
  await catalog.close();
  // Recording rewinds a lesson, so it gets sessions of its own.
  const recorder = await openApp(browser, `${appUrl}&mode=lessons`, DEVICE);
  for (const [name, step] of Object.entries(KEY_STEPS)) {
    const figure = captures.lessons.get(`core-${name}`)?.[step - 1];
    if (figure) figure.animation = await recorder.call(PLAYER, "animateStep", `core-${name}`, step);
  }
  await recorder.close();
  return captures;
}

/** @param {Captures["tour"]} tour */
const tourFigures = (tour = []) => tour.flatMap(({ figure }) => figure ?? []);

/** Fills a page's placeholders, and returns the HTML of the picture for its preview image. @param {Page} page @param {Captures} captures */
function fillPage({ name, document }, { lessons, tour }) {
  if (document.querySelector("[data-stage]")) {
    if (tour) fillTour(document, tour);
    return tourFigures(tour).at(0)?.pictures.map(renderPicture).join("");
  }
  const figures = document.querySelector("[data-step]") && lessons.get(name);
  if (!figures) return fillCovers(document, lessons);
  fillLesson(document, figures);
  return chooseCover(figures, document)?.html;
}

/** Returns the CSS rules that give the pictures their colors in both themes. @param {Captures[]} captures */
function pictureStyles(captures) {
  const figures = captures.flatMap(({ lessons, tour }) => [...[...lessons.values()].flat(), ...tourFigures(tour)]);
  const styles = new Map(
    figures.flatMap(({ pictures }) => pictures.flatMap((picture) => Object.entries(picture.styles))),
  );
  return [...styles]
    .map(([name, declaration]) => `.${name}{${declaration}}\n`)
    .sort()
    .join("");
}

/** @param {Browser} browser @param {string} dist @param {string} language @param {Page[]} pages @param {Captures} captures */
async function writePages(browser, dist, language, pages, captures) {
  const renderCard = await cardRenderer(await newPage(browser), language, readWithInlineFonts(dist, "site.css"));
  for (const page of pages) {
    const picture = fillPage(page, captures);
    if (!picture) continue;
    writeFileSync(page.path, serialize(page.document));
    const [brand, heading, label] = [".brand", "h1", ".label"].map((selector) => page.document.querySelector(selector));
    // An error's picture comes from a related lesson, and would mislead without the page's text around it.
    const cause =
      heading?.matches(".message") && page.document.querySelector("meta[name=description]")?.getAttribute("content");
    const panel = cause ? `<p class="cause">${escapeHtml(cause)}</p>` : picture;
    const card = {
      brand: brand?.innerHTML ?? "",
      heading: heading?.outerHTML ?? "",
      label: label?.innerHTML ?? "",
      panel,
    };
    await renderCard(card, page.path.replace(/\.html$/, ".png"));
  }
}

/** Changes the pages in place. @param {string} dist @param {"all" | string[]} lessons */
async function illustrate(dist, lessons) {
  const server = await serve(dist);
  const browser = await launchBrowser();
  try {
    const pages = LANGUAGES.map((language) => readPages(dist, language));
    const played = pages.map((all) => all.filter(({ name }) => lessons === "all" || lessons.includes(name)));
    const captures = await Promise.all(
      LANGUAGES.map((language, index) => capture(browser, `${server.url}?lang=${language}`, played[index])),
    );
    await Promise.all(
      LANGUAGES.map((language) =>
        writeFirstScreens(browser, server.url, dist, language, [...captures[0].lessons.keys()]),
      ),
    );
    appendFileSync(join(dist, "site.css"), pictureStyles(captures));
    await Promise.all(
      LANGUAGES.map((language, index) => writePages(browser, dist, language, pages[index], captures[index])),
    );
  } finally {
    await browser.close();
    server.close();
  }
}

/** Writes the files that replace those of the site. @param {import("../assembler/cache.mjs").Job} job */
export default function writeIllustratedSite({ output, inputs, options }) {
  return withApp(inputs, async (dist) => {
    await illustrate(dist, options.lessons);
    for (const path of [...SECTIONS, "site.css"]) cpSync(join(dist, path), join(output, path), { recursive: true });
  });
}
