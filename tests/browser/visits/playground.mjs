// The playground, and which view opens: Learn or the Workbench.

import assert from "node:assert/strict";

import { api } from "../api.mjs";
import { Learner } from "../learn.mjs";
import { startNewCluster } from "../visitor.mjs";

const isWorkbench = (learner) => learner.page.locator(".console[data-usage=named-shells]").waitFor();

async function throughTheApi(browser, base) {
  const learner = await Learner.open(browser, base);
  const granted = await learner.exec("etcdctl lease grant 600");
  const [, lease] = /^lease (\w+)/.exec(granted.stdout);
  await learner.exec(`etcdctl put hello world --lease=${lease}`);
  await learner.page.getByRole("heading", { name: "Playground" }).waitFor();
  const health = ["leader", "term", "revision", "quorum"].map((item) => `health-${item}`);
  for (const id of [...health, "node-infra1", "rev-2-0", `lease-${lease}`, "shell-shell 1", "store"]) {
    await learner.byTestId(id).waitFor();
  }
  const before = (await api(learner.page).position()).end;
  await learner.until(
    async () => (await api(learner.page).position()).end > before + 200_000,
    "the clock does not run",
  );

  await learner.exec("sim isolate infra1");
  await learner.exec("etcdctl put hello lost");
  await learner.exec("sim heal");
  await learner.page.locator('[data-testid^="dropped-infra1-"]').waitFor();
  await learner.page.locator('[data-testid^="entry-infra2-"]').last().waitFor();
  await learner.leave();
}

async function faultsAndRewind(browser, base) {
  const learner = await Learner.open(browser, base);
  const { page } = learner;
  await learner.enter("etcdctl put hello world", "OK");
  await learner.tab("Playground").click();
  await learner.byTestId("scrubber").waitFor();
  await learner.byTestId("node-infra1").click();
  await learner.button("Kill").click();
  await page
    .getByText(/^Vote( for me)?\?$/)
    .first()
    .waitFor();
  await learner.health("leader", /infra[23]/);
  await learner.button("Close the inspector").click();
  await learner.button("Link between infra2 and infra3").click();
  await page.getByRole("menuitem", { name: "Cut this link" }).click();
  await learner.health("quorum", /1\/3/);
  await learner.byTestId("scrubber").fill("0");
  await learner.health("revision", /r1/);
  await learner.byTestId("scrubber").fill("1000");
  await learner.button("Repair everything").click();
  await learner.health("quorum", /3\/3/);
  await learner.leave();
}

async function everySize(browser, base) {
  for (const members of [1, 2, 7]) {
    const learner = await Learner.open(browser, base, { query: `&mode=learn&members=${members}` });
    await learner.enter("etcdctl put hello world", "OK");
    await learner.byTestId("cluster-summary").getByText(`saved on all ${members}`).waitFor();
    const shapes = learner.page.locator(".learn-member .learn-shape");
    const boxes = await shapes.evaluateAll((all) => all.map((shape) => shape.getBoundingClientRect().toJSON()));
    assert.equal(boxes.length, members);
    for (const [index, a] of boxes.entries()) {
      for (const b of boxes.slice(0, index))
        assert.ok(Math.hypot(a.x - b.x, a.y - b.y) > b.width, `${members} overlap`);
    }
    await learner.leave();
  }
}

async function olderAddresses(browser, base) {
  const learner = await Learner.open(browser, base, { query: "&mode=workbench" });
  const { page } = learner;
  await isWorkbench(learner);
  await learner.exec("etcdctl put old 1");
  const link = await api(page).link();
  // A session was stored, but no mode: that is how earlier versions left the browser.
  await page.goto(base);
  await isWorkbench(learner);
  await learner.health("revision", /r2/);
  await learner.leave();
  for (const address of [`#${link.split("#")[1]}`, "?view=leases", "?members=5"]) {
    const other = await Learner.open(browser, base);
    await other.page.goto("about:blank");
    await other.page.goto(base + address);
    await isWorkbench(other);
    await other.loaded();
    await other.leave();
  }
  // Lessons have one layout.
  const student = await Learner.open(browser, base, { query: "&lesson=leases&view=story" });
  await student.atStep(1);
  await student.leave();
}

async function ownStagedLesson(browser, base) {
  const text =
    "title Tea\nstep\ntitle One\nexpect put tea\nstage\ntitle Brew\n$ etcdctl put tea green\nstage\ntitle Drink\n";
  const learner = await Learner.open(browser, base);
  await learner.page.evaluate((story) => {
    const dataTransfer = new DataTransfer();
    dataTransfer.items.add(new File([story], "tea.story"));
    document
      .querySelector(".learn")
      .dispatchEvent(new DragEvent("drop", { dataTransfer, bubbles: true, cancelable: true }));
  }, text);
  await learner.page.getByRole("heading", { name: "Brew" }).waitFor();
  await learner.skipStage();
  assert.equal(await learner.title(), "Drink");
  assert.match(await learner.sentence().innerText(), /tea was set to “green”/);
  await learner.leave();
}

async function openPlayground(browser, base) {
  const learner = await Learner.open(browser, base, { reducedMotion: "reduce" });
  await learner.tab("Playground").click();
  await learner.byTestId("scrubber").waitFor();
  return learner;
}

async function besideWatch(browser, base) {
  const learner = await openPlayground(browser, base);
  const watched = learner.page.locator(".entry[data-client=watch]");
  await learner.enter("lease grant 600", "granted");
  await learner.enter("watch hello", "watch");
  await learner.enter("put hello typed --lease=$LEASE", "OK");
  await watched.getByText("typed", { exact: true }).waitFor();
  await learner.page.locator("#command:focus").waitFor();
  await learner.page.locator('.store [data-key="hello"] .store-name').click();
  await learner.button("Delete").dblclick();
  await learner.printed(/^1$/);
  await watched.getByText("DELETE", { exact: true }).waitFor();
  assert.deepEqual(await learner.page.locator("[data-job] .learn-client__name").allTextContents(), ["Watching hello"]);
  await learner.leave();
}

async function watchInTour(browser, base) {
  const learner = await Learner.open(browser, base, { reducedMotion: "reduce" });
  await learner.enter("lease grant 600", "granted");
  await learner.enter("watch hello", "watch");
  await learner.page.locator(".job__stop").waitFor();
  await learner.enter("put hello typed --lease=$LEASE", "OK");
  await learner.printed(/^typed$/);
  await learner.page.locator("#command:focus").waitFor();
  await learner.enter("read name; echo got $name", "read");
  await learner.enter("input", "got input");
  assert.deepEqual(await learner.page.locator(".job__name:visible").allInnerTexts(), ["Watching hello"]);
  await learner.leave();
}

async function startingLock(browser, base) {
  const learner = await openPlayground(browser, base);
  await learner.pause();
  await learner.enter("lock job", "lock");
  await learner.enter("echo not queued", /^not queued$/);
  await learner.leave();
}

async function leaseLabel(browser, base) {
  const learner = await openPlayground(browser, base);
  await learner.enter("lease grant 600", "granted");
  await learner.enter("put x y --lease=B", "never existed");
  await learner.enter("lease revoke a", "only this lease's label");
  await learner.page.getByRole("button", { name: /Insert command: lease revoke \w{16}$/ }).click();
  await learner.page.keyboard.press("Enter");
  await learner.printed(/^lease \w+ revoked/);
  await learner.enter("put x y --lease=A", "which has expired or was revoked");
  await learner.leave();
}

async function resetAndQuorum(browser, base) {
  const learner = await openPlayground(browser, base);
  await learner.enter("put mine kept", "OK");
  await startNewCluster(learner.page, 5);
  await learner.enter("watch hello", "watch");
  await learner.enter("sim kill 1; sim kill 2; sim kill 3", "infra3");
  await learner.page.locator(".entry__event", { hasText: /quorum/i }).waitFor();
  await startNewCluster(learner.page);
  await learner.health("quorum", /5\/5/);
  await learner.page.reload();
  await learner.chooseFromMenu("My work");
  await learner.page.getByRole("button", { name: /3 members, 1 command/ }).click();
  await learner.health("quorum", /3\/3/);
  await learner.enter("get mine", /^kept$/);
  await learner.chooseFromMenu("My work");
  await learner.page.getByRole("button", { name: /5 members, 2 commands/ }).click();
  await learner.health("quorum", /2\/5/);
  await learner.leave();
}

export const visits = [
  ["playground: commands and buttons run beside a watch", besideWatch],
  ["tour: commands run beside a watch", watchInTour],
  ["playground: a command does not queue behind a lock that is starting", startingLock, { full: true }],
  ["playground: a lease's label leads to its ID", leaseLabel, { full: true }],
  ["playground: a new cluster keeps every cluster, and a lost quorum is explained", resetAndQuorum, { full: true }],
  ["playground: a command through the API opens it, with the documented test IDs", throughTheApi],
  ["playground: members and links offer faults, and the scrubber rewinds", faultsAndRewind],
  ["playground: one to seven members", everySize, { full: true }],
  ["playground: older links, sessions and URLs open the Workbench", olderAddresses, { full: true }],
  ["playground: a dropped lesson with stages plays like the tour", ownStagedLesson],
];
