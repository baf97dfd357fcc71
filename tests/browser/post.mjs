// The blog of tests/data/hugo-site, as Hugo builds it or as plain HTML, and hosts that write down what they
// were asked.

import { execFileSync } from "node:child_process";
import { cpSync, mkdtempSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import { tmpdir } from "node:os";
import { extname, join } from "node:path";

import { ROOT } from "./browser.mjs";
import { useTool } from "./tools.mjs";

const TYPES = {
  ".html": "text/html; charset=utf-8",
  ".js": "text/javascript",
  ".xml": "application/xml",
  ".css": "text/css",
  ".wasm": "application/wasm",
  ".webmanifest": "application/manifest+json",
};

/** What a strict site says; HOME is where the page lies. docs/embedding.md promises that it is enough. */
export const STRICT = "default-src 'none'; style-src 'self'; img-src data:; script-src HOME; frame-src HOME";

/** What each of the six blocks prints somewhere. */
export const PRINTED = [
  "hello\nworld",
  '"Version" : 2',
  "attached keys([service/a service/b])",
  "DELETE\nservice/a\n\nDELETE\nservice/b",
  "SUCCESS",
  "OK\n$ etcdctl endpoint status",
];

/** Builds the blog with Hugo; its blocks take the page from the address `etcdscope`. */
export function build(etcdscope = "/etcdscope/") {
  useTool("hugo");
  const made = folder({});
  // Hugo leaves traces in its sources.
  cpSync(join(ROOT, "tests/data/hugo-site"), join(made, "from"), { recursive: true });
  const env = { ...process.env, HUGO_PARAMS_ETCDSCOPE: etcdscope };
  execFileSync("hugo", ["--quiet", "--source", join(made, "from"), "--destination", join(made, "to")], { env });
  return join(made, "to");
}

/** A folder with these files: `{ "a.html": text }`. */
export function folder(files) {
  const made = mkdtempSync(join(tmpdir(), "etcdscope-post-"));
  for (const [name, text] of Object.entries(files)) writeFileSync(join(made, name), text);
  return made;
}

/** Serves folders below their paths, `{ "/": blog, "/etcdscope/": dist }`; `headers` of a path. One
 *  that `leads` sends who asks for `x.html` to `x`, as some hosts do. `npx serve` also `dropsQuery`. */
export async function host(folders, headers = () => ({}), { leads = false, dropsQuery = false } = {}) {
  const asked = [];
  const server = createServer(({ url }, response) => {
    asked.push(url);
    const path = decodeURIComponent(url.replace(/[?#].*/, ""));
    // Browsers ask for it by themselves.
    if (path === "/favicon.ico") return response.writeHead(204).end();
    if (leads && path.endsWith(".html")) {
      return response.writeHead(308, { location: (dropsQuery ? path : url).replace(/(index)?\.html/, "") }).end();
    }
    const bases = Object.keys(folders).filter((it) => path.startsWith(it));
    const base = bases.sort((a, b) => b.length - a.length)[0];
    const named = base && join(folders[base], path.slice(base.length), path.endsWith("/") ? "index.html" : "");
    const isFile = (it) => it && statSync(it, { throwIfNoEntry: false })?.isFile();
    const file = [named, leads && `${named}.html`].find(isFile);
    if (!file) return response.writeHead(404).end();
    const type = TYPES[extname(file)] ?? "application/octet-stream";
    response.writeHead(200, { "content-type": type, "cache-control": "no-cache", ...headers(path) });
    response.end(readFileSync(file));
  });
  await new Promise((done) => server.listen(0, "127.0.0.1", done));
  const { port } = server.address();
  return { url: `http://127.0.0.1:${port}/`, other: `http://localhost:${port}/`, asked, close: () => server.close() };
}

/** Runs a block, and returns its output. */
export async function runBlock(page, index) {
  const block = page.locator("etcd-scope").nth(index);
  await block.getByRole("button", { name: "Run" }).click();
  await block.locator(".etcdscope-controls [aria-busy=false]").waitFor();
  return block.locator("> pre").textContent();
}

/** Makes the blocks' app believe that this much real time passes, by giving it animation frames that are 100 ms apart. */
export const readFor = (page, seconds) => page.frameLocator("iframe[title=etcdscope]").locator("html").evaluate(async (_, seconds) => {
  const [realFrame, callbacks] = [requestAnimationFrame, []];
  window.requestAnimationFrame = (callback) => void callbacks.push(callback) ?? 0;
  const start = await new Promise(realFrame);
  for (let ms = 0; ms <= 1000 * seconds; ms += 100) {
    for (const callback of callbacks.splice(0)) callback(start + ms);
    await undefined;
  }
  window.requestAnimationFrame = realFrame;
  for (const callback of callbacks) realFrame(callback);
}, seconds);
