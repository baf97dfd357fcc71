// The app while its code is still downloading, or cannot be downloaded (docs/architecture.md).

import assert from "node:assert/strict";

import { api, apiReady } from "../api.mjs";
import { watchedPage } from "../browser.mjs";
import { installTraps, serveFaulty, trapNow } from "../faulty-host.mjs";
import { Learner } from "../learn.mjs";
import { allowError, expectError } from "../page-errors.mjs";
import { dice } from "../random.mjs";

const PLAYGROUND = "?mode=playground";
const WAITING = "Your commands and clicks will run in a moment";
const post = (body) => ({
  query: "post.html",
  pages: { "post.html": `<!doctype html><html lang="en"><script async src="etcd-scope.js"></script>${body}` },
});
const FAILED_DOWNLOAD = /^(request failed|\d{3}|console error: Failed to load resource):.*\.wasm/;
const BLOCK = "<etcd-scope><pre><code>etcdctl put a 1</code></pre></etcd-scope>";

/** Runs `test` on a first visit, and checks that nothing threw. */
async function visit(browser, faults, { query = "", pages, trapAt, ...options }, test) {
  if (Object.keys(faults).length) allowError(FAILED_DOWNLOAD);
  const host = await serveFaulty(faults, pages);
  const { page, context } = await watchedPage(browser, host.url, {
    mode: null,
    permissions: ["clipboard-read", "clipboard-write"],
    ...options,
  });
  page.setDefaultTimeout(60_000);
  await page.addInitScript(installTraps, trapAt);
  try {
    await page.goto(host.url + query, { waitUntil: "commit" });
    await test(page, host);
  } finally {
    await context.close();
    host.close();
  }
}

const started = (page) => page.locator("[data-boot=stands]").waitFor({ state: "attached" });
const output = (page, text) =>
  page.getByRole("log").getByText(text, { exact: true }).first().waitFor({ state: "attached" });
const atStage = (page, stage) =>
  page.locator(`.tour[data-stage="${stage}"] #tour-button[data-playing=false]`).waitFor();
const type = (page, text) => page.locator("#command:visible").pressSequentially(text);
const paste = async (page, text) => {
  await page.evaluate((text) => navigator.clipboard.writeText(text), text);
  await page.locator("#command:visible").press("ControlOrMeta+v");
};

async function shareLink(browser, base) {
  const { page, context } = await Learner.open(browser, base);
  for (const line of ["put city paris", "lease grant 90", "put owner me --lease=$LEASE", "get city"])
    await api(page).exec(`etcdctl ${line}`);
  return new URL(
    await api(page)
      .link()
      .finally(() => context.close()),
  ).hash;
}

async function leaveLoadingLesson(browser, base) {
  const learner = await Learner.open(browser, base);
  const { page } = learner;
  const requested = new Promise((resolve) => page.route("**/partition.story*", resolve));
  await page.getByRole("link", { name: "Lessons", exact: true }).click();
  await page.locator("a[href*='lesson=partition']").first().dispatchEvent("click");
  const route = await requested;
  await page.getByRole("link", { name: "Playground", exact: true }).click();
  await learner.enter("etcdctl put mine kept", "OK");
  await Promise.all([page.waitForEvent("requestfinished", (request) => request === route.request()), route.continue()]);
  await learner.enter("etcdctl put other 1", "OK");
  await learner.enter("etcdctl get mine --print-value-only", "kept");
  await learner.byTestId("rev-3-0").waitFor();
  assert.match(page.url(), /mode=playground/);
  await learner.leave();
}

async function startersSuffice(browser, base) {
  const typePut = (page) => type(page, "etcdctl put town rome\n").then(() => output(page, "OK"));
  const entries = [
    [
      {},
      (page) =>
        page
          .getByTestId("tour-button")
          .click()
          .then(() => atStage(page, 1)),
    ],
    [{ query: PLAYGROUND }, typePut],
    [{ query: "?mode=workbench" }, typePut],
    [
      { query: "?lesson=core-keys" },
      (page) =>
        page
          .getByTestId("player-button")
          .click()
          .then(() => output(page, "OK")),
    ],
    [
      { query: "?puzzle=one-more-revision" },
      (page) =>
        page
          .locator(".puzzle")
          .waitFor()
          .then(() => typePut(page)),
    ],
    [
      { query: await shareLink(browser, base) },
      (page) => page.getByTestId("health-revision").getByText("r3").waitFor(),
    ],
    [
      post(BLOCK.replace("scope", 'scope view="store"')),
      (page) =>
        page
          .getByRole("button", { name: "Run" })
          .click()
          .then(() => page.frameLocator("iframe").getByTestId("rev-2-0").waitFor()),
    ],
  ];
  const explain = (page) => async (error) => {
    const frame = page.frames().at(-1);
    const stack = await frame.evaluate(() => performance.getEntriesByName("etcdscope-pause")[0]?.detail);
    assert.fail(`${page.url()}: ${error.message}\nThe starter paused at: ${stack}`);
  };
  for (const [options, test] of entries)
    await visit(browser, { rest: "stall" }, options, (page) => test(page).catch(explain(page)));
}

async function keyAtStartup(browser, base) {
  const page = await browser.newPage({ serviceWorkers: "block" });
  await page.addInitScript(() => {
    const pressKey = () => {
      if (document.documentElement.dataset.boot !== "stands") return;
      document.activeElement.dispatchEvent(new KeyboardEvent("keydown", { key: "e", bubbles: true }));
      window.receiver = document.activeElement.localName;
    };
    new MutationObserver(pressKey).observe(document, { subtree: true, attributeFilter: ["data-boot"] });
  });
  await page.goto(`${base}?mode=workbench`);
  await started(page);
  assert.equal(await page.evaluate(() => window.receiver), "textarea");
}

const slowTypist = (browser) =>
  visit(browser, { rest: "stall" }, { query: PLAYGROUND }, async (page) => {
    await page.locator("#command:visible").pressSequentially("etcdctl put town rome\n", { delay: 1500 });
    await output(page, "OK");
  });

const workerPrecompiles = (browser) =>
  visit(browser, { rest: "stall" }, { query: PLAYGROUND }, async (page) => {
    await page.waitForFunction(() => performance.getEntriesByName("etcdscope-precompiled").length);
    await type(page, "etcdctl put town rome\n");
    await output(page, "OK");
  });

const withoutWorkers = (browser) =>
  visit(browser, {}, post(""), async (page, host) => {
    await page.addInitScript(() => delete window.Worker);
    await page.goto(host.url + PLAYGROUND);
    await page.locator("[data-rest=here]").waitFor();
    await type(page, "etcdctl put town rome\n");
    await output(page, "OK");
  });

const runPressedEarly = (browser) =>
  visit(browser, { first: "stall", rest: "stall" }, {}, async (page, host) => {
    await page.getByTestId("tour-button").dblclick();
    await page.getByText(WAITING).waitFor();
    assert.ok(await page.locator(".boot-wait progress").isVisible());
    host.repair("first");
    await atStage(page, 1);
    await page.locator(".boot-wait").waitFor({ state: "hidden" });
  });

const inputWaitsInOrder = (browser) =>
  visit(browser, { rest: "cut" }, { query: PLAYGROUND }, async (page, host) => {
    await started(page);
    await type(page, "etcdctl put city paris\n");
    await output(page, "OK");
    await trapNow(page);
    await paste(page, "etcdctl get city --print-value-only | tr a-z A-Z");
    await type(page, "\ntr a-z A-Z <<END\nheredoc\nEND\necho unfinis");
    await page.keyboard.press("Escape");
    await page.getByRole("button", { name: "中文" }).click();
    await page.evaluate(() => void (window.answer = window.etcdscopeReady.then((app) => app.exec("echo api"))));
    await page.getByText("Couldn't download the rest of etcdscope").waitFor();
    await page.getByRole("button", { name: "Retry" }).click();
    host.repair("rest");
    await page.locator("html[lang^=zh][data-rest=here]").waitFor();
    await output(page, "PARIS");
    await output(page, "HEREDOC");
    assert.equal(await page.locator("#command").inputValue(), "echo unfinis");
    assert.equal((await page.evaluate(() => window.answer)).stdout, "api\n");
  });

const stallIsRetried = (browser) =>
  visit(browser, { rest: ["stall"] }, {}, async (page, host) => {
    await page.locator("[data-rest=here]").waitFor();
    assert.deepEqual(
      host.requests.slice(1),
      ["start", "start", "common"].map((name) => `_${name}_rest.wasm-patch.xz`),
    );
  });

async function typingWhileLinkLoads(browser, base) {
  const query = await shareLink(browser, base);
  await visit(browser, { first: [503, "cut", "stall"] }, { query }, async (page, host) => {
    await type(page, "etcdctl get owner\necho dra");
    await page.getByText("$ etcdctl get owner").waitFor();
    while (host.requests.length < 3) await page.waitForEvent("response");
    host.repair("first");
    await page.waitForFunction(
      () => document.querySelector(".learn:not([data-prerendered]) #command")?.value === "echo dra",
    );
    await output(page, "me");
  });
}

const redeploy = (browser) =>
  visit(browser, { rest: "stall" }, { query: PLAYGROUND }, async (page, host) => {
    await started(page);
    await type(page, "etcdctl put city paris\n");
    await output(page, "OK");
    await page.evaluate(() =>
      addEventListener("keydown", ({ key }) => key === "Enter" && (window.importsUntilTrap = 1), true),
    );
    await type(page, "etcdctl get city | tr a-z A-Z\necho dra");
    host.redeploy();
    await page.getByText("A new version of etcdscope is available").waitFor();
    await page.getByRole("button", { name: "Reload" }).click();
    await output(page, "PARIS");
    await page.waitForFunction(() => document.getElementById("command").value === "echo dra");
    assert.equal((await api(page).state()).revision, 2);
  });

const apiWaitsForCode = (browser) =>
  visit(browser, { rest: "stall" }, { query: PLAYGROUND }, async (page, host) => {
    // The promise does not wait for the complete module.
    await apiReady(page);
    await trapNow(page);
    const forked = api(page).fork("other");
    await page.getByText(WAITING).waitFor();
    host.repair("rest");
    assert.equal((await forked).branch, "other");
    await api(page).exec("etcdctl put city paris");
    const value = await page.evaluate(async () => {
      const { fetch } = await window.etcdscopeReady;
      const response = await fetch("/v3/kv/range", { method: "POST", body: '{"key":"Y2l0eQ=="}' });
      return atob((await response.json()).kvs[0].value);
    });
    assert.equal(value, "paris");
  });

/** Types, pastes and clicks at random while the app traps at random. Every put must arrive once, in order. */
const randomInput = (firstSeed, count) => async (browser) => {
  for (let seed = firstSeed; seed < firstSeed + count; seed += 1) {
    const random = dice(seed);
    const options = {
      query: random.one([PLAYGROUND, "?mode=workbench"]),
      trapAt: 1 + random.below(random.one([300, 6000, 60_000])),
      reducedMotion: "reduce",
    };
    await visit(browser, { rest: ["stall", "cut", 404, 503][seed % 4] }, options, async (page, host) => {
      const [keys, repairAt] = [[], 2 + random.below(6)];
      await page.locator("#command:visible").click();
      for (let step = 0; step < 8; step += 1) {
        const line = `etcdctl put key${step} ${random.one(["1", "'two words'", "$(seq 3 | wc -l)", "1 -w json"])}`;
        keys.push(`key${step}`);
        await (random.below(3) ? type(page, line) : paste(page, line));
        await page.keyboard.press("Enter");
        if (!random.below(3)) await page.keyboard.press("Escape");
        await page.mouse.move(random.below(1440), random.below(900));
        const harmless = await page
          .locator(":is(.picture-choice [role=tab], .header [data-act=language]):visible")
          .all();
        // The app may replace a prerendered button at any moment, so this clicks its position.
        const box = await random.one(harmless)?.boundingBox();
        if (box) await page.mouse.click(box.x + box.width / 2, box.y + box.height / 2);
        await page.evaluate(
          (count) => window.importsUntilTrap <= 0 && (window.importsUntilTrap = count),
          1 + random.below(3000),
        );
        if (step === repairAt) host.repair("rest");
      }
      await type(page, "echo all done\n");
      await output(page, "all done");
      const { stdout } = await api(page).exec("etcdctl get key --prefix -w json");
      assert.deepEqual(
        JSON.parse(stdout).kvs.map((kv) => [atob(kv.key), kv.mod_revision]),
        keys.map((key, index) => [key, index + 2]),
        await page.locator(".terminal").innerText(),
      );
    }).catch((error) => assert.fail(`seed ${seed}: ${error.message}`));
  }
};

const lessonScreen = (browser) =>
  visit(browser, { first: "stall" }, { query: "?lesson=partition&lang=zh" }, async (page, host) => {
    const title = await page.locator("[data-prerendered] .player h1").innerText();
    await page.getByTestId("player-button").click();
    host.repair("first");
    await page
      .locator("[data-boot=stands] #tour-button:is([data-playing=true], [data-finished=true])")
      .first()
      .waitFor();
    assert.equal(await page.locator(".player h1").innerText(), title);
  });

const puzzleScreen = (browser) =>
  visit(browser, { first: "stall" }, { query: "?puzzle=one-more-revision" }, async (page, host) => {
    const title = await page.locator("[data-prerendered] .puzzle h1").innerText();
    await page.locator("#command").fill("etcdctl put typed ahead");
    await page.keyboard.press("Enter");
    host.repair("first");
    await output(page, "OK");
    assert.equal(await page.locator(".puzzle h1").innerText(), title);
  });

const embeddedLesson = (browser) =>
  visit(browser, {}, post('<etcd-scope lesson="partition"></etcd-scope>'), async (page, host) => {
    const lesson = page.frameLocator("iframe");
    await lesson.locator("[data-boot=idle] .player h1").waitFor();
    assert.deepEqual(host.requests, []);
    await lesson.getByTestId("player-button").click();
    await lesson.locator("#tour-button:is([data-playing=true], [data-finished=true])").waitFor();
  });

const sharedDownload = (browser) =>
  visit(browser, {}, post(`${BLOCK}<etcd-scope lesson="partition"></etcd-scope>`), async (page, host) => {
    await page.frameLocator("[lesson] iframe").getByTestId("player-button").click();
    await page.getByRole("button", { name: "Run" }).click();
    await page.locator("etcd-scope > pre").getByText("OK").waitFor();
    for (const frame of page.frames().slice(1)) await frame.locator("[data-rest=here]").waitFor({ state: "attached" });
    assert.deepEqual(host.requests, ["_lesson_bg.wasm.xz", "_lesson_rest.wasm-patch.xz", "_common_rest.wasm-patch.xz"]);
  });

const blockOffline = (browser) =>
  visit(browser, {}, post(BLOCK), async (page) => {
    const run = page.getByRole("button", { name: "Run" });
    expectError(/ERR_INTERNET_DISCONNECTED|Failed to fetch/);
    for (const unreachable of [/blocks[\w-]*\.js/, /[?&]at=/, /\.wasm/]) {
      await page.route(unreachable, (route) => route.abort("internetdisconnected"));
      await run.click();
      await page.locator("etcd-scope:has([aria-busy=false]) [role=alert]").getByText("Check your connection").waitFor();
      await page.unroute(unreachable);
    }
    await run.click();
    await page.locator("etcd-scope > pre").getByText("OK").waitFor();
    assert.equal(await page.getByRole("alert").count(), 0);
    assert.equal(
      await page.frameLocator("iframe").locator(".panel").count(),
      0,
      "a block without a picture has no panels",
    );
  });

const full = { full: true };
export const sharedOptions = { published: true };
export const visits = [
  ["loading: a lesson that arrives after the user has left it stays closed", leaveLoadingLesson],
  ["loading: each entry gives its first answer on its starter", startersSuffice, full],
  ["loading: a first put that takes half a minute to type needs only the starter", slowTypist, full],
  ["loading: a key pressed just as the app starts reaches the prompt", keyAtStartup, full],
  ["loading: a worker compiles the starter without disturbing the app", workerPrecompiles, full],
  ["loading: the app loads where workers are unavailable", withoutWorkers, full],
  ["loading: Run pressed early shows progress and then plays once", runPressedEarly],
  ["loading: typing, pasting, clicks and API calls wait for missing code", inputWaitsInOrder],
  ["loading: a stalled download is retried", stallIsRetried, full],
  ["loading: a share link survives failed requests, and keeps what is typed", typingWhileLinkLoads],
  ["loading: after a redeploy, a reload keeps the session and the waiting command", redeploy],
  ["loading: an API method waits for missing code, and the page stays responsive", apiWaitsForCode],
  ["loading: random input is neither lost nor repeated", randomInput(1, 2), { replay: true }],
  ["loading: more random input is neither lost nor repeated", randomInput(3, 12), { ...full, replay: true }],
  ["loading: a lesson shows its first screen before the app", lessonScreen],
  ["loading: the first puzzle shows its screen before the app", puzzleScreen],
  ["loading: an embedded lesson downloads the app when the reader starts", embeddedLesson],
  ["loading: two embeds share one download", sharedDownload, full],
  ["loading: a block says when the app cannot be loaded, and then recovers", blockOffline],
];
