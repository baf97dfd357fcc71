// Captures the first screen of each lesson, and of each puzzle that has a starter. src/web/ui/src/first.js
// shows it until the app has started.

import { writeFileSync } from "node:fs";
import { join } from "node:path";

import { openApp } from "../deterministic/page.mjs";
import { changes } from "../assembler/first.mjs";
import { PUZZLES } from "../startup/scenarios.mjs";

const PLAYER = "scripts/site/play.browser.mjs";

/** The first window whose media query matches is used. Its drawings are scaled to fit. */
const WINDOWS = [
  {
    query: "(max-width: 559px), (max-width: 719px) and (orientation: portrait)",
    viewport: { width: 390, height: 750 },
  },
  { query: "(max-width: 999px) and (orientation: portrait)", viewport: { width: 768, height: 1024 } },
  { query: "(max-width: 999px)", viewport: { width: 844, height: 390 } },
  { query: "all", viewport: { width: 1366, height: 700 } },
];

/**
 * @param {import("playwright-core").Browser} browser @param {string} appUrl
 * @param {string} dist @param {string} language @param {string[]} lessons
 */
export async function writeFirstScreens(browser, appUrl, dist, language, lessons) {
  /** The HTML of each screen in each window. @type {Record<string, string[]>} */
  const screens = {};
  /** @param {string} name @param {string} html */
  const add = (name, html) => (screens[name] ??= []).push(html.replaceAll(appUrl, "./"));
  for (const { viewport } of WINDOWS) {
    const catalog = await openApp(browser, `${appUrl}?lang=${language}&mode=lessons`, { viewport });
    for (const name of lessons) add(name, await catalog.call(PLAYER, "captureLesson", name));
    await catalog.close();
    for (const name of PUZZLES.filter(Boolean)) {
      const puzzle = await openApp(browser, `${appUrl}?lang=${language}&puzzle=${name}`, { viewport });
      add(`puzzle-${name}`, await puzzle.call(PLAYER, "captureScreen", ".puzzle h1"));
      await puzzle.close();
    }
  }
  for (const [name, variants] of Object.entries(screens)) {
    const [tags] = variants;
    const shapes = WINDOWS.map(({ query }, window) => [query, changes(tags, variants[window])]);
    writeFileSync(join(dist, "lessons", `${name}.${language}.screen.json`), JSON.stringify({ tags, shapes }));
  }
}
