// Records the keys, leases and members that published builds show for the saved sessions in this directory.
//
//   node tests/scripts/record-outcomes.mjs DIST… >tests/scripts/outcomes.txt
//
// List the builds oldest first, in directories named after their commits. Each session is described by the first build
// that reproduces its state hash, or else by the first that opens it.

import { readFileSync, readdirSync } from "node:fs";
import { basename, join } from "node:path";
import { inflateRawSync } from "node:zlib";

import { serve } from "../../scripts/server.mjs";
import { api, apiReady } from "../browser/api.mjs";
import { launch } from "../browser/browser.mjs";
import { outcomeOf } from "../browser/recordings.mjs";

const files = ["links", "released", "lines", "version-8"].flatMap((directory) =>
  readdirSync(join(import.meta.dirname, directory)).map((name) => `${directory}/${name}`),
);
const browser = await launch();
const outcomes = new Map();

function readScript(file) {
  const text = readFileSync(join(import.meta.dirname, file), "utf8");
  const packed = /#v1,([\w-]+)/.exec(text)?.[1];
  return packed ? inflateRawSync(Buffer.from(packed, "base64url")).toString() : text;
}

for (const dist of process.argv.slice(2)) {
  const [server, page] = [await serve(dist), await browser.newPage({ serviceWorkers: "block" })];
  await page.goto(`${server.url}?lang=en&mode=workbench`);
  await apiReady(page);
  for (const file of files.filter((file) => !outcomes.get(file)?.isExact)) {
    const script = readScript(file);
    // A build rejects the scripts of later versions.
    const hash = await api(page)
      .open(script)
      .then(
        () => api(page).hash(),
        () => null,
      );
    const isExact = script.includes(`\nhash ${hash}`);
    if (hash && (isExact || !outcomes.has(file)))
      outcomes.set(file, { isExact, build: basename(dist), lines: await outcomeOf(page) });
  }
  await page.close();
  server.close();
}
await browser.close();

const sections = files.map((file) => {
  const { isExact, build, lines } = outcomes.get(file);
  return [`# ${file} in ${build}, with ${isExact ? "its own" : "another"} state hash`, ...lines].join("\n");
});
console.log(sections.join("\n\n"));
