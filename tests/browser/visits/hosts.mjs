// Any static host will do: one that leads from `x.html` to `x`, and one that doesn't know what wasm
// is; each with the network and, once the page is kept, without.

import assert from "node:assert/strict";
import { appendFileSync, cpSync, rmSync } from "node:fs";
import { join } from "node:path";

import { api, apiReady } from "../api.mjs";
import { watchedPage } from "../browser.mjs";
import { distPath } from "../build.mjs";
import { serveFaulty } from "../faulty-host.mjs";
import { allowError, expectError } from "../page-errors.mjs";
import { folder, host } from "../post.mjs";

const put = (page) => api(page).exec("etcdctl put hello world");

/** Walks some pages twice: from the host, and once it is gone. */
async function walk(browser, server, visit) {
  const { page, context, troubles } = await watchedPage(browser, server.url, { mode: "workbench", serviceWorkers: "allow" });
  await page.goto(server.url);
  await apiReady(page);
  await page.evaluate(() => navigator.serviceWorker.ready);
  await visit(page);
  assert.deepEqual(troubles, []);
  server.close();
  await context.setOffline(true);
  await visit(page);
  await context.close();
}

async function leads(browser) {
  const server = await host({ "/": distPath() }, undefined, { leads: true });
  await walk(browser, server, async (page) => {
    const title = /Compatibility with etcd/;
    for (const [path, heading] of [["faithful.html", title], ["lessons/en.html", /./], ["faithful", title]]) {
      const answer = await page.goto(server.url + path);
      assert.ok(answer.ok(), path);
      assert.match(await page.locator("h1").first().innerText(), heading, path);
    }
    await page.goto(`${server.url}index.html?lang=en`);
    await apiReady(page);
  });
}

const octets = (path) =>
  path.endsWith(".wasm") ? { "content-type": "application/octet-stream", "x-content-type-options": "nosniff" } : {};

/** Every program comes: both parts of the page's own, the one that runs Go, the one beside the page. */
async function wasm(browser) {
  const server = await host({ "/": distPath() }, octets);
  await walk(browser, server, async (page) => {
    await page.goto(`${server.url}?lesson=core-elections&lang=en`);
    await apiReady(page);
    await page.getByTestId("step-1").waitFor();
    assert.equal((await put(page)).stdout, "OK\n");
    await api(page).exec("cat > a.go <<'EOF'\npackage main\nfunc main() { println(1+1) }\nEOF");
    assert.equal((await api(page).exec("go run a.go")).stderr, "2\n");
    const stood = await page.evaluate(() => new Promise((done, failed) => {
      const worker = new Worker(window.etcdscopeWorker, { type: "module" });
      worker.onmessage = ({ data }) => done(data instanceof Uint8Array && "ready");
      worker.onerror = () => failed(new Error("no worker"));
    }));
    assert.equal(stood, "ready");
  });
}

/** A post with one block, whose page comes from such a host. */
async function post(browser, before = () => {}) {
  const home = await host({ "/": distPath() }, octets);
  const text = `<!doctype html><script src="${home.other}etcd-scope.js"></script>
    <etcd-scope><pre><code>etcdctl put a 1</code></pre></etcd-scope>`;
  const blog = await host({ "/": folder({ "index.html": text }) });
  const watched = await watchedPage(browser, "http://", { mode: "workbench", locale: "en-US" });
  await watched.page.addInitScript(before);
  await watched.page.goto(blog.url);
  const close = async () => {
    assert.deepEqual(watched.troubles, []);
    await watched.context.close();
    for (const it of [home, blog]) it.close();
  };
  return { page: watched.page, close };
}

async function block(browser) {
  const { page, close } = await post(browser);
  await page.getByRole("button", { name: "Run" }).click();
  await page.locator("etcd-scope > pre").getByText("OK").waitFor();
  await close();
}

/** A browser without "plaintext-only": the block runs, and what is written and pasted stays plain. */
async function plain(browser) {
  const { page, close } = await post(browser, () => {
    const { prototype } = HTMLElement;
    const { get, set } = Object.getOwnPropertyDescriptor(prototype, "contentEditable");
    const strict = function (value) {
      if (value === "plaintext-only") throw new SyntaxError("an unknown value");
      set.call(this, value);
    };
    Object.defineProperty(prototype, "contentEditable", { get, set: strict });
  });
  const code = page.locator("etcd-scope code");
  await page.getByRole("button", { name: "Run" }).waitFor();
  await code.click();
  await page.keyboard.press("End");
  await page.keyboard.press("Enter");
  await page.evaluate(() => {
    const html = document.createElement("b");
    html.textContent = "etcdctl get a";
    document.body.append(html);
    getSelection().setBaseAndExtent(html, 0, html, 1);
    document.execCommand("copy");
    html.remove();
  });
  await code.focus();
  await page.evaluate(() => {
    const code = document.querySelector("etcd-scope code");
    getSelection().selectAllChildren(code);
    getSelection().collapseToEnd();
  });
  await page.keyboard.press("ControlOrMeta+v");
  assert.equal(await code.textContent(), "etcdctl put a 1\netcdctl get a");
  assert.equal(await code.locator("*").count(), 0, "it brought its looks along");
  await page.getByRole("button", { name: "Run" }).click();
  await page.locator("etcd-scope > pre").getByText("$ etcdctl get a").waitFor();
  await close();
}

async function compressedCopy(browser) {
  expectError(/404.*\.xz/);
  const { url: base, close } = await serveFaulty();
  for (const [refused, usesPlainFile] of [["**/nothing", false], ["**/*.xz", true], ["**/*-patch.xz", true]]) {
    const { page, context, requests } = await watchedPage(browser, base, { mode: null });
    await context.route(refused, (route) => route.fulfill({ status: 404 }));
    await page.goto(base);
    await page.locator("[data-rest=here]").waitFor();
    assert.equal(requests.some((url) => url.endsWith(".wasm")), usesPlainFile, refused);
    await context.close();
  }
  close();
}

async function changedPages(browser) {
  // The host's own script is not part of the offline copy.
  allowError(/\/extra\.js\b/);
  const site = folder({ "extra.js": "" });
  cpSync(distPath(), site, { recursive: true });
  for (const page of ["index.html", "faithful.html", "lessons/en.html"]) appendFileSync(join(site, page), '<script src="/extra.js"></script>');
  const server = await host({ "/": site });
  await walk(browser, server, async (page) => {
    await page.goto(server.url);
    await apiReady(page);
    assert.equal((await put(page)).stdout, "OK\n");
  }).finally(() => rmSync(site, { recursive: true }));
}

export const visits = [
  ["hosts: the app is downloaded as xz, or plain if the host refuses that", compressedCopy, { full: true, published: true }],
  ["hosts: one that adds a script to every page", changedPages, { full: true, published: true }],
  ["hosts: one that leads from x.html to x", leads, { full: true, published: true }],
  ["hosts: one that doesn't know what wasm is", wasm, { published: true }],
  ["hosts: a block of a post, from such a host", block, { full: true }],
  ["hosts: a block in a browser without plain editing", plain, { full: true }],
];
