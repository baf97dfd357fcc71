// Captures the first screen of each lesson, which src/web/ui/src/first.js shows until the app has started.

import { writeFileSync } from "node:fs";
import { join } from "node:path";

import { openApp } from "../deterministic/page.mjs";
import { changes } from "../assembler/first.mjs";

/** The first window whose media query matches is used. Its drawings are scaled to fit. */
const WINDOWS = [
  { query: "(max-width: 620px)", viewport: { width: 390, height: 750 } },
  { query: "(max-width: 999px)", viewport: { width: 740, height: 700 } },
  { query: "all", viewport: { width: 1366, height: 700 } },
];

/**
 * @param {import("playwright-core").Browser} browser @param {string} appUrl
 * @param {string} dist @param {string} language @param {string[]} lessons
 */
export async function writeFirstScreens(browser, appUrl, dist, language, lessons) {
  /** @type {string[][]} */
  const screens = lessons.map(() => []);
  for (const { viewport } of WINDOWS) {
    const app = await openApp(browser, `${appUrl}?lang=${language}&mode=lessons`, { viewport });
    for (const [index, name] of lessons.entries()) {
      screens[index].push(
        (await app.call("scripts/site/play.browser.mjs", "captureFirstScreen", name)).replaceAll(appUrl, "./"),
      );
    }
    await app.close();
  }
  for (const [index, name] of lessons.entries()) {
    const [tags] = screens[index];
    const shapes = WINDOWS.map(({ query }, window) => [query, changes(tags, screens[index][window])]);
    writeFileSync(join(dist, "lessons", `${name}.${language}.screen.json`), JSON.stringify({ tags, shapes }));
  }
}
