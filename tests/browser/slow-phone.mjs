// Emulates a slow phone for the benchmarks: a limited network, and a quarter of the CPU speed.

import { existsSync, readFileSync } from "node:fs";
import { createServer } from "node:http";
import { extname, join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { gzipSync } from "node:zlib";

import { launch } from "./browser.mjs";

const TYPES = { ".html": "text/html", ".js": "text/javascript", ".css": "text/css", ".wasm": "application/wasm" };
const [BYTES_PER_MS, LATENCY_MS, CHUNK_BYTES, CPU_SLOWDOWN] = [200, 150, 4000, 4];
const POST = `<!doctype html><script async src="etcd-scope.js"></script>${[
  "put hello world",
  "get hello --print-value-only",
]
  .map((command) => `<etcd-scope view="store"><pre><code>etcdctl ${command}</code></pre></etcd-scope>`)
  .join("")}`;

/** Serves a directory gzipped. The server limits the speed, so that iframes and workers share one line. */
export async function serveSlowly(directory) {
  const files = new Map([["post.html", gzipSync(POST)]]);
  const site = { directory, isSlow: false };
  let busyUntil = 0;
  const server = createServer(async (request, response) => {
    const name = new URL(request.url, "http://localhost").pathname.slice(1) || "index.html";
    if (!files.has(name) && existsSync(join(directory, name)))
      files.set(name, gzipSync(readFileSync(join(directory, name))));
    const body = files.get(name);
    if (!body) return response.writeHead(404).end();
    if (site.isSlow) await sleep(LATENCY_MS);
    response.writeHead(200, {
      "content-type": TYPES[extname(name)] ?? "text/plain",
      "content-encoding": "gzip",
      "cache-control": "max-age=600",
    });
    for (let at = 0; at < body.length && !response.destroyed; at += CHUNK_BYTES) {
      const chunk = body.subarray(at, at + CHUNK_BYTES);
      if (site.isSlow)
        await sleep((busyUntil = Math.max(busyUntil, Date.now() - 10) + chunk.length / BYTES_PER_MS) - Date.now());
      response.write(chunk);
    }
    response.end();
  });
  await new Promise((resolve) => server.listen(0, "127.0.0.1", resolve).unref());
  return Object.assign(site, { url: `http://127.0.0.1:${server.address().port}/` });
}

/** Runs `task` with a page of a new browser. */
export async function withPage(task) {
  const browser = await launch();
  const context = await browser.newContext({ viewport: { width: 1366, height: 650 }, locale: "en-US" });
  context.setDefaultTimeout(120_000);
  return task(await context.newPage()).finally(() => browser.close());
}

export async function slowDown(page, site) {
  await (await page.context().newCDPSession(page)).send("Emulation.setCPUThrottlingRate", { rate: CPU_SLOWDOWN });
  site.isSlow = true;
}
