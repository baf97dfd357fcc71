// scripts/shots shows which screens differ from another build.

import { spawnSync } from "node:child_process";
import { appendFileSync, cpSync, readdirSync, rmSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";

import { ROOT } from "./browser.mjs";
import { distPath } from "./build.mjs";
import { expect, test } from "./playwright/fixtures.mjs";

const shots = (...args) => spawnSync(join(ROOT, "scripts/shots"), args, { encoding: "utf8" });

test("shots: only the screen whose style changed is reported", async ({ page }, info) => {
  const [other, output] = [info.outputPath("other"), info.outputPath("shots")];
  cpSync(distPath(), other, { recursive: true, filter: (path) => !/(\.png|etcdscope\.html)$/.test(path) });
  for (const file of readdirSync(other).filter((name) => /^style.*\.css$/.test(name)))
    appendFileSync(join(other, file), "#menu { border: 4px solid red !important }");
  const { status, stdout, stderr } = shots(
    output,
    "--against",
    other,
    "--only",
    "^(menu|playground-typo).laptop.en.dark",
  );
  rmSync(other, { recursive: true });
  expect(status, stderr).toBe(0);
  expect(stdout).toMatch(/^menu\.laptop\.en\.dark: \d+ pixels differ\n1 of 2 screenshots differ/);
  await page.goto(pathToFileURL(join(output, "index.html")).href);
  await expect(page.locator(".changed figure")).toHaveText(["Other build", "This build", "Difference"]);
});

test("shots: a filter that matches nothing is an error", () => {
  const { status, stderr } = shots(test.info().outputPath("shots"), "--only", "no-such-screen");
  expect([status, stderr]).toEqual([2, expect.stringContaining("matches no name")]);
});
