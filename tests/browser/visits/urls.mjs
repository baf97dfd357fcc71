// Pins each URL in docs/configuration.md to the screen that it opens for a new user.

import assert from "node:assert/strict";

import { Learner } from "../learn.mjs";

const step = (number) => `[data-testid=step-${number}][aria-current]`;
const place = (name) => `[data-alone] [data-place=${name}]:not([inert])`;
const tab = (id) => `${place("tabs")} #tab-${id}[aria-selected=true]`;

/** A query string, and a selector that must match a visible element. */
const COMMON = [
  ["", ".tour[data-stage='0']"],
  ["mode=playground", "[data-tab=playground]"],
  ["mode=lessons", "[data-tab=lessons] [data-testid=catalog]"],
  ["lesson=core-elections&goto=3", `.player ${step(3)}`],
  ["view=leases", tab("store")],
  ["run=etcdctl+put+a+1%0Aetcdctl+put+a+2", ".learn [data-testid=health-revision]:text-is('r3')"],
];

const OTHERS = [
  ["mode=learn", ".tour[data-stage='0']"],
  ["mode=workbench", ".learn [data-act=messages][aria-pressed=true]"],
  ["theme=dark", "html[data-theme=dark] .tour"],
  ["members=5", ".learn [data-testid=node-infra5]"],
  ["world=members=7+snapshot-count=10", ".learn [data-testid=node-infra7]"],
  ["world=nonsense", ".learn [data-testid=node-infra3]"],
  ["mode=learn&members=5", "[data-tab=playground]"],
  ...Object.entries({
    cluster: "cluster",
    decisions: "cluster",
    terminal: "console",
    request: "console",
    program: "editor",
  }).map(([view, name]) => [`view=${view}`, place(name)]),
  ...["revisions", "watchers"].map((name) => [`view=${name}`, tab("store")]),
  ...["log", "storage", "checks", "time"].map((name) => [`view=${name}`, tab(name)]),
  ["view=redis&world=redis=true", "#tab-sides[aria-selected=true]"],
  ["view=story", "[data-testid=catalog]"],
  ["view=store", "html[data-view=store] .store-body"],
  ["lesson=core-elections", `.player ${step(1)}`],
  ["lesson=core-elections&step=1", `.player ${step(1)}`],
  ["lesson=core-elections&mode=workbench&goto=2", `.learn ${step(2)}`],
  ["lesson=core-elections&present", "html[data-presenting=true] .player"],
  ["lesson=no-such-lesson", "[data-testid=catalog]"],
  ["mode=learn&stage=8", ".tour[data-stage='7']"],
  ...["see", "go", "broken", "exam", "teach"].map((name) => [
    `door=${name}`,
    `.learn [data-asked] [data-testid=door-${name}]`,
  ]),
  ["error=no-space", ".learn [data-testid=error-no-space]"],
  ["task=replace-17", ".learn .task"],
  ["sheet=leader", ".learn .sheet"],
  ["present", ".presentation-menu"],
  ["lesson=quorum&goto=3", `.player ${step(1)}`],
  ["homework=core-keys.1.4", ".player [data-testid=homework]"],
  ["homework=quorum", ".player [data-testid=homework]"],
  ["submissions", "[data-testid=grade-book]"],
  ["work", "[data-testid=my-work]"],
  ["editor", "[data-page=true] .lesson:not(:has([data-testid=catalog])) .code"],
];

const opens = (table) => async (browser, base) => {
  for (const [query, selector] of table) {
    const user = await Learner.open(browser, base, { query: query && `&${query}` });
    await assert.doesNotReject(user.page.locator(selector).first().waitFor(), `?${query}`);
    await user.leave();
  }
};

export const visits = [
  ["urls: the common ones open their screens", opens(COMMON)],
  ["urls: every other documented one opens its screen", opens(OTHERS), { full: true }],
];
