// Opens random visits in the page and compares the hash at moments that the native program lived
// through, in every engine that is here (tests/cross-browser): `etcdscope time-travel --json` tells them, one
// line a visit, on standard input or from a file.
//
//   etcdscope time-travel --seeds 300 --json > visits.json
//   node tests/browser/visits-in-page.mjs visits.json [MOMENTS-A-VISIT [ENGINE...]]

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { deflateRawSync } from "node:zlib";

import { found, open } from "../cross-browser/engines.mjs";
import { enter } from "../cross-browser/visits.mjs";
import { serveDist } from "./browser.mjs";

/** The link to a script, as the page itself makes it. */
export function linkTo(script) {
  return `#v1,${deflateRawSync(Buffer.from(script)).toString("base64url")}`;
}

/** Opens a visit in the page, where `run` calls a function; returns what differs from what was lived
    natively. */
export async function compare(run, told, count) {
  const step = Math.max(1, Math.floor(told.moments.length / count));
  // There and back: the later half first.
  const some = told.moments.filter((_, at) => at % step === 0);
  const middle = Math.floor(some.length / 2);
  const moments = [...some.slice(middle), ...some.slice(0, middle)];
  return run(async ({ link, hash, moments }) => {
    const door = await window.etcdscopeReady;
    const differs = [];
    const look = async (what, wanted) => {
      const got = await door.hash();
      if (got !== wanted) differs.push(`${what}: ${got} instead of ${wanted}`);
    };
    await door.open(link);
    await look("opened", hash);
    for (const it of moments) {
      if ((await door.position()).branch !== it.branch) await door.switchTo(it.branch);
      await door.seek({ time: it.time, events: it.events, inputs: it.inputs });
      await look(`at event ${it.events} of ${it.branch}`, it.hash);
    }
    const again = await door.link({ branches: true });
    await door.open(again);
    const last = moments.at(-1);
    if (last) await look("shared again", last.hash);
    return differs;
  }, { link: linkTo(told.script), hash: told.hash, moments });
}

/** Compares all visits in one engine; returns how many differ. */
async function inEngine(engine, url, lines, count) {
  const start = Date.now();
  const page = await open(engine);
  await enter(page, `${url}?lang=en`);
  await page.click("button", "Pause");
  let [moments, failed] = [0, 0];
  for (const line of lines) {
    const told = JSON.parse(line);
    const differs = await compare((...it) => page.run(...it), told, count);
    moments += Math.min(count, told.moments.length);
    if (!differs.length) continue;
    failed += 1;
    console.log(`${engine}: seed ${told.seed}: ${differs[0]} (${differs.length} in all)`);
  }
  assert.deepEqual(page.troubles, []);
  await page.close();
  const seconds = Math.round((Date.now() - start) / 1000);
  const counted = `${lines.length} visits, ${moments} moments`;
  console.log(`${engine}: ${counted}, ${failed} differ, ${seconds} s`);
  return failed;
}

async function main(path, count, engines) {
  const lines = readFileSync(path, "utf8").trim().split("\n");
  const server = await serveDist();
  const all = await Promise.all(engines.map((it) => inEngine(it, server.url, lines, count)));
  server.close();
  const failed = all.reduce((sum, it) => sum + it, 0);
  console.log(`${lines.length * engines.length - failed} passed, ${failed} failed`);
  process.exitCode = failed ? 1 : 0;
}

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  const [path = "/dev/stdin", count = 20, ...engines] = process.argv.slice(2);
  await main(path, Number(count), engines.length ? engines : found());
}
