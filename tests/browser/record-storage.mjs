// Records what a released build leaves in the browser, for visits/upgrade.mjs and released-storage.spec.mjs.
//
//   node tests/browser/record-storage.mjs RELEASED_DIST lesson >tests/data/browser-storage/COMMIT.json
//   node tests/browser/record-storage.mjs RELEASED_DIST tabs >tests/data/browser-storage/COMMIT-tabs.json

import { serve } from "../../scripts/server.mjs";
import { api } from "./api.mjs";
import { launch } from "./browser.mjs";
import { Learner } from "./learn.mjs";
import { savedToDatabase } from "./my-work.mjs";
import { clusterOf, run, storageOf, tabOf } from "./recordings.mjs";
import { Visitor, startNewCluster } from "./visitor.mjs";

const [dist, scenario] = process.argv.slice(2);
const server = await serve(dist, { base: "/" });
const browser = await launch();

/** One tab, with a lesson in front of the playground. */
async function lesson() {
  const user = await Visitor.open(browser, server.url, { mode: "workbench" });
  const { page } = user;
  await user.exec("etcdctl put my/own 1; etcdctl lease grant 600; sim kill infra3");
  await savedToDatabase(page, "my/own");
  await page.goto(`${server.url}?lang=en&lesson=core-elections`);
  await user.finishStep();
  await user.exec("echo mine > note");
  const shown = { hash: await api(page).hash(), fragment: new URL(await api(page).link()).hash };
  await savedToDatabase(page, "echo mine");
  await page.goto(`${server.url}icon.png`);
  return { ...shown, ...(await storageOf(page)), session: (await tabOf(page)).session };
}

/** Tabs that are open, closed, left for another page and crashed. Each session has its name in the key `session`. */
async function tabs() {
  const sessions = [];
  const visit = async (user, query) => {
    await user.page.goto(`${server.url}?lang=en&${query}`);
    await user.loaded();
  };
  const work = async (user, name, { first = "true", draft } = {}) => {
    await user.page.bringToFront();
    const lease = "$(etcdctl lease grant 86400 | cut -d' ' -f2)";
    await run(user, `${first}; etcdctl put session ${name}; etcdctl put 租约 "a b" --lease=${lease}`);
    if (draft) await user.prompt().fill(draft);
    await savedToDatabase(user.page, draft?.replaceAll(" ", "+") ?? `session ${name};`);
    sessions.push({ name, draft, cluster: await clusterOf(user.page) });
  };

  const sender = await Learner.open(browser, server.url, { query: "&mode=playground" });
  await sender.enter("etcdctl put from sender", "OK");
  const link = await api(sender.page).link();
  await sender.context.close();
  const continueLink = async (user, name) => {
    await user.page.evaluate((hash) => (location.hash = hash), new URL(link).hash);
    await user.printed("from sender");
    await work(user, name);
  };
  const startLesson = async (user, lessonName, name) => {
    await visit(user, `lesson=${lessonName}`);
    await user.finishStep();
    await work(user, name);
    sessions.at(-1).lesson = lessonName;
  };

  // A new tab takes over the last closed one, so all tabs are opened before any is closed.
  const first = await Learner.open(browser, server.url, { query: "&mode=playground", reducedMotion: "reduce" });
  const newTab = async () => {
    const user = new Learner({ page: await first.context.newPage() }, "en", server.url);
    await visit(user, "mode=playground");
    return user;
  };
  await work(first, "started-over", { first: "etcdctl put old 1; etcdctl del old" });
  await startNewCluster(first.page);
  await work(first, "behind-lessons", { first: "etcdctl put count 1; etcdctl put count 2" });
  await startLesson(first, "core-elections", "parked-lesson");
  await startLesson(first, "core-keys", "shown-lesson");

  const linked = await newTab();
  await work(linked, "behind-link");
  await continueLink(linked, "continued-link");

  const resized = await newTab();
  await work(resized, "earlier");
  await visit(resized, "mode=playground&members=5");
  await work(resized, "five-members", { first: "sim kill infra5; sleep 5", draft: "etcdctl put unsent" });

  const closed = [await newTab(), await newTab(), await newTab(), await newTab()];
  await work(closed[0], "closed-first");
  await work(closed[1], "closed-earlier");
  await visit(closed[1], "mode=playground&members=1");
  await work(closed[1], "closed-one-member");
  await work(closed[2], "closed-behind-link");
  await continueLink(closed[2], "closed-link");
  await work(closed[3], "closed-behind-lesson");
  await startLesson(closed[3], "core-keys", "closed-lesson");

  const [left, crashed] = [await newTab(), await newTab()];
  await work(left, "left-the-page");
  for (const { page } of [...closed, left]) await page.goto(`${server.url}icon.png`);
  await work(crashed, "crashed");

  // A tab that is closed or has crashed loses its sessionStorage.
  const open = await Promise.all([first, linked, resized, left].map(({ page }) => tabOf(page)));
  return { sessions, ...(await storageOf(crashed.page)), tabs: open };
}

console.log(JSON.stringify(await { lesson, tabs }[scenario](), null, 2));
await browser.close();
server.close();
