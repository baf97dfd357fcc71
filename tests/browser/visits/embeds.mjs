// <etcd-scope> with the store picture, "Start over", and a whole lesson.

import assert from "node:assert/strict";

import { watchedPage } from "../browser.mjs";
import { distPath } from "../build.mjs";
import { STRICT, folder, host, readFor, runBlock } from "../post.mjs";

/** Opens a post that has a strict Content-Security-Policy, and takes the app from another origin. */
async function openPost(browser, body, { query = "", ...options } = {}) {
  const app = await host({ "/": distPath() });
  const html = `<!doctype html><html lang="en"><meta name="viewport" content="width=device-width"><script async src="${app.other}etcd-scope.js${query}"></script>${body}`;
  const blog = await host({ "/": folder({ "index.html": html }) }, () => ({
    "content-security-policy": STRICT.replaceAll("HOME", app.other),
  }));
  const { page, context, troubles } = await watchedPage(browser, "http://", { mode: null, ...options });
  page.setDefaultTimeout(60_000);
  await page.goto(blog.url);
  const close = async () => {
    assert.deepEqual(
      troubles.filter((trouble) => !trouble.includes("ERR_ABORTED")),
      [],
    );
    await context.close();
    for (const server of [app, blog]) server.close();
  };
  return { page, close };
}

async function storeAndStartOver(browser) {
  const { page, close } = await openPost(
    browser,
    `
    <etcd-scope run="etcdctl put setup done"><pre><code>etcdctl put a 1</code></pre></etcd-scope>
    <etcd-scope view="store" height="300"><pre><code>etcdctl put a 2</code></pre></etcd-scope>`,
  );
  const [second, app] = [page.locator("etcd-scope").nth(1), page.frameLocator("iframe")];
  const [run, code] = [second.getByRole("button", { name: "Run" }), second.locator("div code")];
  await run.click();
  await app.getByTestId("rev-4-0").waitFor();
  assert.equal(await app.getByRole("tab").count(), 0, "only the picture is shown");
  await second.locator("[aria-busy=false]").waitFor();
  await code.fill("etcdctl put a edited");
  await run.click();
  await app.getByTestId("store").getByText("edited").first().waitFor();
  assert.equal(await app.getByTestId("rev-5-0").count(), 0, "the page did not start over");
  await second.getByRole("button", { name: "Undo my edits" }).waitFor();

  await second.getByRole("button", { name: "Start over" }).click();
  assert.equal(await page.locator("etcd-scope > pre, iframe").count(), 0);
  assert.equal(await code.innerText(), "etcdctl put a edited");
  await second.getByRole("button", { name: "Undo my edits" }).click();
  assert.equal(await code.innerText(), "etcdctl put a 2");
  await code.fill("etcdctl get '' --prefix");
  await run.click();
  await second.locator(":scope > pre").getByText("setup").waitFor();
  assert.equal(await second.locator(":scope > pre").textContent(), "a\n1\nsetup\ndone\n");
  await close();
}

async function wholeLesson(browser) {
  const { page, close } = await openPost(
    browser,
    `
    <etcd-scope lesson="partition" goto="2"><a href="#">Read about <code>sim partition</code></a></etcd-scope>
    <etcd-scope><pre><code>etcdctl get price --count-only -w fields</code></pre></etcd-scope>`,
  );
  const lesson = page.frameLocator("etcd-scope[lesson] iframe");
  await lesson.locator(".player [data-testid=step-2][aria-current]").waitFor();
  await lesson.getByText("price = 11").waitFor();
  assert.equal(await page.getByRole("link").count(), 0);
  // Code blocks on the same page have a cluster of their own.
  await page.getByRole("button", { name: "Run" }).click();
  await page.locator("etcd-scope > pre").getByText('"Count" : 0').waitFor();
  await close();
}

async function pageStaysPut(browser) {
  const { page, close } = await openPost(
    browser,
    `<input autofocus aria-label="Search">${"<p>Text</p>".repeat(30)}
    <etcd-scope lesson="partition" goto="3"></etcd-scope>`,
  );
  const lesson = page.frameLocator("iframe");
  await lesson.locator(".log-picture").getByText("put price 20").first().waitFor();
  // A real click would scroll the page itself.
  await lesson.getByRole("button", { name: /^Step 1:/ }).dispatchEvent("click");
  await lesson.locator("[data-testid=step-1][aria-current]").waitFor();
  assert.deepEqual(await page.evaluate(() => [scrollY, document.activeElement.localName]), [0, "input"]);
  await close();
}

const fences = (...texts) => texts.map((text) => `<pre><code class="language-sh">${text}</code></pre>`).join("");

/** `query` is that of the script's URL. */
const waitingClock = (query) => async (browser) => {
  const body = fences(
    "# etcdscope: view=store\netcdctl lease grant 15",
    "etcdctl put a 1 --lease=$LEASE",
    "sleep 16\netcdctl get a --count-only -w fields",
  );
  const { page, close } = await openPost(browser, body, { query });
  await runBlock(page, 0);
  await readFor(page, 60);
  assert.match(await runBlock(page, 1), /^OK\n/);
  assert.match(await runBlock(page, 2), /"Count" : 0/);
  await close();
};

async function runningClock(browser) {
  const body = fences(
    "# etcdscope: view=store\netcdctl lease grant 5; etcdctl lease revoke $LEASE; etcdctl lease grant 15",
    "etcdctl put a 1 --lease=$LEASE",
  );
  const { page, close } = await openPost(browser, body, { query: "?languages=sh&clock=running" });
  await runBlock(page, 0);
  await readFor(page, 60);
  assert.match(await runBlock(page, 1), /requested lease not found/);
  assert.match(await page.getByRole("status").innerText(), /^Lease \w{16} expired while you were reading/);
  await close();
}

async function waitInListItem(browser) {
  const [put, get] = ["etcdctl lease grant 15\netcdctl put a 1 --lease=$LEASE", "etcdctl get a --count-only -w fields"];
  const body = `<ol><li>${fences(put)}<li>Wait <b>20</b> seconds:<div class="theme"><div>${fences(get)}</div></div></ol>`;
  const { page, close } = await openPost(browser, body, { query: "?auto" });
  assert.match(await runBlock(page, 1), /"Count" : 0/);
  await close();
}

async function backgroundWatch(browser) {
  const body = fences("$ etcdctl watch a &\n[1] 4242", "sudo etcdctl put a 1", "docker exec etcd1 etcdctl put a 2");
  const { page, close } = await openPost(browser, body, { query: "?auto" });
  assert.equal(await runBlock(page, 2), "OK\n");
  assert.equal(await page.locator("etcd-scope > pre").first().textContent(), "PUT\na\n1\nPUT\na\n2\n");
  await close();
}

async function backgroundJob(browser) {
  const body = fences("(sleep 2; etcdctl put a 1) &\nJOB=$!", "wait $JOB\netcdctl get a");
  const { page, close } = await openPost(browser, body, { query: "?selector=pre" });
  assert.equal(await runBlock(page, 1), "$ wait $JOB\n$ etcdctl get a\na\n1\n");
  assert.match(await page.locator("etcd-scope > pre").first().textContent(), /&\nOK\n\$ JOB/);
  await close();
}

async function repeatedGrant(browser) {
  const body = fences("$ etcdctl lease grant 60\nlease 32695410dcc0ca06 granted with TTL(60s)");
  const { page, close } = await openPost(browser, body, { query: "?auto" });
  await runBlock(page, 0);
  assert.match(await runBlock(page, 0), /lease 32695410dcc0ca06 granted/);
  await page.locator(".etcdscope-lease").nth(1).waitFor();
  assert.deepEqual((await page.locator("etcd-scope").innerText()).match(/\b[\da-f]{16}\b/g), ["32695410dcc0ca06"]);
  await close();
}

async function retryAfterWaiting(browser) {
  const body = fences("etcdctl lease grant 30", "etcdctl put a 1", "$ etcdctl put b 1 --lease=$LEASE\nOK");
  const { page, close } = await openPost(browser, body, { query: "?auto", reducedMotion: "reduce" });
  await runBlock(page, 0);
  await page.getByRole("button", { name: "Wait 30 s" }).click();
  assert.match(await runBlock(page, 2), /requested lease not found/);
  assert.equal(await page.getByRole("status").count(), 1);
  const last = page.locator("etcd-scope").last();
  await last.getByRole("button", { name: "Retry without the wait" }).click();
  await last.locator("> pre").getByText("OK").waitFor();
  await close();
}

async function editedGo(browser) {
  const program = 'package main\n\nimport "fmt"\n\nfunc main() {\n\tfmt.Println("clientv3")\n}';
  const body = `<pre><code class="language-go">${program}</code></pre>${fences("go run main.go")}
    <p>It prints:</p><pre id="sample"><code>clientv3</code></pre>`;
  const { page, close } = await openPost(browser, body, { query: "?auto" });
  await page.locator("[contenteditable].language-go").fill(program.replace("clientv3", "edited"));
  await runBlock(page, 0);
  await page.locator("#sample + .etcdscope-output").getByText("edited").waitFor();
  assert.equal(await page.locator("#sample").isVisible(), false);
  await page.getByRole("button", { name: "Start over" }).first().click();
  assert.equal(await page.locator("#sample").isVisible(), true);
  assert.equal(await page.locator(".etcdscope-output").count(), 0);
  await close();
}

async function figureUnderSubPath(browser) {
  const html = `<!doctype html><script src="etcdscope/etcd-scope.js"></script>${fences("# etcdscope: figure=/figure.html")}`;
  const files = { "index.html": html, "figure.html": "<title>etcdscope</title><p>Found" };
  // Hosts answer with a page of their own where there is no file.
  const root = folder({ "figure.html": "<title>Not found</title>" });
  const blog = await host({ "/": root, "/blog/": folder(files), "/blog/etcdscope/": distPath() });
  const page = await browser.newPage();
  await page.goto(`${blog.url}blog/`);
  await page.frameLocator("iframe").getByText("Found", { exact: true }).waitFor();
  assert.equal(await page.locator("pre").isVisible(), false);
  await page.close();
  blog.close();
}

async function stopKeepAlive(browser) {
  const body = fences("etcdctl lease grant 2\netcdctl put '&lt;i>' 1 --lease=$LEASE\netcdctl lease keep-alive $LEASE");
  const { page, close } = await openPost(browser, body, { query: "?selector=pre" });
  await runBlock(page, 0);
  await page.getByRole("button", { name: "Wait" }).click();
  await page.locator(".etcdscope-lease [aria-busy=false]").waitFor();
  assert.ok((await page.locator("etcd-scope > pre").textContent()).match(/keepalived/g).length > 1);
  await page.getByText("A keep-alive is renewing its lease").waitFor();
  await page.getByRole("button", { name: "Stop" }).click();
  await page.getByRole("button", { name: "Wait" }).click();
  await page.getByText("expired, which deleted <i>.").waitFor();
  await close();
}

async function faultInPicture(browser) {
  const { page, close } = await openPost(browser, fences("etcdctl put a 1"), {
    query: "?auto&view=cluster",
  });
  await runBlock(page, 0);
  const app = page.frameLocator("iframe");
  await app.getByTestId("node-infra1").click();
  await app.getByRole("menuitem", { name: "Kill" }).click();
  await app
    .getByTestId(/node-infra[23]/)
    .getByText("leader", { exact: true })
    .waitFor();
  await close();
}

async function transcript(browser) {
  const body = fences(
    "$ etcdctl lock job\njob/694d8f3a1c2b7e09\n^C\n$ etcdctl get --prefix \\\n  job",
    "$ docker stop etcd9\n$ etcdctl put a 1\nOK",
    '# etcdscope: run="sim kill infra2; sim kill infra3"\n$ etcdctl get a\n$ docker stop etcd2 etcd3\n$ etcdctl put a 2',
  );
  const { page, close } = await openPost(browser, body, { query: "?auto" });
  assert.match(await runBlock(page, 0), /^\$ etcdctl lock job\njob\/\w+\n\n\$ etcdctl get --prefix[\s\\]+job\n$/);
  await page.locator("code").nth(1).press("ControlOrMeta+End");
  await page.keyboard.type("\netcdctl get a");
  assert.equal(await runBlock(page, 1), "$ etcdctl put a 1\nOK\n$ etcdctl get a\na\n1\n");
  assert.match(await runBlock(page, 2), /^\$ etcdctl get a\na\n1\n(?![^]*sim stop)[^]*context deadline exceeded/);
  assert.match(await page.getByRole("status").innerText(), /could not run this.*docker stop etcd9$/);
  assert.equal(await page.getByRole("alert").count(), 0);
  await close();
}

async function hiddenBetweenPictures(browser) {
  const picture = (text) => `# etcdscope: view=store\n${text}`;
  const body = fences(
    picture("etcdctl lease grant 30\netcdctl put a 1 --lease=$LEASE"),
    "sleep 31",
    picture("etcdctl put b 1"),
  );
  const { page, close } = await openPost(browser, body, {
    query: "?auto",
    viewport: { width: 390, height: 850 },
  });
  const app = page.frameLocator("iframe");
  await runBlock(page, 1);
  // Animations that piled up in the hidden iframe have crashed Chromium.
  assert.equal(await app.getByTestId("store").count(), 0);
  await runBlock(page, 2);
  await app.getByTestId("rev-4-0").waitFor();
  await close();
}

async function badOptions(browser) {
  const body = fences(
    "# etcdscope: onclick=alert(1) clock=on\nls",
    "# etcdscope: figure=javascript:alert(1)",
    "# etcdscope: off\netcdctl get a",
  );
  const { page, close } = await openPost(browser, body, { query: "?auto" });
  await page.getByText("must be on this site").waitFor();
  await page.getByText('unknown option "onclick"').waitFor();
  assert.equal(await page.locator("[onclick], iframe").count(), 0);
  assert.equal(await page.locator("pre:last-of-type + etcd-scope").count(), 0);
  assert.equal(await page.locator("pre:last-of-type").textContent(), "etcdctl get a");
  await page.getByRole("button", { name: "Run" }).click();
  await page.getByText('unknown option "clock=on"').waitFor();
  await close();
}

async function swipes(browser) {
  const text = "<p>Text</p>".repeat(30);
  const body =
    text +
    fences(
      "# etcdscope: view=store\nfor key in a b c d e f g h; do etcdctl put $key 1; done",
      "# etcdscope: lesson=leases goto=3",
    ) +
    text;
  const { page, close } = await openPost(browser, body, {
    viewport: { width: 390, height: 750 },
    hasTouch: true,
    isMobile: true,
  });
  await runBlock(page, 0);
  await page.locator("[lesson]").scrollIntoViewIfNeeded();
  await page.frameLocator("[lesson] iframe").locator("[data-testid=step-3][aria-current]").waitFor();
  const [session, stuck] = [await page.context().newCDPSession(page), []];
  for (const selector of [".view", "[lesson]"]) {
    for (const [fraction, direction] of [0.12, 0.3, 0.5, 0.7, 0.88].flatMap((fraction) => [
      [fraction, 1],
      [fraction, -1],
    ])) {
      // A step, a store or a console that is longer than its panel scrolls to its edge first.
      await page
        .frameLocator("[lesson] iframe")
        .locator("main, .shell, .store-body")
        .evaluateAll(
          (panels, direction) => panels.forEach((panel) => panel.scrollBy(0, -direction * panel.scrollHeight)),
          direction,
        );
      const before = await page.locator(selector).evaluate(async (element, fraction) => {
        scrollBy(0, element.getBoundingClientRect().y + fraction * element.clientHeight - 375);
        for (let frames = 0; frames < 3; frames += 1) await new Promise(requestAnimationFrame);
        return scrollY;
      }, fraction);
      for (const step of [0, 1, 2, 3, 4])
        await session.send("Input.dispatchTouchEvent", {
          type: step ? "touchMove" : "touchStart",
          touchPoints: [{ x: 200, y: 375 + 25 * step * direction }],
        });
      await page
        .waitForFunction((before) => scrollY !== before, before, { timeout: 5000 })
        .catch(() => stuck.push([selector, fraction, direction]));
      await session.send("Input.dispatchTouchEvent", { type: "touchCancel", touchPoints: [] });
    }
  }
  assert.deepEqual(stuck, []);
  await close();
}

async function editedLease(browser) {
  const id = "694d77aa9e38260f";
  const body = fences(
    `$ etcdctl lease grant 30\nlease ${id} granted with TTL(30s)`,
    `$ etcdctl lease timetolive ${id}\n$ etcdctl lease list`,
  );
  const { page, close } = await openPost(browser, body, { query: "?auto" });
  await runBlock(page, 0);
  const code = page.locator("code").first();
  await code.fill(`$ etcdctl lease grant 60\nlease ${id} granted with TTL(30s)`);
  const expected = new RegExp(`lease ${id} granted with TTL\\(60s\\)[^]*found 1 leases\n${id}`);
  assert.match(await runBlock(page, 1), expected);
  assert.equal(await page.locator("etcd-scope > pre").first().textContent(), `lease ${id} granted with TTL(60s)\n`);
  assert.equal(await page.getByRole("button", { name: "Start over" }).count(), 1);
  await page.reload();
  await page.getByRole("button", { name: "Undo my edits" }).waitFor();
  assert.match(await runBlock(page, 1), expected);
  await page.getByRole("button", { name: "Undo my edits" }).click();
  await page.reload();
  assert.match(await runBlock(page, 1), /TTL\(30s\)/);
  await close();
}

async function mistakesFail(browser) {
  const id = "694d7a3c5e1b2f05";
  const body = fences(
    `$ etcdctl lease grant 30\nlease ${id} granted with TTL(30s)`,
    `$ etcdctl put --lease=${id} a 1\nOK`,
  );
  const { page, close } = await openPost(browser, body, { query: "?auto" });
  const [grant, put] = [0, 1].map((index) => page.locator("code").nth(index));
  await grant.fill("$ etcdctl lease grant 300");
  assert.equal(await runBlock(page, 0), `lease ${id} granted with TTL(300s)\n`);
  assert.equal(await runBlock(page, 1), "OK\n");
  await grant.fill("$ etcdctl lease grnt 30");
  assert.match(await runBlock(page, 1), /requested lease not found/);
  await page.getByText("You have edited an earlier block").waitFor();
  await page.getByRole("button", { name: "Undo my edits" }).click();
  await put.fill("$ etcdctl put --lease=1234abcd5678ef00 a 1\nOK!");
  await runBlock(page, 1);
  assert.match(await page.locator(".etcdscope-error").innerText(), /requested lease not found/);
  assert.equal(await put.locator("[data-etcdscope-hidden]").count(), 0, "the reader's own text is hidden");
  await close();
}

async function postStaysAPost(browser) {
  const body = fences(
    "$ etcdctl watch a\nPUT\na\n1\nDELETE\na\n^C",
    "etcdctl lease grant 5\netcdctl put a 1 --lease=$LEASE\nseq 30",
    "sleep 6\netcdctl get a",
    "etcdctl put a 2",
  );
  const { page, close } = await openPost(browser, `<p>${"Text<br>".repeat(40)}${body}<p>${"Text<br>".repeat(40)}`, {
    query: "?auto&lang=en",
    viewport: { width: 390, height: 664 },
  });
  const [third, top] = [page.locator("etcd-scope").nth(2), async () => (await third.boundingBox()).y];
  await page
    .locator("etcd-scope")
    .last()
    .evaluate((element) => element.scrollIntoView({ block: "end" }));
  const before = await top();
  assert.match(await runBlock(page, 2), /6 seconds pass\n\$ etcdctl get a/);
  assert.ok(Math.abs((await top()) - before) < 2, "the tapped block has moved");
  assert.equal((await third.innerText()).match(/DELETE|expired/g).length, 1);
  await runBlock(page, 3);
  assert.equal(await page.locator("etcd-scope > pre").first().textContent(), "PUT\na\n1\nDELETE\na\n\n");
  assert.equal(await page.getByRole("button", { name: "Stop" }).count(), 0);
  await close();
}

export const visits = [
  ["embeds: a made-up lease ID and a broken grant fail, and a retyped grant keeps its ID", mistakesFail],
  ["embeds: later blocks use an edited lease, also after a reload", editedLease],
  ["embeds: the tapped block stays in view, an expiry is reported once, and ^C stops a watch", postStaysAPost],
  ["embeds: a background watch prints below its own block", backgroundWatch],
  ["embeds: a background job prints below its own block", backgroundJob, { full: true }],
  ["embeds: a reader who waited too early can retry from the block that failed", retryAfterWaiting, { full: true }],
  ["embeds: only the newest lease of a repeated grant has the author's ID", repeatedGrant, { full: true }],
  ["embeds: edited Go runs, and its output replaces a block of sample output", editedGo],
  ["embeds: a figure is found under a sub-path", figureUnderSubPath],
  ["embeds: a list item can ask the reader to wait", waitInListItem],
  ["embeds: by default, a lease outlives the reading, and expires during sleep", waitingClock("?auto")],
  ["embeds: clock=manual is the same as the default", waitingClock("?auto&clock=manual"), { full: true }],
  ["embeds: on a running clock, the reader is told that a lease expired", runningClock, { full: true }],
  ["embeds: a lease outlives a wait until its keep-alive is stopped", stopKeepAlive, { full: true }],
  ["embeds: a manual clock lets the cluster react to a click in the picture", faultInPicture, { full: true }],
  ["embeds: Ctrl-C, a line that the reader adds, and a substitute for docker", transcript],
  ["embeds: nothing is drawn between two blocks with pictures", hiddenBetweenPictures, { full: true }],
  ["embeds: unknown options are reported, and set no attribute", badOptions],
  ["embeds: swiping over a picture or a lesson scrolls the page", swipes, { full: true }],
  ["embeds: the store picture below a block, and Start over", storeAndStartOver],
  ["embeds: a whole lesson with one tag", wholeLesson, { full: true }],
  ["embeds: a lesson neither scrolls its page nor takes the focus", pageStaysPut, { full: true }],
];
