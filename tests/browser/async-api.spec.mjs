// `window.etcdscopeReady`, and strict iframe messages, report the failures that the earlier API hides.

import { expect, test } from "./playwright/fixtures.mjs";

test("async API: the promise waits for the URL's commands", async ({ page }) => {
  await page.goto("?run=etcdctl+put+a+1", { waitUntil: "domcontentloaded" });
  const report = await page.evaluate(async () => (await window.etcdscopeReady).exec("etcdctl get a"));
  expect(report).toMatchObject({ stdout: "a\n1\n", exitCode: 0 });
});

test("async API: failures reject, and the earlier API keeps its results", async ({ page }) => {
  await page.goto("?mode=workbench&lang=en");
  const results = await page.evaluate(async () => {
    const api = await window.etcdscopeReady;
    const settled = await Promise.allSettled([api.switchTo("missing"), api.seek("sideways"), api.state()]);
    return {
      statuses: settled.map(({ status }) => status),
      strict: await api.exec("sim branch missing"),
      earlier: await window.etcdscope.exec("sim branch missing"),
      returnsError: window.etcdscope.switchTo("missing") instanceof Error,
    };
  });
  expect(results).toMatchObject({
    statuses: ["rejected", "rejected", "fulfilled"],
    strict: { exitCode: 2, stderr: expect.stringContaining("missing") },
    earlier: { exitCode: 0, stderr: "" },
    returnsError: true,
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

test("async API: only a strict iframe message gets an error for a failed seek", async ({ page }) => {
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
    return Promise.all([true, false].map(seek));
  });
  expect(types).toEqual(["error", "answer"]);
});

test("async API: an iframe names a failed clock command, and its height shrinks again", async ({ page }) => {
  await page.goto("?mode=workbench");
  const [error, grown, shrunk] = await page.evaluate(async () => {
    await window.etcdscopeReady;
    const frame = Object.assign(document.createElement("iframe"), { src: "?view=terminal", width: 600, height: 300 });
    const next = (isWanted) =>
      new Promise((resolve) => addEventListener("message", ({ data }) => isWanted(data) && resolve(data)));
    const send = (message) => frame.contentWindow.postMessage({ etcdscope: 1, ...message }, "*");
    const ready = next(({ type }) => type === "ready");
    document.body.prepend(frame);
    await ready;
    send({ type: "run", id: 1, text: "sim branch nope" });
    const { error } = await next(({ id }) => id === 1);
    send({ type: "run", text: "seq 10\nseq 10\nseq 10\nseq 10" });
    frame.height = (await next(({ height }) => height > 700)).height;
    send({ type: "reset" });
    return [error, frame.height, (await next(({ height }) => height < 700)).height];
  });
  expect(error).toContain("nope");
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
