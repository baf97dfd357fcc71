// Opens the built app in Chromium with a virtual clock, for build steps whose output must be reproducible.

import { join } from "node:path";
import { fileURLToPath } from "node:url";

import { chromium } from "playwright-core";

import { loadFonts } from "../../src/web/ui/src/loading/fonts.js";
import { installClock } from "./clock.browser.mjs";

const ROOT = fileURLToPath(new URL("../..", import.meta.url));
/** The build may run at a low priority beside the tests. */
export const TIMEOUT_MS = 600_000;

/** @typedef {import("playwright-core").BrowserContextOptions & {pace?: Parameters<typeof installClock>[0]}} Device */

// The browser opens only the app that was just built. Its sandbox is unavailable to root and in most containers.
export const launchBrowser = () =>
  chromium.launch({
    executablePath: process.env.CHROMIUM,
    args: ["--no-sandbox", "--disable-gpu", "--font-render-hinting=none", "--disable-partial-raster"],
    timeout: TIMEOUT_MS,
  });

/**
 * Opens the app. The result's `call` runs an export of one of the repository's modules in it.
 * @param {import("playwright-core").Browser} browser @param {string} url @param {Device} device
 * @param {{inIframe?: boolean, prepare?: string | (() => void)}} options `prepare` runs before the page's scripts.
 */
export async function openApp(
  browser,
  url,
  { pace = { frameMs: [16], readingMs: 0.01 }, ...device },
  { inIframe, prepare } = {},
) {
  const page = await browser.newPage({ timezoneId: "UTC", ...device, serviceWorkers: "block" });
  page.setDefaultTimeout(TIMEOUT_MS);
  await page.addInitScript(installClock, pace);
  if (prepare) await page.addInitScript(prepare);
  await page.route("**/source/**", (route) =>
    route.fulfill({ path: join(ROOT, route.request().url().split("/source/")[1]), contentType: "text/javascript" }),
  );
  const body = `<meta name="viewport" content="width=device-width"><iframe src="${url}" style="width: 100%; height: 62vh"></iframe>`;
  await page.route("**/post.html", (route) => route.fulfill({ body, contentType: "text/html" }));
  await page.goto(inIframe ? new URL("post.html", url).href : url);
  const frame = page.frames()[inIframe ? 1 : 0];
  // Fonts arrive in real time, so they must be in place before the virtual clock starts.
  await frame.evaluate(loadFonts);
  /** @param {string} module @param {string} name @param {unknown[]} args */
  const call = (module, name, ...args) =>
    frame
      .evaluate(
        async ({ module, name, args }) => {
          const exports = await import(`/source/${module}`);
          return Reflect.get(globalThis, "withClock")(async () => exports[name](...args));
        },
        { module, name, args },
      )
      .catch((cause) => Promise.reject(new Error(`${name}(${args}) failed at ${url}`, { cause })));
  return { page, call, close: () => page.close() };
}
