// The Learn view's catalog: search, progress, and the URLs and saved progress of earlier releases.

import assert from "node:assert/strict";

import { violations } from "../axe.mjs";
import { PHONE, Student } from "../lessons.mjs";
import { expectError } from "../page-errors.mjs";

const found = (student) => student.page.locator("[data-found]").evaluateAll((all) => all.map((it) => it.dataset.found));

async function search(browser, base) {
  const student = await Student.open(browser, base);
  await student.tab("Lessons").click();
  const box = student.byTestId("seek");
  await box.fill("必须连接 Leader 吗");
  await student.page.locator(".card[data-found=any-member]").waitFor();
  await box.fill(
    '{"level":"warn","ts":"2026-02-03T02:14:07.1Z","msg":"served a response","caller":"x.go:1","error":"etcdserver: mvcc: database space exceeded"}',
  );
  await student.page.locator("[data-found=no-space]").waitFor();
  assert.deepEqual(await found(student), ["no-space", "space", "challenge-full"]);
  assert.deepEqual(await violations(student.page), []);
  await box.press("Enter");
  await student.byTestId("error-no-space").locator(".chip--line").first().click();
  assert.equal(await student.page.locator("#command").inputValue(), "etcdctl endpoint status --cluster -w table");
  await student.button("All lessons").click();
  await box.fill("split brain");
  await student.page.locator("[data-found=partition]").waitFor();
  await box.press("Enter");
  await student.page.locator(".guide__top").getByText("Can etcd have a split brain?").waitFor();
  await student.leave();
}

async function searchUnavailable(browser, base) {
  const prepare = (page) => page.route("**/search.txt", (route) => route.abort());
  const student = await Student.open(browser, base, { query: "&mode=lessons", prepare });
  await student.byTestId("seek").fill("lock");
  await student.page.getByRole("alert").getByText("Couldn't load the search index").first().waitFor();
  await student.page.unroute("**/search.txt");
  await student.byTestId("seek").fill("lock safe");
  await student.page.locator("[data-found=lock]").waitFor();
  expectError(/search\.txt/);
  await student.leave();
}

async function continues(browser, base) {
  const student = await Student.open(browser, base);
  await student.enter("etcdctl put mine 1", "OK");
  await student.tab("Lessons").click();
  await student.start("core-transactions");
  await student.finishStep();
  await student.tab("Playground").click();
  await student.enter("etcdctl get mine --print-value-only; echo kept", "kept");
  assert.equal((await student.exec("etcdctl get mine")).stdout, "mine\n1\n");
  const saved = await student.page.evaluate(() =>
    ["lessons", "last-lesson"].map((key) => localStorage.getItem(`etcdscope.${key}`)),
  );
  await student.leave();

  const prepare = (page) =>
    page.addInitScript(([done, last]) => {
      localStorage.setItem("etcdscope.lessons", done);
      localStorage.setItem("etcdscope.last-lesson", last);
    }, saved);
  const later = await Student.open(browser, base, { query: "&mode=lessons", prepare });
  assert.match(await later.byTestId("next-lesson").innerText(), /two clients write at once/);
  assert.match(await later.byTestId("continue").innerText(), /Continue at step 2 of 4/);
  await later.byTestId("continue").click();
  await later.atStep(2);
  await later.leave();
}

async function countsOwnSteps(browser, base) {
  const student = await Student.open(browser, base, { query: "&lesson=core-keys" });
  const saved = () => student.page.evaluate(() => localStorage.getItem("etcdscope.lessons"));
  const goTo = async (...steps) => {
    for (const step of steps) {
      await student.byTestId(`step-${step}`).getByRole("button").click();
      await student.atStep(step);
    }
  };
  await goTo(4, 1, 3, 2, 4);
  assert.equal(await saved(), null);
  await student.enter("etcdctl del user/1/ --prefix", "2");
  await student.page.getByText("Earlier steps are still open.").waitFor();
  assert.equal(await student.page.locator(".guide__steps > [data-state=done]").count(), 1);
  await goTo(1);
  await student.finishStep();
  assert.equal(await saved(), "etcdscope-lessons\ncore-keys=1\ncore-keys.4=1\n");
  await goTo(4);
  await student.byTestId("task-solved").waitFor();
  await student.button("All lessons").click();
  assert.match(await student.byTestId("lesson-core-keys").innerText(), /2 of 4/);
  await student.leave();
}

async function continuesBegunLesson(browser, base) {
  const prepare = (page) =>
    page.addInitScript(() => {
      localStorage.setItem("etcdscope.lessons", "etcdscope-lessons core-leases=9 core-transactions=2");
      localStorage.setItem("etcdscope.last-lesson", "core-leases");
    });
  const student = await Student.open(browser, base, { query: "&mode=lessons", prepare });
  assert.match(await student.byTestId("continue").innerText(), /Continue at step 3 of 4/);
  await student.leave();
}

/** The election lesson's third released step was the old leader's return. */
async function releasedSteps(browser, base) {
  const linked = await Student.open(browser, base, { query: "&lesson=election&step=3" });
  await linked.atStep(7);
  assert.equal(await linked.title(), "The old leader returns");
  await linked.page.goto(`${base}?lang=en&lesson=go-register&goto=3`);
  await linked.atStep(3);
  assert.equal(await linked.byTestId("step-2").getAttribute("data-state"), "later");
  await linked.leave();

  const prepare = (page) =>
    page.addInitScript(() => localStorage.setItem("etcdscope.lessons", "etcdscope-lessons\nelection=2\n"));
  const returning = await Student.open(browser, base, { query: "&mode=lessons", prepare });
  await returning.start("election");
  await returning.atStep(7);
  await returning.leave();
}

async function doors(browser, base) {
  const student = await Student.open(browser, base, { viewport: PHONE, query: "&door=go" });
  for (const [door, track] of Object.entries({
    go: "go",
    see: "keys",
    broken: "operations",
    exam: "kubernetes",
    teach: "paper",
  })) {
    await student.page.goto(`${base}?lang=en&door=${door}`);
    await student.byTestId(`track-${track}`).waitFor();
    assert.equal(await student.inView(`[data-testid=track-${track}]`), 1, door);
  }
  assert.deepEqual(await violations(student.page), []);
  await student.byTestId("sheet-leader").click();
  await student.page.locator(".sheet h2").waitFor();
  await student.button("All lessons").click();
  await student.button("Presentation mode").click();
  await student.byTestId("room-partition").waitFor();
  await student.leave();
}

export const visits = [
  ["catalog: one box finds answers, errors and lessons", search],
  ["catalog: a search index that fails to load is fetched again", searchUnavailable, { full: true }],
  ["catalog: a lesson continues in a later session, and the playground's cluster is kept", continues],
  ["catalog: only the steps that the user did count, and a solved task stays solved", countsOwnSteps],
  ["catalog: after a finished lesson, the button leads to one that was begun", continuesBegunLesson, { full: true }],
  ["catalog: released step numbers and saved progress lead to the matching step", releasedSteps],
  ["catalog: each released door opens its track", doors, { full: true }],
];
