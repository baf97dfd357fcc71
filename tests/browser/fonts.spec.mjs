// The app's fonts load under its Content-Security-Policy, and nothing waits for them.

import { pathToFileURL } from "node:url";

import { distPath } from "./build.mjs";
import { allowError } from "./page-errors.mjs";
import { expect, test } from "./playwright/fixtures.mjs";

/** Returns the downloaded fonts that the browser drew an element's text with. */
async function webFontsOf(page, selector) {
  const devtools = await page.context().newCDPSession(page);
  const { root } = await devtools.send("DOM.getDocument");
  await devtools.send("CSS.enable");
  const node = await devtools.send("DOM.querySelector", { nodeId: root.nodeId, selector });
  const { fonts } = await devtools.send("CSS.getPlatformFontsForNode", node);
  return fonts
    .filter((font) => font.isCustomFont)
    .map((font) => font.familyName)
    .join();
}

for (const [name, url, code] of [
  ["the app", () => "?gallery", ".text-code"],
  ["the single file", () => `${pathToFileURL(distPath("etcdscope.html"))}?gallery`, ".text-code"],
  ["the manual", () => "manual/getting-started.en.html", "pre code"],
]) {
  test(`fonts: ${name} is drawn in Inter and JetBrains Mono`, async ({ page }) => {
    await page.goto(url());
    await expect(page.locator(code).first()).toBeVisible();
    await expect.poll(() => webFontsOf(page, "h1")).toContain("Inter");
    await expect.poll(() => webFontsOf(page, code)).toContain("JetBrains Mono");
  });
}

test(
  "fonts: they are requested after the code, and a put is answered without them",
  { tag: "@published" },
  async ({ page }) => {
    const [fonts, modules] = [[], []];
    await page.route("**/*.woff2", (route) => void fonts.push(route));
    await page.route("**/*_bg.wasm*", (route) => void modules.push(route), { times: 1 });
    await page.goto("?mode=playground&lang=en", { waitUntil: "domcontentloaded" });
    await page.locator("#command").fill("etcdctl put hello world");
    await page.keyboard.press("Enter");
    await expect.poll(() => modules.length).toBe(1);
    expect(fonts).toHaveLength(0);
    await modules[0].continue();
    await expect(page.getByRole("log")).toContainText("OK");
    await expect.poll(() => fonts.length).toBe(2);
    allowError(/\.woff2/);
    await Promise.all(fonts.map((route) => route.abort()));
    await expect(page.locator("html")).toHaveAttribute("data-rest", "here");
  },
);
