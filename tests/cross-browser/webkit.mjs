// WebKitGTK's own small browser, by classic WebDriver: a few requests to a program that Debian
// brings. It needs a screen, which Xvfb imitates.

import { spawn } from "node:child_process";
import { writeFileSync } from "node:fs";
import { createServer } from "node:net";

// WebDriver's names for keys that write nothing.
const KEYS = {
  Enter: "\uE007", Tab: "\uE004", Escape: "\uE00C", Backspace: "\uE003", Delete: "\uE017",
  ArrowLeft: "\uE012", ArrowUp: "\uE013", ArrowRight: "\uE014", ArrowDown: "\uE015",
  Control: "\uE009", Shift: "\uE008",
  Home: "\uE011", End: "\uE010", PageUp: "\uE00E", PageDown: "\uE00F",
};

const freePort = () => new Promise((done) => {
  const server = createServer().listen(0, "127.0.0.1", () => {
    const { port } = server.address();
    server.close(() => done(port));
  });
});

/** A screen that nobody sees; resolves to its name. */
async function startScreen() {
  const options = ["-displayfd", "3", "-screen", "0", "1920x1200x24", "-nolisten", "tcp"];
  const screen = start("Xvfb", options, { stdio: ["ignore", "ignore", "ignore", "pipe"] });
  const name = await new Promise((done, failed) => {
    screen.once("error", failed);
    screen.stdio[3].once("data", (line) => done(`:${String(line).trim()}`));
  });
  return { name, close: () => screen.kill() };
}

/** A program that ends with this one, however that ends. */
function start(program, args, options) {
  const child = spawn(program, args, options);
  const end = () => child.kill();
  process.once("exit", end);
  child.once("exit", () => process.off("exit", end));
  return child;
}

/** The driver sometimes never answers, for example a request for a screenshot. */
const COMMAND_TIMEOUT_MS = 310_000;
const QUICK_TIMEOUT_MS = 20_000;

/** Sends one command; an error of the browser is thrown with its words. */
async function ask(url, method, body, signal = AbortSignal.timeout(body ? COMMAND_TIMEOUT_MS : QUICK_TIMEOUT_MS)) {
  const answer = await fetch(url, { method, body: body && JSON.stringify(body), signal });
  const { value } = await answer.json();
  if (!answer.ok) throw new Error(`${value.error}: ${value.message}`);
  return value;
}

async function startDriver(program, display) {
  const port = await freePort();
  const env = {
    ...process.env,
    DISPLAY: display,
    GDK_BACKEND: "x11",
    // Without a graphics card this draws five times as many frames.
    WEBKIT_DISABLE_COMPOSITING_MODE: "1",
  };
  const driver = start(program, [`--port=${port}`], { env, stdio: "ignore" });
  const url = `http://127.0.0.1:${port}`;
  // It says nothing when it listens.
  for (let left = 200; left; left -= 1) {
    const ready = await ask(`${url}/status`, "GET").catch(() => null);
    if (ready) return { url, close: () => driver.kill() };
    await new Promise((done) => setTimeout(done, 50));
  }
  driver.kill();
  throw new Error(`${program} does not answer`);
}

const strokes = (keys) =>
  keys.flatMap((value) => [{ type: "keyDown", value }, { type: "keyUp", value }]);

/** Runs in the page; an async script of WebDriver ends by calling its last argument. */
const SCRIPT = (work) => `const [args, done] = arguments;
  (async () => (${work})(...args))().then((value) => done({ value: value ?? null }),
    (error) => done({ error: String(error?.stack ?? error) }));`;

/** So long a browser may take to start: now and then its driver waits for ever. */
const START_MS = 30_000;

export async function startWebKit(program) {
  const screen = await startScreen();
  // Each page has its own driver process, which keeps Node running until it is stopped.
  const drivers = [];
  return {
    async open(size) {
      const session = await begin(program, screen.name);
      drivers.push(session.driver);
      return open(session, size);
    },
    async close() {
      for (const driver of drivers) driver.close();
      screen.close();
    },
  };
}

/** A driver of its own with an empty page; a second and third where one doesn't come. */
async function begin(program, display, tries = 3) {
  const driver = await startDriver(program, display);
  try {
    const signal = AbortSignal.timeout(START_MS);
    const { sessionId } = await ask(`${driver.url}/session`, "POST", { capabilities: {} }, signal);
    return { driver, sessionId };
  } catch (error) {
    driver.close();
    if (tries === 1) throw error;
    return begin(program, display, tries - 1);
  }
}

async function open({ driver, sessionId }, { width, height }) {
  const page = `${driver.url}/session/${sessionId}`;
  const send = (path, body) => ask(`${page}/${path}`, "POST", body);
  const act = (type, id, actions) => send("actions", { actions: [{ type, id, actions }] });
  await send("timeouts", { script: 300_000 });
  await send("window/rect", { x: 0, y: 0, width, height });
  return {
    troubles: [],
    go: (url) => send("url", { url }),
    async run(work, args) {
      const answer = await send("execute/async", { script: SCRIPT(work), args: [args] });
      if (!answer) throw new Error("a dialog of the page came between");
      if (answer.error) throw new Error(answer.error);
      return answer.value;
    },
    click: (x, y) => act("pointer", "mouse", [
      { type: "pointerMove", x, y },
      { type: "pointerDown", button: 0 },
      { type: "pointerUp", button: 0 },
    ]),
    type: (text) =>
      act("key", "keys", strokes([...text].map((it) => (it === "\n" ? KEYS.Enter : it)))),
    press: (keys) => {
      const values = keys.split("+").map((it) => KEYS[it] ?? it);
      const up = values.map((value) => ({ type: "keyUp", value })).reverse();
      return act("key", "keys", [...values.map((value) => ({ type: "keyDown", value })), ...up]);
    },
    async picture(path) {
      writeFileSync(path, Buffer.from(await ask(`${page}/screenshot`, "GET"), "base64"));
    },
    async close() {
      await ask(page, "DELETE").finally(driver.close);
    },
  };
}
