// Visits that each engine must do as the others do: clicks, keys and what is then read. What
// they leave behind is compared by run.mjs.

import assert from "node:assert/strict";
import { existsSync, readFileSync, readdirSync } from "node:fs";

import { nativeHash } from "../browser/native-hash.mjs";
import { serveDist } from "../browser/browser.mjs";
import { distPath } from "../browser/build.mjs";
import { serveFaulty } from "../browser/faulty-host.mjs";
import { clipboardVisits } from "./clipboard.mjs";
import { editorVisits } from "./editor.mjs";

const ROOT = new URL("../../", import.meta.url);
const text = (path) => readFileSync(new URL(path, ROOT), "utf8");

/** The whole program is here, and its members agree on a leader. */
const stands = () => {
  const leader = document.querySelector('[data-testid="health-leader"]')?.textContent;
  return document.documentElement?.dataset.rest === "here" && /infra\d/.test(leader);
};

export async function enter(page, address) {
  await page.go(address);
  await page.until(stands);
}

/** Waits until a line that was printed reads so. */
const printed = (page, wanted) =>
  page.until((wanted) => {
    const lines = document.querySelectorAll('[role="log"] [data-kind="out"] .text');
    return [...lines].some((it) => it.textContent.includes(wanted));
  }, wanted);

/** Types a line and waits for what it prints. */
async function types(page, line, answer) {
  await page.type(`${line}\n`);
  await printed(page, answer);
}

async function firstPut(page, base) {
  await enter(page, `${base}?mode=workbench&lang=en`);
  await page.click("button", "Run etcdctl put hello world");
  await printed(page, "OK");
  await types(page, "get hello -w json", '"value":"d29ybGQ="');
}

/** Presses a step's main button until the step is finished. */
async function walkStep(page, at) {
  await page.until((it) => document.querySelector(it) !== null, `[data-testid="step-${at}"][aria-current]`);
  await page.until(() => {
    const button = document.getElementById("tour-button");
    if (button.dataset.finished !== "true") button.click();
    return button.dataset.finished === "true" && button.dataset.playing !== "true";
  });
}

/** Walks a lesson from its first step, to its end or so far. */
export async function walk(page, most = Infinity) {
  const steps = await page.until(() => document.querySelectorAll('[data-testid^="step-"]').length);
  for (let at = 1; at <= Math.min(steps, most); at += 1) {
    if (at > 1) await page.click("#tour-button");
    await walkStep(page, at);
  }
  return steps;
}

async function course(page, base) {
  await enter(page, `${base}?mode=workbench&lang=zh`);
  await page.click(".header nav a:nth-child(3)");
  await page.click("[data-testid=lesson-core-keys]");
  await walk(page, 3);
}

async function lesson(page, base) {
  await enter(page, `${base}?mode=workbench&lang=en&lesson=core-elections`);
  await walk(page, 2);
}

async function lease(page, base) {
  await enter(page, `${base}?mode=workbench&lang=en`);
  await types(page, "LEASE=$(etcdctl lease grant 30 | awk '{print $2}'); echo got $LEASE", "got ");
  await types(page, "etcdctl put --lease=$LEASE session alive", "OK");
  await page.click("#tab-time");
  await page.click("button", "Jump to next lease expiry");
  await page.until(async () => !(await (await window.etcdscopeReady).state()).leases.length);
  await types(page, 'echo "[$(etcdctl get session)]"', "[]");
}

async function chooseShell(page, name) {
  const tab = `[data-testid="shell-${name}"]`;
  await page.click(tab);
  await page.until((it) => document.querySelector(it).ariaPressed === "true", tab);
}

async function watch(page, base) {
  await enter(page, `${base}?mode=workbench&lang=en`);
  await page.click("[popovertarget=menu]");
  await page.click('[role="menuitem"]', "New shell");
  const second = '[data-testid="shell-shell 2"]';
  await page.until((it) => document.querySelector(it)?.ariaPressed === "true", second);
  await page.type("etcdctl watch job/ --prefix\n");
  await page.until(async () => (await (await window.etcdscopeReady).output("shell 2"))?.status === "holding");
  await chooseShell(page, "shell 1");
  await types(page, "etcdctl put job/1 洗碗", "OK");
  await chooseShell(page, "shell 2");
  await printed(page, "洗碗");
}

/** The leader is killed by its menu; then the moment before is looked at, and left again. */
async function killAndBack(page, base) {
  await enter(page, `${base}?mode=workbench&lang=en`);
  const leads = () => document.querySelector('[data-testid="health-leader"]').textContent.trim();
  const first = await page.run(leads);
  await page.click(`[data-testid="node-${first}"] + .member-menu`);
  await page.click('[role="menuitem"]', "Kill");
  const next = await page.until(async (first) => {
    const now = (await (await window.etcdscopeReady).state()).leader;
    return now && now !== first && now;
  }, first);
  await page.click("button", "Pause");
  await page.click("#tab-time");
  await page.click("button", "Previous election");
  await page.until(async () => (await (await window.etcdscopeReady).position()).past);
  await page.click("button", "Back to now");
  await page.until(async (next) => (await (await window.etcdscopeReady).state()).leader === next, next);
}

async function goProgram(page, base) {
  const [program, golden] = ["txn.go", "txn.golden"].map((it) => text(`tests/data/goprograms/${it}`));
  await enter(page, `${base}?mode=workbench&lang=en`);
  await page.run(async (line) => (await window.etcdscopeReady).exec(line), `cat > txn.go <<'EOF'\n${program}EOF`);
  await page.type("go run txn.go\n");
  await printed(page, golden.split("\n")[0]);
  await page.until(async () => (await (await window.etcdscopeReady).output("shell 1")).status !== "running");
  const { stdout } = await page.run(async () => (await window.etcdscopeReady).output("shell 1"));
  assert.equal(stdout, golden);
}

const COPIED = `先写入，再读取：
$ etcdctl put greeting 你好
OK
$ etcdctl get greeting
greeting
你好
`;

/** Copied elsewhere by keys, pasted into the prompt by keys. */
async function paste(page, base) {
  await enter(page, `${base}?mode=workbench&lang=zh`);
  await page.run((text) => {
    const field = document.body.appendChild(document.createElement("textarea"));
    field.id = "engines-copied";
    field.value = text;
    field.select();
  }, COPIED);
  await page.press("Control+c");
  await page.run(() => {
    document.getElementById("engines-copied").remove();
    document.getElementById("command").focus();
  });
  await page.press("Control+v");
  await page.until(() => document.activeElement.textContent.startsWith("运行 2 行"));
  await page.press("Enter");
  await printed(page, "你好");
}

/** A link of an earlier day by its address, and forty visits as the first release wrote them. */
async function released(page, base) {
  const lesson = "tests/scripts/links/lesson.txt";
  await enter(page, `${base}?mode=workbench&lang=en${text(lesson).split("\n")[0]}`);
  await page.until(async (hash) => (await (await window.etcdscopeReady).hash()) === hash, nativeHash(text(lesson)));
  const folder = "tests/scripts/released";
  for (const file of readdirSync(new URL(folder, ROOT))) {
    const script = text(`${folder}/${file}`);
    const now = await page.run(async (script) => {
      await (await window.etcdscopeReady).open(script);
      return (await window.etcdscopeReady).hash();
    }, script);
    assert.equal(now, nativeHash(script), file);
  }
}

/** The single file, from a disk. */
async function disk(page, _, file) {
  await enter(page, `${file}?mode=workbench&lang=en`);
  await types(page, "etcdctl put hello disk", "OK");
  await types(page, "etcdctl member list | wc -l", "3");
}

/** After a first visit the server is gone: a reload runs the whole course. Only published builds are
    kept by the browser; the plain page has no names that belong to one build. */
async function offline(page) {
  const server = await serveDist();
  await enter(page, `${server.url}?mode=workbench&lang=en`);
  await page.run(async () => {
    await navigator.serviceWorker.ready;
  });
  server.close();
  // What was done is kept, and comes back with the page.
  await enter(page, `${server.url}?mode=workbench&lang=en`);
  await page.click(".header nav a:nth-child(3)");
  await page.click("[data-testid=lesson-core-keys]");
  await walk(page);
}

/** Plays the first write, and skips through the rest of the tour. */
async function tour(page, base) {
  await page.go(`${base}?lang=en`);
  await page.until(() => document.documentElement?.dataset.rest === "here");
  await page.click("#tour-button", "Run");
  await page.until(() => document.querySelector("h1").textContent === "Your write is safe");
  await page.until(() => {
    if (document.querySelector(".tour-more")) return true;
    document.getElementById("tour-button").click();
    return false;
  });
  await printed(page, "milk");
  await page.click("#tour-button", "Keep playing");
  await page.click("button", "Pause");
}

async function missingCode(page) {
  const host = await serveFaulty({ rest: "stall" });
  try {
    await page.go(`${host.url}?mode=playground&lang=en`);
    await page.until(() => document.documentElement.dataset.boot === "stands");
    await page.click("#command");
    await types(page, "etcdctl put city paris", "OK");
    await page.type("etcdctl get city | tr a-z A-Z\necho second\n");
    await page.until(() => "waits" in document.documentElement.dataset);
    host.repair("rest");
    await printed(page, "PARIS");
    await printed(page, "second");
    await page.click("button", "Pause");
    assert.deepEqual(host.requests.filter((it) => it.endsWith("_bg.wasm.xz")), ["_playground_bg.wasm.xz"]);
  } finally {
    host.close();
  }
}

async function stalledDownload(page) {
  const host = await serveFaulty({ rest: ["stall"] });
  try {
    await page.go(`${host.url}?mode=playground&lang=en`);
    await page.until(() => document.documentElement?.dataset.rest === "here");
    await page.click("button", "Pause");
    assert.equal(host.requests.filter((it) => it === "_playground_rest.wasm-patch.xz").length, 2);
  } finally {
    host.close();
  }
}

export const visits = [
  ["commands wait for missing code", missingCode],
  ["a stalled download starts again", stalledDownload],
  ["the tour", tour],
  ["a first put", firstPut],
  ["the course, in Chinese", course],
  ["a lesson by its address", lesson],
  ["a lease runs out", lease],
  ["a watch in a second shell", watch],
  ["the leader is killed, and time goes back", killAndBack],
  ["a Go program", goProgram],
  ["a copied text is pasted", paste],
  ...clipboardVisits,
  ...editorVisits,
  ["links and visits of earlier releases", released],
  ["a single file from a disk", disk],
];

/** Returns the tests that need a service worker, if the build under test has one. */
export const offlineVisits = () => (existsSync(distPath("sw.js")) ? [["the course without a network", offline]] : []);
