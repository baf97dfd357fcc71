// The zip file of the published build.

import { execFileSync } from "node:child_process";
import { mkdtempSync, readFileSync, readdirSync, rmSync, statSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { distPath } from "./build.mjs";
import { expect, test } from "./playwright/fixtures.mjs";

const listFiles = (root) => readdirSync(root, { recursive: true }).filter((it) => statSync(join(root, it)).isFile());

test("zip: holds the same site as the build, with the tags of --base-url", { tag: ["@full", "@published"] }, () => {
  const directory = mkdtempSync(join(tmpdir(), "etcdscope-zip-"));
  try {
    execFileSync("python3", ["-m", "zipfile", "-e", distPath("../etcdscope.zip"), directory]);
    const [site, dist] = [join(directory, "etcdscope"), distPath()];
    const files = listFiles(dist);
    expect(listFiles(site).sort()).toEqual([...files, "README.txt"].sort());
    expect(files.filter((it) => !readFileSync(join(site, it)).equals(readFileSync(join(dist, it))))).toEqual([]);
    expect(files.includes("sitemap.xml")).toBe(Boolean(process.env.BASE_URL));
  } finally {
    rmSync(directory, { recursive: true });
  }
});
