// One post with a lease, a watch and Go, on sites that real generators have built with the packed kit.
// SHOTS=DIR saves screenshots.

import { execFileSync } from "node:child_process";
import { readFileSync, rmSync } from "node:fs";
import { join } from "node:path";

import { ROOT } from "../../scripts/assembler/paths.mjs";
import { distPath } from "./build.mjs";
import { GENERATORS, buildSite, unpackKit } from "./generators.mjs";
import { allowError } from "./page-errors.mjs";
import { expect, test } from "./playwright/fixtures.mjs";
import { folder, host, runBlock } from "./post.mjs";
import { nativeBinary } from "./tools.mjs";
import { codeBox, codeGroup, hostPost } from "./vitepress-fixture.mjs";

const POST = join(ROOT, "tests/data/posts/whole.md");
const [LEASE, OTHER_LEASE] = ["694d77aa9e38260f", "694d77aa9e382611"];
const OUTPUTS = [
  `$ etcdctl lease grant 30\nlease ${LEASE} granted with TTL(30s)\n$ etcdctl put --lease=${LEASE} /svc/web 10.0.0.1\nOK\n`,
  "DELETE\n/svc/web\n\nPUT\n/svc/go\nup\nDELETE\n/svc/go\n\n",
  `${`lease ${LEASE} keepalived with TTL(30)\n`.repeat(3)}21 seconds passed while it ran\n`,
  `31 seconds pass\n$ etcdctl get --prefix /svc/\n$ etcdctl lease timetolive ${LEASE}\nlease ${LEASE} already expired\n`,
  "",
  "PUT 4\nDELETE 5\n5 seconds passed while it ran\n",
  `$ etcdctl lease grant 10\nlease ${OTHER_LEASE} granted with TTL(10s)\n$ etcdctl put --lease=${OTHER_LEASE} lock me\nOK\n`,
  `11 seconds pass\n$ etcdctl get lock\n$ etcdctl lease timetolive ${OTHER_LEASE}\nlease ${OTHER_LEASE} already expired\n`,
];

test.use({ permissions: ["clipboard-read", "clipboard-write"], viewport: { width: 390, height: 664 } });

/** Returns what each Copy button copies, and where its box is. */
async function copyAll(page, { copyButton, codeBox }) {
  await expect(page.locator(copyButton)).toHaveCount(OUTPUTS.length);
  const texts = [];
  for (const button of await page.locator(copyButton).all()) {
    await page.evaluate(() => navigator.clipboard.writeText(""));
    await button.focus();
    await button.dispatchEvent("click");
    const read = () => page.evaluate(() => navigator.clipboard.readText());
    await expect.poll(read).not.toBe("");
    texts.push(await read());
  }
  const edges = await page
    .locator(codeBox)
    .evaluateAll((boxes) => boxes.map((box) => [box.offsetLeft, box.offsetWidth]));
  return { texts, edges };
}

for (const name of ["Hugo", "MkDocs", "VitePress"]) {
  test(`whole post: ${name} prints the sample output, and copies the same text`, { tag: "@full" }, async ({ page }) => {
    test.slow();
    const folders = {};
    const server = await host(folders);
    const project = buildSite(name, `${server.url}blog/`, unpackKit());
    folders["/blog/"] = join(project, "site");
    const url = `${server.url}blog/${GENERATORS[name].path.replace("leases", "whole")}`;
    const missing = [];
    page.on("response", (response) => response.status() === 404 && missing.push(response.url()));

    await page.route("**/etcd-scope.js*", (route) => route.fulfill({ contentType: "text/javascript", body: "" }));
    await page.goto(url, { waitUntil: "networkidle" });
    const { texts, edges } = await copyAll(page, GENERATORS[name]);
    const expected = { texts: texts.map((text) => text.replace(/^# etcdscope:.*\n+/, "")), edges };
    await page.unrouteAll();
    await page.reload();
    const blocks = page.locator("etcd-scope");
    await expect(blocks).toHaveCount(OUTPUTS.length);
    expect(await copyAll(page, GENERATORS[name])).toEqual(expected);

    const box = page.locator(GENERATORS[name].codeBox).first();
    const { height } = await box.boundingBox();
    await runBlock(page, 3);
    expect((await box.boundingBox()).height, "the sample output is hidden").toBeLessThan(height - 30);
    await expect(blocks.nth(3).getByRole("log")).toHaveAttribute("data-label", /etcdctl watch --prefix \/svc\//);
    expect(await blocks.nth(3).getByRole("log").textContent()).toBe("DELETE\n/svc/web\n\n");
    expect(server.asked.join()).not.toContain("gorun");
    await runBlock(page, OUTPUTS.length - 1);
    expect(await blocks.locator("> pre").allTextContents()).toEqual(OUTPUTS);
    expect(await copyAll(page, GENERATORS[name])).toEqual(expected);
    await expect(blocks.locator("[role=status], [role=alert]")).toHaveCount(0);
    expect(missing).toEqual([]);
    if (process.env.SHOTS)
      await page.screenshot({ path: join(process.env.SHOTS, `whole-${name}.png`), fullPage: true });
    server.close();
    rmSync(project, { recursive: true });
  });
}

test("whole post: the checker finds the same sample output", { tag: "@full" }, () => {
  const report = execFileSync(nativeBinary("etcdscope"), ["check", POST], { cwd: ROOT, encoding: "utf8" });
  expect(report).toMatch(/^[^\n]*: 8 match, 0 differ, 0 cannot run, 0 fail, 4 have no output to compare, 0 skipped\n$/);
  // The pages print every line of that sample output.
  const samples = readFileSync(POST, "utf8").match(/^(lease \w+ \w+ .*|OK|PUT \d|DELETE \d)$/gm);
  expect(samples.filter((line) => !OUTPUTS.join("").includes(line))).toEqual([]);
});

test("kit: other uses get an error that names the full package", { tag: "@full" }, async ({ page }) => {
  const html = `<!doctype html><html lang="en"><script src="etcdscope/etcd-scope.js"></script>
    <etcd-scope lesson="partition"></etcd-scope><etcd-scope view="log"><pre><code>etcdctl get a</code></pre></etcd-scope>`;
  const server = await host({ "/": folder({ "index.html": html }), "/etcdscope/": unpackKit() });
  await page.goto(server.url);
  await page.getByRole("button", { name: "Run" }).click();
  await expect(page.getByRole("alert")).toHaveText([
    /lesson=partition needs the full package, etcdscope.zip/,
    /view=log needs the full package, etcdscope.zip/,
  ]);
  await page.goto(`${server.url}etcdscope/?lesson=partition`);
  await expect(page.getByRole("alert")).toContainText("etcdscope.zip");
  server.close();
});

test(
  "whole post: unlabeled Go runs, and output repeats the author's docker command",
  { tag: "@full" },
  async ({ page }) => {
    const html = `<!doctype html><html lang="en"><script src="etcdscope/etcd-scope.js?auto"></script>
<pre><code>cli.Put(ctx, "a", "from Go", clientv3.WithPrevKV())</code></pre>
<pre><code>client.put("a", "from Python")</code></pre>
<pre><code>$ docker stop etcd2
$ etcdctl get a</code></pre>`;
    const server = await host({ "/": folder({ "index.html": html }), "/etcdscope/": unpackKit() });
    await page.goto(server.url);
    await expect(page.locator("etcd-scope")).toHaveCount(2);
    await runBlock(page, 1);
    await expect(page.locator("etcd-scope > pre").last()).toHaveText(/^\$ docker stop etcd2\n[^]*from Go/);
    server.close();
  },
);

test("whole post: a lease that the reader let expire stays expired", { tag: "@full" }, async ({ page }) => {
  const html = `<!doctype html><html lang="en"><script src="etcdscope/etcd-scope.js?auto"></script>
<pre><code>$ etcdctl lease grant 30
lease ${LEASE} granted with TTL(30s)</code></pre>
<pre><code>$ etcdctl lease keep-alive --once ${LEASE}
lease ${LEASE} keepalived with TTL(30)</code></pre>`;
  const server = await host({ "/": folder({ "index.html": html }), "/etcdscope/": unpackKit() });
  await page.goto(server.url);
  await runBlock(page, 0);
  await page.getByRole("button", { name: /^Wait/ }).click();
  await expect(page.locator(".etcdscope-lease")).toHaveCount(0);
  await runBlock(page, 1);
  const output = page.locator("etcd-scope > pre").last();
  await expect(output).toContainText("requested lease not found");
  await page.getByRole("button", { name: "Retry without the wait" }).click();
  await expect(output).toContainText("keepalived with TTL(30)");
  // The retry starts a new cluster, whose page may still be loading.
  await page.close();
  server.close();
});

const FIVE_MEMBERS = `<!doctype html><html lang="en"><script src="etcdscope/etcd-scope.js?auto&members=5"></script>
<pre><code>etcdctl member list | wc -l</code></pre>`;
const CLEAN_URLS = { leads: true, dropsQuery: true };

test("kit: options survive a redirect that drops the query", { tag: "@full" }, async ({ page }) => {
  const folders = { "/": folder({ "index.html": FIVE_MEMBERS }), "/etcdscope/": unpackKit() };
  const server = await host(folders, undefined, CLEAN_URLS);
  await page.goto(server.url);
  expect(await runBlock(page, 0)).toMatch(/^5$/m);
  expect(server.asked).toContain("/etcdscope/block");
  server.close();
});

test(
  "embed: a sandboxed iframe keeps its options and its name through a redirect",
  { tag: ["@full", "@published"] },
  async ({ page }) => {
    const html = '<!doctype html><iframe name="own" sandbox="allow-scripts" src="etcdscope/?members=5"></iframe>';
    const server = await host(
      { "/": folder({ "index.html": html }), "/etcdscope/": distPath() },
      undefined,
      CLEAN_URLS,
    );
    allowError(/CORS|ERR_FAILED|Unsafe attempt/);
    await page.goto(server.url);
    await expect(page.frameLocator("iframe").getByTestId("node-infra5")).toBeAttached();
    expect(await page.frames()[1].evaluate(() => window.name)).toBe("own");
    server.close();
  },
);

test("embed: phones neither capitalize nor correct the editable code", async ({ page }) => {
  const server = await host({ "/": folder({ "index.html": FIVE_MEMBERS }), "/etcdscope/": distPath() });
  await page.goto(server.url);
  for (const name of ["autocapitalize", "autocorrect"])
    await expect(page.locator("[contenteditable]")).toHaveAttribute(name, "off");
  server.close();
});

test(
  "kit: its app explains a put and opens the Go editor, with no missing file",
  { tag: "@full" },
  async ({ page }) => {
    const server = await host({ "/etcdscope/": unpackKit() });
    await page.setViewportSize({ width: 1366, height: 650 });
    await page.goto(`${server.url}etcdscope/block.html?lang=en&mode=playground`);
    await page.locator("[data-rest=here]").waitFor();
    await page.locator("#command").fill("etcdctl put a 1");
    await page.keyboard.press("Enter");
    await page.locator(".entry", { hasText: "OK" }).locator(".entry__why").click();
    await expect(page.getByTestId("why")).toContainText("2 of 3 voting members");
    await page.goto(`${server.url}etcdscope/block.html?lang=en&scene=go-tutorial`);
    await expect(page.locator(".cm-line", { hasText: "cli.Put(" })).toBeVisible();
    server.close();
  },
);

test("whole post: the kit checks a post", async ({ page }) => {
  const server = await host({ "/etcdscope/": unpackKit() });
  await page.goto(`${server.url}etcdscope/`);
  await page.getByRole("link", { name: "check the commands in a post" }).click();
  const dialog = page.getByRole("dialog", { name: "Check an article" });
  await expect(dialog.getByRole("textbox")).toBeFocused();
  await dialog.getByRole("textbox").fill("```\n$ etcdctl put a 1\nOK\n$ etcdctl get a\na\n2\n```");
  await dialog.getByRole("button", { name: "Check article" }).click();
  await expect(page.getByTestId("article")).toContainText(/1 matching.*1 different/);
  server.close();
});

for (const [name, sample] of [
  ["a put", "PUT\na\n1\n"],
  ["a delete", "PUT\na\n1\nDELETE\na\n\n"],
]) {
  test(`embed: a watch of past revisions that ends with ${name} prints its events and stops`, async ({ page }) => {
    const writes = `etcdctl put a 1\n${sample.includes("DELETE") ? "etcdctl del a" : ""}`;
    const html = `<!doctype html><html lang="en"><script src="etcdscope/etcd-scope.js?auto"></script>
      <pre><code>${writes}</code></pre>
      <pre><code class="language-console">$ etcdctl watch a --rev=2\n${sample}^C</code></pre>`;
    const server = await host({ "/": folder({ "index.html": html }), "/etcdscope/": distPath() });
    await page.goto(server.url);
    await runBlock(page, 0);
    expect(await runBlock(page, 1)).toBe(sample);
    await expect(page.getByRole("button", { name: "Stop" })).toHaveCount(0);
    server.close();
  });
}

test("embed: a lesson shows its Raft log before it starts", { tag: "@published" }, async ({ page }) => {
  const html = `<!doctype html><html lang="en"><script src="etcdscope/etcd-scope.js?auto"></script>
    <pre><code class="language-sh"># etcdscope: lesson=partition</code></pre>`;
  const server = await host({ "/": folder({ "index.html": html }), "/etcdscope/": distPath() });
  await page.setViewportSize({ width: 1366, height: 650 });
  await page.goto(server.url);
  const lesson = page.frameLocator("iframe");
  await expect(lesson.locator("[data-prerendered] .log-picture").getByText("put price 10").first()).toBeVisible();
  server.close();
});

test("kit: Copy buttons leave out the options line, and keep the sample output", async ({ page }) => {
  const text = "$ etcdctl put a 1\nOK";
  const source = `# etcdscope: wait=2\n${text}`;
  const server = await hostPost(codeBox(source));
  await page.goto(server.url);
  expect(await runBlock(page, 0)).toBe("2 seconds pass\nOK\n");
  const copyMethods = {
    "from the page": () => document.querySelector("button.copy").click(),
    "from the site's own text": (source) => navigator.clipboard.writeText(source),
    "through a temporary field": (value) => {
      document.body.appendChild(Object.assign(document.createElement("textarea"), { value })).select();
      document.execCommand("copy");
    },
  };
  for (const [method, copy] of Object.entries(copyMethods)) {
    await page.evaluate(() => navigator.clipboard.writeText(""));
    await page.evaluate(copy, source);
    await expect.poll(() => page.evaluate(() => navigator.clipboard.readText()), method).toBe(text);
  }
  await expect(page.locator("code [aria-hidden]")).toHaveText(["", "OK"]);
  server.close();
});

test("kit: code tabs switch, and only the selected tab runs before later blocks", async ({ page }) => {
  const group = codeGroup({ One: "etcdctl put one 1", Two: "etcdctl put two 2", Python: "client.put()" });
  const server = await hostPost(group + codeBox("etcdctl get --prefix '' --keys-only"));
  await page.goto(server.url);
  await page.getByLabel("Python").click();
  await expect(page.getByText("client.put()")).toBeVisible();
  await expect(page.getByRole("button", { name: "Run" })).toHaveCount(1);
  expect(await runBlock(page, 2)).toBe("");
  for (const tab of ["Two", "One"]) {
    await page.getByLabel(tab).click();
    await expect(page.getByRole("button", { name: "Run" })).toHaveCount(2);
    expect(await runBlock(page, 2)).toBe(`${tab.toLowerCase()}\n\n`);
  }
  server.close();
});

test("kit: hidden blocks run before later blocks, unless they are in another tab", async ({ page }) => {
  const put = (key) => codeBox(`# etcdscope: view=store\netcdctl put ${key} 1`);
  const server = await hostPost(`
    <div role="tabpanel" hidden>${put("aria-tab")}</div>
    <div class="tabbed-block" style="display: none">${put("mkdocs-tab")}</div>
    <div class="tab-pane" style="display: none">${put("bootstrap-tab")}</div>
    <details><div role="tabpanel">${put("details")}</div></details>
    <div hidden>${put("hidden")}</div>
    ${codeBox("etcdctl get --prefix '' --keys-only")}`);
  await page.goto(server.url);
  expect(await runBlock(page, 5)).toBe("details\n\nhidden\n\n");
  server.close();
});

for (const [navigation, rel] of [
  ["client-side navigation", "next"],
  ["a page load", "external"],
]) {
  test(`kit: Back after ${navigation} restores the output and the reader's position`, async ({ page }) => {
    const sections = [1, 2, 3].map((number) => codeBox(`etcdctl put key ${number}; seq 20`));
    const server = await hostPost(
      `${sections[0]}${sections[1]}<p><a href="other.html" rel="${rel}">Next</a></p>${sections[2]}${"<p>Text</p>".repeat(60)}`,
    );
    await page.goto(server.url);
    await runBlock(page, 1);
    const [link, outputs] = [page.getByRole("link", { name: "Next" }), page.locator("etcd-scope > pre")];
    await link.evaluate((element) => element.scrollIntoView({ block: "center" }));
    const [{ y }, texts] = [await link.boundingBox(), await outputs.allTextContents()];
    const leaveAndReturn = async () => {
      await link.click();
      await expect(page.getByRole("heading")).toHaveText("Other page");
      await page.goBack();
      await expect(page.getByRole("button", { name: "Run" })).toHaveCount(3);
    };
    await leaveAndReturn();
    await expect(outputs).toHaveText(texts);
    await expect(page.locator("[aria-busy=true]")).toHaveCount(0);
    expect(Math.abs((await link.boundingBox()).y - y)).toBeLessThan(2);

    await page.getByRole("button", { name: "Start over" }).click();
    await leaveAndReturn();
    await runBlock(page, 0);
    await expect(outputs).toHaveCount(1);
    server.close();
  });
}
