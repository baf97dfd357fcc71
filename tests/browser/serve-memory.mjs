// Prints the memory of `etcdscope-serve` and of its browser tab under steady writes with compaction.
// Needs Linux, dist/ and a debug build of the server.
//
//   node tests/browser/serve-memory.mjs [MINUTES] [PUTS-PER-SECOND] [VALUE-BYTES]

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";

import { launch } from "./browser.mjs";
import { Visitor } from "./visitor.mjs";
import { post, served } from "./visits/outside.mjs";

const [minutes = 10, rate = 100, valueBytes = 2048] = process.argv.slice(2).map(Number);
const rssMiB = (pid) => Math.round(readFileSync(`/proc/${pid}/status`, "utf8").match(/VmRSS:\s*(\d+)/)[1] / 1024);

const browser = await launch();
const { child, members, page } = await served();
await Visitor.open(browser, new URL("/", page).href, { mode: "workbench", link: `${page}&lang=en` });
const devtools = await browser.newBrowserCDPSession();
const value = Buffer.alloc(valueBytes, "v").toString("base64");
const start = Date.now();
let puts = 0;
console.log("seconds\tputs\tserver RSS (MiB)\ttab RSS (MiB)");
for (let seconds = 30; seconds <= minutes * 60; seconds += 30) {
  while (Date.now() - start < seconds * 1000) {
    const pace = sleep(1000);
    const put = (_, index) => post(members[0], "kv/put", { key: btoa(`key${index}`), value });
    const responses = await Promise.all(Array.from({ length: rate }, put));
    const revision = Math.max(...responses.map((response) => response.header.revision));
    assert.ok((await post(members[0], "kv/compaction", { revision })).header);
    puts += rate;
    await pace;
  }
  const { processInfo } = await devtools.send("SystemInfo.getProcessInfo");
  const tabs = processInfo.filter(({ type }) => type === "renderer").map(({ id }) => rssMiB(id));
  console.log([seconds, puts, rssMiB(child.pid), Math.max(...tabs)].join("\t"));
}
child.kill();
await browser.close();
