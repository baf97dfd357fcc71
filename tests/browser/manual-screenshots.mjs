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
import { Puzzler } from "./puzzles.mjs";
import { ASSIGNMENTS, homeworkOf } from "./submissions.mjs";
import { Visitor } from "./visitor.mjs";

const [server, browser] = await Promise.all([serveDist(), launch()]);
const directory = mkdtempSync(join(tmpdir(), "etcdscope-"));
const options = { query: "&theme=light", viewport: { width: 1280, height: 800 } };

const SCREENS = {
  course: ["lesson=core-keys&goto=4", "[data-testid=task-goals]"],
  lecture: ["lesson=core-partitions&goto=2&present", "text=price = 11"],
  editor: ["editor", "[data-testid=lesson-preview]"],
};

/** These commands draw each shape that docs/playground.md numbers. */
const LABELED_COMMANDS = [
  "etcdctl put /flag on",
  "etcdctl put /pool 20",
  "etcdctl put /pool 50",
  "etcdctl compaction 3",
  "etcdctl lease grant 20",
  "etcdctl put /web/1 up --lease=$LEASE",
  "etcdctl put /web/2 up",
  "etcdctl watch /web/ --prefix --rev=6 --endpoints=127.0.0.1:22379",
  "etcdctl del /web/2",
  "sim isolate infra1",
  "etcdctl put /flag off",
];

/** The shapes in the order of their numbers, each with the number's position as fractions of the shape's box. */
const LABELS = [
  [".store-horizon", -12, 0.96],
  ["[data-key='/pool'] .current .store-span", 0.2, 0.5],
  [".store-tombstone", 5.2, 0.5],
  [".store-bar .store-fill", 0.5, -0.8],
  [".store-watch [data-delivery=replayed]", -0.3, 0.6],
  ["[data-member='2'] .learn-timer", 1.08, 0.1],
  ["[data-read=infra3]", 1.3, 0.5],
  [".learn-entry.uncommitted", 1.15, 0.5],
  ["[data-link='0-2'] .learn-cut", 1.7, 0],
];

async function save(page, name, lang = "en", clip = undefined) {
  const [png, webp] = [join(directory, `${name}.png`), lang === "en" ? `${name}.webp` : `${name}.${lang}.webp`];
  await page.screenshot({ path: png, clip, caret: "hide", animations: "disabled" });
  execFileSync("cwebp", ["-quiet", "-lossless", "-z", "9", png, "-o", join(process.argv[2], webp)]);
}

async function saveWorkbench(lang) {
  const workbench = await Visitor.open(browser, server.url, { mode: "workbench", lang, ...options });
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

async function savePuzzle(lang) {
  const viewport = { width: 1200, height: 660 };
  const puzzler = await Puzzler.open(browser, server.url, "two-crowns", { lang, viewport, hasTouch: true });
  await puzzler.play("cut 1 2", "cut 1 3");
  await puzzler.keepDrawing(1_000);
  await save(puzzler.page, "puzzle", lang);
  await puzzler.leave();
}

async function saveGradeBook(lang) {
  const viewport = { width: 1200, height: 560 };
  const teacher = await Learner.open(browser, server.url, { lang, query: "&submissions", viewport });
  const students = { en: ["Ada", "Ben", "Chloe", "Dev"], zh: ["陈晨", "李明", "王芳", "张伟"] }[lang];
  const files = students.flatMap((student, row) =>
    ASSIGNMENTS.slice(0, 3).map((lesson, column) => ({
      name: `${student} ${lesson}.homework`,
      mimeType: "text/plain",
      buffer: Buffer.from(
        homeworkOf(student, lesson, { choice: row === column + 1 ? 2 : 1, attempt: 10 * row + column }),
      ),
    })),
  );
  await teacher.page.locator("input[type=file][multiple]").first().setInputFiles(files);
  await teacher.page.locator(".class-summary", { hasText: /12\D+12/ }).waitFor();
  await save(teacher.page, "grade-book", lang);
  await teacher.leave();
}

async function saveLabeledPictures(lang) {
  const viewport = { width: 1366, height: 760 };
  const query = "&mode=playground&theme=light";
  const learner = await Learner.open(browser, server.url, { lang, query, viewport, reducedMotion: "reduce" });
  const { page } = learner;
  await learner.health("leader", /infra/);
  await page.locator(".time-bar__play .button").click();
  for (const line of LABELED_COMMANDS) {
    await learner.prompt().fill(line);
    await page.keyboard.press("Enter");
    await learner.keepDrawing(100);
    await learner.advance(200);
  }
  await learner.keepDrawing(1_500);
  for (const [index, [selector, across, down]] of LABELS.entries()) {
    await page.locator(selector).evaluate(
      (shape, [number, across, down]) => {
        const { x, y, width, height } = shape.getBoundingClientRect();
        const label = Object.assign(document.createElement("b"), { textContent: number });
        label.style.cssText = `position: fixed; left: ${x + across * (width || 1)}px; top: ${y + down * height}px; z-index: 99;
          width: 22px; translate: -50% -50%; border-radius: 50%; background: #ffc400; color: black;
          font: bold 14px/22px sans-serif; text-align: center; outline: 1.5px solid black`;
        document.body.append(label);
      },
      [index + 1, across, down],
    );
  }
  const [store, cluster] = [
    await learner.byTestId("store").boundingBox(),
    await learner.byTestId("stage").boundingBox(),
  ];
  await save(page, "pictures", lang, { ...store, height: cluster.y + cluster.height - store.y });
  await learner.leave();
}

async function savePost(lang) {
  const html = `<!doctype html><html lang="${lang}"><meta charset="utf-8">
  <script src="app/etcd-scope.js?auto&view=store"></script>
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
  await savePuzzle(lang);
  await saveGradeBook(lang);
  await saveLabeledPictures(lang);
  await savePost(lang);
}

rmSync(directory, { recursive: true });
await browser.close();
server.close();
