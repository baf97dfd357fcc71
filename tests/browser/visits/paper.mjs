// The Raft paper, figure by figure: its index, a moment by its link, one step once more, and what is
// lost without the rule.

import assert from "node:assert/strict";

import { Visitor } from "../visitor.mjs";

const WORDS = {
  en: {
    lost: /A client saw a wrong result at \d/,
    index: "The Raft paper, figure by figure", moment: "(d) infra5 returns",
    rule: "Re-enable the rule",
  },
  zh: {
    lost: /客户端在第 \d/,
    index: "Raft 论文，逐图演示", moment: "(d) infra5 回来了",
    rule: "重新启用规则",
  },
};

async function stepIs(visitor, number, state) {
  const step = visitor.byTestId(`step-${number}`);
  await visitor.until(
    async () => (await step.getAttribute("data-state")) === state, `step ${number} is not ${state}`);
}

/** Plays a step to its end. */
async function playStep(visitor, number) {
  await visitor.atStep(number);
  await visitor.finishStep();
  await stepIs(visitor, number, "done");
}

const moments = (lang) => async (browser, base) => {
  const words = WORDS[lang];
  const query = "&lesson=paper-read-without&step=2";
  const visitor = await Visitor.open(browser, base, { mode: "workbench", lang, query });
  const story = visitor.byTestId("story");
  await stepIs(visitor, 1, "done");
  await stepIs(visitor, 2, "current");
  await playStep(visitor, 2);
  await visitor.byTestId("step-2").getByRole("button").click();
  await stepIs(visitor, 2, "current");
  await story.getByRole("button", { name: words.rule }).click();
  await story.getByRole("button", { name: words.rule }).waitFor({ state: "detached" });
  await stepIs(visitor, 1, "later");
  await stepIs(visitor, 2, "current");
  await playStep(visitor, 2);
  await visitor.leave();
};

const index = (lang) => async (browser, base) => {
  const words = WORDS[lang];
  const visitor = await Visitor.open(browser, base, { mode: "workbench", lang, query: "&lesson=paper" });
  const story = visitor.byTestId("story");
  await story.getByRole("heading", { name: words.index }).waitFor();
  await story.getByRole("button", { name: words.moment }).click();
  await stepIs(visitor, 4, "current");
  await visitor.leave();
};

/** A link to the end of a story without its rule: what is lost stands there, with its moment. */
async function lost(browser, base) {
  const query = "&lesson=paper-read-without&step=9";
  const visitor = await Visitor.open(browser, base, { mode: "workbench", query });
  const story = visitor.byTestId("story");
  await story.getByText("The read returned 1, although").waitFor();
  assert.match(await story.innerText(), WORDS.en.lost);
  await visitor.leave();
}

/** Who opens a later step finds those before it played, and begins anew with the rule's switch. */
async function leap(browser, base) {
  const words = WORDS.en;
  const visitor = await Visitor.open(browser, base, { mode: "workbench", query: "&lesson=paper-commit-without" });
  const story = visitor.byTestId("story");
  await stepIs(visitor, 1, "current");
  await story.getByRole("button", { name: words.moment }).first().click();
  await stepIs(visitor, 3, "done");
  await stepIs(visitor, 4, "current");
  assert.doesNotMatch(await story.innerText(), words.lost);
  await playStep(visitor, 4);
  await story.getByText("a committed write is gone").waitFor();
  assert.match(await story.innerText(), words.lost);
  await story.getByRole("button", { name: words.rule }).click();
  await story.getByRole("button", { name: words.rule }).waitFor({ state: "detached" });
  await stepIs(visitor, 3, "later");
  await stepIs(visitor, 4, "current");
  await visitor.leave();
}

/** A figure from nothing in three presses; a later step of a lesson begins where it should. */
async function presses(browser, base) {
  const visitor = await Visitor.open(browser, base, { mode: "workbench" });
  await visitor.openLessons();
  await visitor.byTestId("lesson-paper-split").click();
  await playStep(visitor, 1);
  await visitor.leave();

  const other = await Visitor.open(browser, base, { mode: "workbench", query: "&lesson=partition" });
  await other.byTestId("step-4").getByRole("button").first().click();
  await playStep(other, 4);
  const { stdout } = await other.exec("etcdctl get price --print-value-only");
  assert.equal(stdout, "20\n", "the steps before it were not played");
  assert.match(await other.byTestId("story").innerText(), /Nothing is merged/);
  await other.leave();
}

/** A later step of a lesson: what it speaks of has happened, also after commands of one's own. */
async function later(browser, base) {
  const visitor = await Visitor.open(browser, base, { mode: "workbench", query: "&lesson=partition" });
  await visitor.byTestId("step-4").getByRole("button").first().click();
  await stepIs(visitor, 4, "current");
  // infra1 is still cut off.
  const { stdout } = await visitor.exec("etcdctl --endpoints=:22379 get price --print-value-only");
  assert.equal(stdout, "20\n", "the steps before it were not played");
  await visitor.leave();

  const other = await Visitor.open(browser, base, { mode: "workbench", query: "&lesson=partition" });
  await other.type("etcdctl put mine 1");
  await other.byTestId("step-4").getByRole("button").first().click();
  await stepIs(other, 4, "current");
  assert.equal((await other.exec("etcdctl --endpoints=:22379 get price --print-value-only")).stdout, "20\n");
  await other.leave();
}

export const visits = [
  ["lesson: a later step goes on from those before it", later, { full: true }],
  ["paper: three presses lead to a figure, and a later step has what it speaks of", presses, { full: true }],
  ["paper: a moment opens by its link, and a step is done once more", moments("en")],
  ["paper: the index leads to each moment", index("en"), { full: true }],
  ["paper: a later step plays those before it, and the rule's switch begins anew", leap, { full: true }],
  ["paper: without its rule one reads what is lost", lost, { full: true }],
];
