// Serves the build under test over a connection that tests can stall, cut off or break.
//
// The test build has no partial modules. For it, the host serves the complete module in their place,
// and `trapNow` makes it trap as if code were missing.

import { existsSync, readFileSync } from "node:fs";
import { createServer } from "node:http";
import { extname } from "node:path";

import { exposeInternals } from "../../scripts/startup/glue.mjs";
import { distPath } from "./build.mjs";

const TYPES = { ".html": "text/html", ".js": "text/javascript", ".css": "text/css", ".wasm": "application/wasm" };
const LATENCY_MS = 150;
const read = (name) => readFileSync(distPath(name));
const leb128 = (number) => (number < 128 ? [number] : [(number & 127) | 128, ...leb128(number >> 7)]);

function readWithPartialModules(file) {
  const page = read("index.html").toString();
  const [name] = /etcdscope-[0-9a-f]+/.exec(page);
  if (!page.includes("data-modules")) {
    const manifest = JSON.stringify({
      name,
      decoder: "identity.js",
      mutableStart: 0,
      sizes: {},
      lessons: ["partition"],
      puzzles: [],
    });
    if (file === "index.html")
      return page
        .replace("<html", `<html data-modules='${manifest}'`)
        .replace('rel="preload" id="engine"', 'id="engine"');
    if (file === "identity.js") return "export default function (body) { return body; }";
    if (file === `${name}.js`) return exposeInternals(read(file).toString());
    if (file.endsWith(".xz")) {
      const module = read(`${name}_bg.wasm`);
      return file.includes("patch") ? [0, module.length, 1, 0, 0, module.length].flatMap(leb128) : module;
    }
  }
  return existsSync(distPath(file)) ? read(file) : undefined;
}

/**
 * `faults.first` applies to the module that the app starts on, and `faults.rest` to the other wasm files.
 * A fault is "stall", "cut", an HTTP status, or a list of those for the next requests.
 */
export async function serveFaulty(faults = {}, pages = {}) {
  const [stalled, requests] = [[], []];
  const server = createServer((request, response) => {
    const requested = new URL(request.url, "http://localhost").pathname.slice(1) || "index.html";
    const isOld = host.isRedeployed && /^etcdscope-[0-9a-f]{8}/.test(requested);
    const file = requested.replace("etcdscope-new-", "etcdscope-");
    let contents = pages[file] ?? readWithPartialModules(file);
    const part = /^etcdscope-.*\.wasm/.test(file) && (file.endsWith("_bg.wasm.xz") ? "first" : "rest");
    const fault = isOld || !contents ? 404 : Array.isArray(faults[part]) ? faults[part].shift() : faults[part];
    if (part) requests.push(file.replace(/^etcdscope-[0-9a-f]+/, ""));
    if (typeof fault === "number") return response.writeHead(fault).end();
    const bytes = Buffer.from(
      host.isRedeployed && file === "index.html"
        ? contents.toString().replace(/etcdscope-(?=[0-9a-f]{8})/g, "etcdscope-new-")
        : contents,
    );
    response.writeHead(200, {
      "content-type": TYPES[extname(file)] ?? "text/plain",
      "content-length": bytes.length,
      "cache-control": "no-cache",
    });
    // On a very fast connection, the app would skip its starter.
    if (!fault) return setTimeout(() => response.end(bytes), part === "first" ? LATENCY_MS : 0);
    const half = bytes.length >> 1;
    response.write(bytes.subarray(0, half), () => fault === "cut" && response.destroy());
    stalled.push({ part, response, remainder: bytes.subarray(half) });
  });
  await new Promise((resolve) => server.listen(0, "127.0.0.1", resolve));
  const host = {
    url: `http://127.0.0.1:${server.address().port}/`,
    requests,
    isRedeployed: false,
    repair(part) {
      delete faults[part];
      for (const each of stalled) if (each.part === part && !each.response.destroyed) each.response.end(each.remainder);
    },
    /** Renames the app's files, and removes the old ones. */
    redeploy() {
      host.isRedeployed = true;
      delete faults.rest;
      for (const { response } of stalled) response.destroy();
    },
    close() {
      server.closeAllConnections();
      server.close();
    },
  };
  return host;
}

/**
 * Runs in the page, before its scripts. A partial module traps before the import call that brings
 * `window.importsUntilTrap` to zero.
 */
export function installTraps(importsUntilTrap = Infinity) {
  window.importsUntilTrap = importsUntilTrap;
  const { instantiate } = WebAssembly;
  WebAssembly.instantiate = (module, imports = {}) => {
    const { dataset } = document.documentElement;
    if (!Object.keys(imports).some((name) => name.includes("etcdscope"))) return instantiate(module, imports);
    const trapping =
      (run) =>
      (...args) => {
        if (--window.importsUntilTrap === 0 && "partial" in dataset) throw new WebAssembly.RuntimeError("injected");
        return run(...args);
      };
    const mapValues = (object, change) =>
      Object.fromEntries(Object.entries(object).map(([name, value]) => [name, change(value)]));
    return instantiate(
      module,
      mapValues(imports, (functions) => mapValues(functions, trapping)),
    );
  };
}

/** Pauses the app, as missing code would. */
export const trapNow = (page) =>
  page.evaluate(() => {
    window.importsUntilTrap = 1;
    dispatchEvent(new Event("pageshow"));
  });
