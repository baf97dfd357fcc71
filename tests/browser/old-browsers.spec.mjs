// The built app needs nothing that the oldest supported browsers lack.

import { scripts, style, unknown, unknownInScripts, unknownSyntax } from "../cross-browser/oldest.mjs";
import { expect, test } from "./playwright/fixtures.mjs";

test("old browsers: the built CSS and JavaScript use only supported features", { tag: "@published" }, () => {
  const css = style();
  expect([...unknown(css), ...unknownSyntax(css), ...unknownInScripts(scripts())]).toEqual([]);
});

test("old browsers: the check finds features that Chromium 114 lacks", () => {
  const css = "a:user-valid{color:light-dark(red,blue);text-wrap-style:pretty;b{top:1cap}}@starting-style{a{top:0}}";
  const found = [...unknown(css), ...unknownSyntax(css), ...unknownInScripts("Promise.withResolvers()")];
  const features = [":user-valid", "light-dark()", "text-wrap-style", "cap", "@starting-style", ".withResolvers"];
  expect(found).toEqual(expect.arrayContaining(["nested b", ...features.map((it) => `${it} (chrome 114)`)]));
});

test(
  "old browsers: a 4 kB limit on synchronous compilation selects the complete module",
  { tag: ["@full", "@published"] },
  async ({ page }) => {
    await page.addInitScript(() => {
      WebAssembly.Module = new Proxy(WebAssembly.Module, {
        construct(target, [bytes]) {
          if (bytes.byteLength > 4096) throw new RangeError("the buffer is larger than 4KB");
          return new target(bytes);
        },
      });
    });
    await page.goto("?mode=workbench&lang=en");
    const result = await page.evaluate(async () => (await window.etcdscopeReady).exec("etcdctl put a 1"));
    expect(result.stdout).toBe("OK\n");
    await expect(page.locator("html")).toHaveAttribute("data-starter", "");
  },
);
