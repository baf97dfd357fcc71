// `window.etcdscopeReady` and iframe messages report their failures.

import { allowError } from "./page-errors.mjs";
import { expect, test } from "./playwright/fixtures.mjs";

test("async API: the promise waits for the URL's commands", async ({ page }) => {
  await page.goto("?run=etcdctl+put+a+1", { waitUntil: "domcontentloaded" });
  const report = await page.evaluate(async () => (await window.etcdscopeReady).exec("etcdctl get a"));
  expect(report).toMatchObject({ stdout: "a\n1\n", exitCode: 0 });
});

test("async API: failures reject, and there is no other API", async ({ page }) => {
  await page.goto("?mode=workbench&lang=en");
  const results = await page.evaluate(async () => {
    const api = await window.etcdscopeReady;
    const settled = await Promise.allSettled([api.switchTo("missing"), api.seek("sideways"), api.state()]);
    return {
      statuses: settled.map(({ status }) => status),
      failed: await api.exec("sim branch missing"),
      globals: ["etcdscope", "etcdscopeBridge"].filter((name) => name in window),
    };
  });
  expect(results).toMatchObject({
    statuses: ["rejected", "rejected", "fulfilled"],
    failed: { exitCode: 2, stderr: expect.stringContaining("missing") },
    globals: [],
  });
});

test("async API: a missing shell and too many members are rejected", async ({ page }) => {
  await page.goto("?mode=workbench&lang=en");
  const results = await page.evaluate(async () => {
    const api = await window.etcdscopeReady;
    const settled = await Promise.allSettled([api.type("nope", "etcdctl put a 1"), api.reset("members=9")]);
    return { errors: settled.map(({ reason }) => reason?.message), members: (await api.state()).members.length };
  });
  expect(results).toEqual({
    errors: ["there is no shell named nope. Open it first", "members=9 is out of range: a cluster has 1 to 7 members"],
    members: 3,
  });
});

test("async API: an iframe message gets an error for a failed seek, whatever its `strict` field", async ({ page }) => {
  await page.goto("?mode=workbench");
  const types = await page.evaluate(async () => {
    await window.etcdscopeReady;
    const frame = Object.assign(document.createElement("iframe"), { src: "?view=terminal" });
    const next = (isWanted) =>
      new Promise((resolve) => addEventListener("message", ({ data }) => isWanted(data) && resolve(data.type)));
    const ready = next(({ type }) => type === "ready");
    document.body.append(frame);
    await ready;
    const seek = (strict, id) => {
      frame.contentWindow.postMessage({ etcdscope: 1, type: "seek", id, strict, to: "sideways" }, "*");
      return next((data) => data.id === id);
    };
    return Promise.all([undefined, true, false].map(seek));
  });
  expect(types).toEqual(["error", "error", "error"]);
});

test("async API: an iframe names a failed clock command, and its height shrinks again", async ({ page }) => {
  // The iframe pushes the app out of the window.
  allowError(/^illegible/);
  await page.goto("?mode=workbench");
  const [report, grown, shrunk] = await page.evaluate(async () => {
    await window.etcdscopeReady;
    const frame = Object.assign(document.createElement("iframe"), { src: "?view=terminal", width: 600, height: 300 });
    const next = (isWanted) =>
      new Promise((resolve) => addEventListener("message", ({ data }) => isWanted(data) && resolve(data)));
    const send = (message) => frame.contentWindow.postMessage({ etcdscope: 1, ...message }, "*");
    const ready = next(({ type }) => type === "ready");
    document.body.prepend(frame);
    await ready;
    send({ type: "run", id: 1, text: "sim branch nope" });
    const { reports } = await next(({ id }) => id === 1);
    send({ type: "run", text: "seq 10\nseq 10\nseq 10\nseq 10" });
    frame.height = (await next(({ height }) => height > 700)).height;
    send({ type: "reset" });
    return [reports[0], frame.height, (await next(({ height }) => height < 700)).height];
  });
  expect(report).toMatchObject({ exitCode: 2, stderr: expect.stringContaining("nope") });
  expect(shrunk).toBeLessThan(Number(grown));
});

test("async API: the promise waits for the URL's lesson", async ({ page }) => {
  await page.goto("?lesson=partition&goto=3&lang=en", { waitUntil: "commit" });
  await page.waitForFunction(() => "etcdscopeReady" in window);
  const text = await page.evaluate(() =>
    window.etcdscopeReady.then(() => document.querySelector(".player")?.textContent),
  );
  expect(text).toMatch(/\w/);
  expect(text).not.toContain("Loading the lesson");
});
