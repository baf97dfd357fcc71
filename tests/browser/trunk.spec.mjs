// Plain `trunk serve` runs the app, and reloads it after an edit.

import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { ROOT } from "./browser.mjs";
import { expect, test } from "./playwright/fixtures.mjs";
import { useTool } from "./tools.mjs";

// Only the default tier has compiled the plain build already, so the full tier leaves this test to the matrices.
const tag = (process.env.TEST_TIER ?? "default") === "default" ? [] : "@matrix";
test.setTimeout(1_800_000);

async function freePort() {
  const server = createServer().listen(0, "127.0.0.1");
  await once(server, "listening");
  const { port } = server.address();
  await once(server.close(), "close");
  return port;
}

/** Resolves when Trunk's server is listening, and rejects if the first build fails. */
function whenListening(trunk) {
  let log = "";
  return new Promise((resolve, reject) => {
    for (const stream of [trunk.stdout, trunk.stderr]) {
      stream.on("data", (text) => {
        log += text;
        if (log.includes("error from build pipeline")) reject(new Error(log));
        if (log.includes("server listening")) resolve();
      });
    }
    trunk.on("error", reject).on("exit", () => reject(new Error(log)));
  });
}

test("trunk serve: the app runs a put, and reloads with its session after an edit", { tag }, async ({ page }) => {
  useTool("trunk");
  const [dist, watched] = ["dist", "watched"].map((name) => mkdtempSync(join(tmpdir(), `etcdscope-trunk-${name}-`)));
  const port = await freePort();
  // Other tests are reading the sources, and dist/ is the developer's, so Trunk writes and watches elsewhere.
  const args = ["serve", "--port", String(port), "--dist", dist, "--watch", watched];
  const trunk = spawn("trunk", args, { cwd: ROOT, env: { ...process.env, NO_COLOR: "true" }, detached: true });
  try {
    await whenListening(trunk);
    const socket = page.waitForEvent("websocket");
    await page.goto(`http://127.0.0.1:${port}/?mode=playground&lang=en`);
    await page.locator("[data-rest=here]").waitFor();
    await page.locator("#command").fill("etcdctl put hello world");
    await page.keyboard.press("Enter");
    await expect(page.getByTestId("rev-2-0")).toBeAttached();
    await socket;

    const reloaded = page.waitForEvent("load", { timeout: 300_000 });
    writeFileSync(join(watched, "edited.css"), "");
    await reloaded;
    await expect(page.getByTestId("rev-2-0")).toBeAttached();
  } finally {
    if (trunk.pid && trunk.exitCode === null) process.kill(-trunk.pid, "SIGKILL");
    for (const directory of [dist, watched]) rmSync(directory, { recursive: true, force: true, maxRetries: 5 });
  }
});
