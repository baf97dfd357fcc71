// The page where it isn't a page of its own: as a single file from a disk, in frames, without a
// network, and as blocks of somebody else's post.

import assert from "node:assert/strict";
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";

import { api, apiReady } from "../api.mjs";
import { ROOT, serveDist, watchedPage } from "../browser.mjs";
import { distPath } from "../build.mjs";
import { PRINTED, STRICT, build, folder, host } from "../post.mjs";

const put = (page) => api(page).exec("etcdctl put hello world");

/** Opened from a disk, the page goes on as a single file and asks nobody for anything. */
async function disk(browser) {
  const context = await browser.newContext();
  const page = await context.newPage();
  const asked = [];
  page.on("request", (it) => asked.push(it.url()));
  await page.goto(pathToFileURL(distPath("index.html")).href);
  await page.waitForURL(/etcdscope\.html$/);
  await apiReady(page);
  assert.equal((await put(page)).stdout, "OK\n");
  const judged = await page.evaluate(() => new Promise((done, failed) => {
    const worker = new Worker(window.etcdscopeWorker, { type: "module" });
    worker.onmessage = ({ data }) => done(data instanceof Uint8Array && "ready");
    worker.onerror = () => failed(new Error("no worker"));
  }));
  assert.equal(judged, "ready");
  assert.deepEqual(asked.filter((it) => !/^(file|data|blob):/.test(it)), []);
  await context.close();
}

/** A post with a frame around the page; each kind of frame that hosts allow. */
async function frames(browser, base) {
  for (const kind of ["", 'sandbox="allow-scripts"', 'sandbox="allow-scripts allow-same-origin"']) {
    const context = await browser.newContext();
    const page = await context.newPage();
    const body = `<!doctype html><iframe ${kind} src="${base}?lang=zh" width="700" height="400"></iframe>`;
    const blog = await host({ "/": folder({ "index.html": body }) });
    await page.goto(blog.url, { waitUntil: "commit" });
    const answer = page.evaluate(() => new Promise((done) => {
      const frame = document.querySelector("iframe");
      addEventListener("message", ({ data, source }) => {
        if (source !== frame.contentWindow) return;
        const say = (message) => source.postMessage({ etcdscope: 1, ...message }, "*");
        if (data.type === "ready") say({ type: "run", id: 7, text: "$ etcdctl put a 1\nOK\n$ etcdctl get a" });
        if (data.id === 7) done(data);
      });
    }));
    const { type, reports } = await answer;
    assert.equal(type, "answer", kind);
    assert.deepEqual(reports.map((it) => [it.line, it.stdout]), [
      ["etcdctl put a 1", "OK\n"],
      ["etcdctl get a", "a\n1\n"],
    ]);
    blog.close();
    await context.close();
  }
}

/** After the first visit the page opens without a network, whole. */
async function offline(browser) {
  const server = await serveDist();
  const context = await browser.newContext({ serviceWorkers: "allow" });
  const page = await context.newPage();
  await page.goto(server.url);
  await apiReady(page);
  await page.evaluate(() => navigator.serviceWorker.ready);
  await put(page);
  await page.goto(`${server.url}lessons/core-elections.en.html`);
  const heading = await page.locator("h1").innerText();
  server.close();
  await context.setOffline(true);
  await page.reload();
  assert.equal(await page.locator("h1").innerText(), heading, "an article that was read is not kept");
  // What was done comes back at once, and needs all of the program.
  await page.goto(server.url);
  await apiReady(page);
  await page.goto(`${server.url}?lesson=core-elections&lang=en`);
  await apiReady(page);
  assert.equal((await put(page)).stdout, "OK\n");
  await page.getByTestId("step-1").waitFor();
  await page.goto(`${server.url}?scene=go-tutorial`);
  await page.locator(".cm-line").first().waitFor();
  await context.close();
}

/** Six blocks of a post on a strict site, the page on another one: text at first, one cluster for
 *  all of them from the first click on, and nobody is asked for anything but files of the two. */
async function blocks(browser) {
  const dist = distPath();
  const page = await host({ "/etcdscope/": dist });
  const home = `${page.other}etcdscope/`;
  const policy = { "content-security-policy": STRICT.replaceAll("HOME", page.other) };
  const from = (name) => readFileSync(join(ROOT, "tests/data/hugo-site/static", name), "utf8");
  const text = from("plain.html").replace('src="etcdscope/', `src="${home}`);
  const blog = await host({ "/": folder({ "index.html": text, "style.css": from("style.css") }) }, () => policy);
  const watched = await watchedPage(browser, "http://", { mode: "workbench", colorScheme: "dark" });
  const post = watched.page;
  await post.goto(blog.url);
  const run = post.getByRole("button", { name: "运行" });
  await run.last().waitFor();
  assert.equal(await post.locator("iframe").count(), 0, "nothing comes before it is asked for");
  // The last goes on where those before it would have ended, so they run as well.
  await run.last().click();
  const printed = post.locator("etcd-scope > pre");
  await printed.nth(5).filter({ hasText: "endpoint status" }).waitFor({ timeout: 60_000 });
  const texts = await printed.evaluateAll((all) => all.map((it) => it.textContent));
  for (const [nth, wanted] of PRINTED.entries()) assert.ok(texts[nth].includes(wanted), `${nth}: ${texts[nth]}`);
  const lies = () => post.evaluate(() => {
    const frame = document.querySelector("iframe").getBoundingClientRect();
    return [...document.querySelectorAll(".view")].findIndex((it) => it.getBoundingClientRect().y === frame.y);
  });
  assert.equal(await lies(), 1, "the cluster shows in the last block");
  await post.getByRole("button", { name: "更新配图" }).first().click();
  await post.locator(".view").last().locator("svg").waitFor();
  assert.equal(await lies(), 0, "and where it is asked to");
  const frame = post.frameLocator("iframe");
  await frame.locator("html[data-theme=dark]").waitFor();
  await frame.getByRole("tab", { name: "存储", selected: true }).waitFor();
  assert.equal(await frame.getByRole("textbox", { name: "命令" }).count(), 0, "one part alone");
  const files = (it) => it.asked.map((path) => path.replace(/[?#].*/, ""));
  assert.deepEqual([...new Set(files(blog))].sort(), ["/", "/style.css"]);
  for (const path of files(page)) {
    const file = join(dist, path.replace("/etcdscope/", ""));
    assert.ok(path.startsWith("/etcdscope/") && existsSync(file), `asked for ${path}`);
  }
  const ours = (url) => [blog.url, page.other, "data:", "blob:"].some((it) => url.startsWith(it));
  assert.deepEqual(watched.requests.filter((it) => !ours(it)), []);
  assert.deepEqual(watched.troubles, []);
  await watched.context.close();
  blog.close();
  page.close();
}

/** Hugo makes the same six blocks of the post's sources, and its feed has their text. */
async function hugo() {
  const blog = build();
  const read = (file) => readFileSync(join(blog, file), "utf8").replaceAll("&#34;", '"').replaceAll("&#39;", "'");
  const codes = (text) => [...text.matchAll(/<etcd-scope[^>]*><pre><code>([^<]*)/g)].map((it) => it[1]);
  const post = read("posts/etcd-by-hand/index.html");
  assert.equal(codes(post).length, PRINTED.length);
  assert.deepEqual(codes(post), codes(read("plain.html")));
  assert.match(post, /<etcd-scope [^>]*view="cluster"/);
  assert.match(read("index.xml"), /etcdctl get hello --rev=2/);
}

/** Lines of the address have run when the page shows; with `readonly` it can only be looked at. */
async function address(browser, base) {
  const { page, context, troubles } = await watchedPage(browser, base, { mode: "workbench" });
  const lines = encodeURIComponent("$ etcdctl put color red\nOK\n$ etcdctl watch color\n$ etcdctl put color blue");
  const frame = page.frameLocator("iframe");
  await page.route("**/around*", (route) => {
    const asked = route.request().url().endsWith("other") ? "" : `&run=${lines}&readonly`;
    const body = `<iframe src="${base}?lang=en${asked}" width="1200" height="800"></iframe>`;
    return route.fulfill({ contentType: "text/html", body });
  });
  await page.goto(`${base}around`);
  await frame.getByTestId("health-revision").filter({ hasText: "r3" }).waitFor();
  await frame.locator("html[data-readonly]").waitFor();
  assert.equal(await frame.getByRole("textbox", { name: "Command" }).count(), 0);
  // Its visit comes back to it, and to no other page's frame.
  await page.reload();
  await frame.getByTestId("health-revision").filter({ hasText: "r3" }).waitFor();
  await page.goto(`${base}around?other`);
  await frame.getByTestId("health-revision").filter({ hasText: "r1" }).waitFor();
  await page.goto(`${base}around`);
  await frame.getByTestId("health-revision").filter({ hasText: "r3" }).waitFor();
  await frame.getByRole("button", { name: "infra1 actions" }).click({ force: true });
  assert.equal(await frame.getByRole("button", { name: "Kill the leader" }).count(), 0);
  await frame.getByTestId("rev-2-0").click();
  await frame.getByTestId("selection").locator("[data-field=value]").waitFor();
  await frame.getByRole("tab", { name: "Lease heap" }).click();
  await frame.getByRole("tab", { name: "Lease heap", selected: true }).waitFor();
  assert.equal(await frame.getByRole("menuitem", { name: /^Kill/ }).count(), 0);
  assert.deepEqual(troubles, []);
  await context.close();
}

export const visits = [
  ["around: from a disk, as a single file", disk],
  ["around: in each kind of frame", frames],
  ["around: without a network", offline, { published: true }],
  ["around: blocks of a post", blocks],
  ["around: a post by Hugo", hugo],
  ["around: what an address asks for", address, { full: true }],
];
