// Takes the manual's screenshots. `scripts/manual-screenshots` runs this.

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

async function save(page, name) {
  const png = join(directory, `${name}.png`);
  await page.screenshot({ path: png, caret: "hide", animations: "disabled" });
  execFileSync("cwebp", ["-quiet", "-lossless", "-z", "9", png, "-o", join(process.argv[2], `${name}.webp`)]);
}

const workbench = await Visitor.open(browser, server.url, { mode: "workbench", ...options });
await workbench.types("etcdctl put hello world", "OK");
await workbench.type("sim kill infra1");
await workbench.pause();
await workbench.advance(4_000);
await workbench.type("etcdctl put hello again --endpoints=127.0.0.1:22379");
await workbench.advance(1_000);
await workbench.page.getByText("again", { exact: true }).first().waitFor({ state: "attached" });
await save(workbench.page, "workbench");

const { page } = await Visitor.open(browser, server.url, { mode: "workbench", ...options });
await page.evaluate(() => void window.etcdscopeView());
await viewer(page).getByRole("button", { name: "Open an example" }).click();
await parts(page);
await save(page, "database");

const SCREENS = {
  course: ["lesson=core-keys&goto=4", "[data-testid=task-goals]"],
  puzzle: ["puzzle=two-crowns", ".puzzle svg"],
  lecture: ["lesson=core-partitions&goto=2&present", "text=price = 11"],
  editor: ["editor", "[data-testid=lesson-preview]"],
};
for (const [name, [query, selector]] of Object.entries(SCREENS)) {
  const learner = await Learner.open(browser, server.url, {
    query: `&${query}`,
    viewport: { width: 1200, height: 660 },
    reducedMotion: "reduce",
  });
  await learner.page.locator(selector).first().waitFor();
  await save(learner.page, name);
  await learner.leave();
}

const html = `<!doctype html><meta charset="utf-8"><script src="app/etcd-scope.js?auto&clock=manual&view=store"></script>
  <style>body { margin: 16px 24px; font: 16px sans-serif } pre { padding: 12px; border-radius: 6px; background: #f4f5f7 }</style>
  <pre><code>etcdctl lease grant 15\netcdctl put web/addr host1 --lease=694d77aa9e38260f</code></pre>`;
const blog = await host({ "/": folder({ "index.html": html }), "/app/": distPath() });
const post = await browser.newPage({ viewport: { width: 720, height: 600 }, reducedMotion: "reduce" });
await post.goto(blog.url);
await post.getByRole("button", { name: "Run" }).click();
await post.locator("[aria-busy=false]").waitFor();
await save(post, "post");
blog.close();

rmSync(directory, { recursive: true });
await browser.close();
server.close();
