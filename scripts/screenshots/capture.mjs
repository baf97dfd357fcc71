// Takes screenshots on the virtual clock, so that an unchanged screen gives the same pixels in every run.

import { openApp } from "../deterministic/page.mjs";

/** Long enough for a lesson to load, and for a notice to appear. */
const SETTLE = "wait 1500";
const PLAYER = "scripts/startup/play.browser.mjs";

/**
 * Returns a PNG for each theme.
 * @param {import("playwright-core").Browser} browser @param {string} baseUrl
 * @param {import("./screens.mjs").Screen} screen @param {import("playwright-core").BrowserContextOptions} device
 * @param {string} language @param {string[]} themes
 */
export async function capture(browser, baseUrl, { url, steps = [] }, device, language, themes) {
  const address = new URL(url.replace("LANGUAGE", language), baseUrl);
  address.searchParams.set("lang", language);
  const { page, call, close } = await openApp(browser, address.href, device);
  try {
    if (url.startsWith("?")) await call(PLAYER, "play", [SETTLE, ...steps, SETTLE]);
    const images = [];
    for (const theme of themes) {
      await page.locator("html").evaluate((root, theme) => void (root.dataset.theme = theme), theme);
      images.push(await page.screenshot({ caret: "hide" }));
    }
    return images;
  } finally {
    await close();
  }
}
