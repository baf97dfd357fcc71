// Takes the manual's screenshots, in both languages. `scripts/manual-screenshots` runs this.

import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { launch, serveDist } from "./browser.mjs";
import { distPath } from "./build.mjs";
import { parts, viewer } from "./databases.mjs";
import { Learner } from "./learn.mjs";
import { folder, host } from "./post.mjs";
import { Visitor } from "./visitor.mjs";

const [server, browser] = await Promise.all([serveDist(), launch()]);
const directory = mkdtempSync(join(tmpdir(), "etcdscope-"));
const options = { query: "&theme=light", viewport: { width: 1280, height: 800 } };

const SCREENS = {
  course: ["lesson=core-keys&goto=4", "[data-testid=task-goals]"],
  puzzle: ["puzzle=two-crowns", ".puzzle svg"],
  lecture: ["lesson=core-partitions&goto=2&present", "text=price = 11"],
  editor: ["editor", "[data-testid=lesson-preview]"],
};

async function save(page, name, lang = "en") {
  const [png, webp] = [join(directory, `${name}.png`), lang === "en" ? `${name}.webp` : `${name}.${lang}.webp`];
  await page.screenshot({ path: png, caret: "hide", animations: "disabled" });
  execFileSync("cwebp", ["-quiet", "-lossless", "-z", "9", png, "-o", join(process.argv[2], webp)]);
}

async function saveWorkbench(lang) {
  const workbench = await Visitor.open(browser, server.url, { mode: "workbench", details: false, lang, ...options });
  await workbench.types("etcdctl put hello world", "OK");
  await workbench.type("sim kill infra1");
  await workbench.pause();
  await workbench.advance(4_000);
  await workbench.type("etcdctl put hello again --endpoints=127.0.0.1:22379");
  await workbench.advance(1_000);
  await workbench.page.getByText("again", { exact: true }).first().waitFor({ state: "attached" });
  await save(workbench.page, "messages", lang);
  await workbench.leave();
}

async function saveDatabase() {
  const { page } = await Visitor.open(browser, server.url, { mode: "workbench", ...options });
  await page.evaluate(() => void window.etcdscopeView());
  await viewer(page).getByRole("button", { name: "Open an example" }).click();
  await parts(page);
  await viewer(page).locator("[data-digest=Right]").waitFor();
  await save(page, "database");
  await page.close();
}

async function saveScreens(lang) {
  for (const [name, [query, selector]] of Object.entries(SCREENS)) {
    const learner = await Learner.open(browser, server.url, {
      lang,
      query: `&${query}`,
      viewport: { width: 1200, height: 660 },
      reducedMotion: "reduce",
    });
    await learner.page.locator(selector).first().waitFor();
    await learner.page.getByText(/^(Running the lesson|正在运行课程)/).waitFor({ state: "detached" });
    await save(learner.page, name, lang);
    await learner.leave();
  }
}

async function savePost(lang) {
  const html = `<!doctype html><html lang="${lang}"><meta charset="utf-8">
  <script src="app/etcd-scope.js?auto&clock=manual&view=store"></script>
  <style>body { margin: 16px 24px; font: 16px sans-serif } pre { padding: 12px; border-radius: 6px; background: #f4f5f7 }</style>
  <pre><code>etcdctl lease grant 15\netcdctl put web/addr host1 --lease=694d77aa9e38260f</code></pre>`;
  const blog = await host({ "/": folder({ "index.html": html }), "/app/": distPath() });
  const post = await browser.newPage({ viewport: { width: 720, height: 600 }, reducedMotion: "reduce" });
  await post.goto(blog.url);
  await post.getByRole("button", { name: /Run|运行/ }).click();
  await post.locator("[aria-busy=false]").waitFor();
  await save(post, "post", lang);
  await post.close();
  blog.close();
}

// The page about snapshots has no translation.
await saveDatabase();
for (const lang of ["en", "zh"]) {
  await saveWorkbench(lang);
  await saveScreens(lang);
  await savePost(lang);
}

rmSync(directory, { recursive: true });
await browser.close();
server.close();
