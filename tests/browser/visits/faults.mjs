// Members die and come back: by the menu and by words, and writes go on after an election.

import assert from "node:assert/strict";

import { Visitor } from "../visitor.mjs";

async function endpointOf(visitor, member) {
  const at = Number(member.replace("infra", "")) - 1;
  return (await visitor.endpoints())[at];
}

async function anotherLeader(visitor, dead) {
  const others = ["infra1", "infra2", "infra3"].filter((it) => it !== dead);
  const leader = await visitor.health("leader", new RegExp(`^(${others.join("|")})$`));
  // The status bar must name the member that really leads.
  const { members } = await visitor.state();
  assert.deepEqual(members.filter((it) => /leader/i.test(it.role)).map((it) => it.name), [leader]);
  await visitor.chooseEndpoint(await endpointOf(visitor, leader));
  await visitor.types("etcdctl put after election", "OK");
  return leader;
}

async function byMenu(browser, base) {
  const visitor = await Visitor.open(browser, base, { mode: "workbench" });
  const leader = await visitor.health("leader", /^infra\d$/);
  await visitor.memberMenuButton(leader).click();
  const menu = visitor.page.getByRole("menu", { name: visitor.names.actions(leader) });
  await menu.getByRole("menuitem", { name: visitor.names.kill }).click();
  await anotherLeader(visitor, leader);
  // Back again, it has what was written without it.
  await visitor.type(`sim restart ${leader}`);
  await visitor.chooseEndpoint(await endpointOf(visitor, leader));
  await visitor.until(async () => {
    const { out } = await visitor.type("etcdctl get after --consistency=s");
    return out.join() === "after,election";
  }, "the restarted member does not have the write");
  await visitor.leave();
}

async function byWords(browser, base) {
  const visitor = await Visitor.open(browser, base, { mode: "workbench", lang: "zh" });
  const leader = await visitor.health("leader", /^infra\d$/);
  await visitor.type(`sim kill ${leader}`);
  await anotherLeader(visitor, leader);
  // The page says a refusal in its own language; programs get what the shell printed.
  const again = `sim kill ${leader}`;
  assert.match((await visitor.type(again)).err.join(), new RegExp(`^sim：${leader} 没有运行`));
  assert.match((await visitor.exec(again)).stderr, new RegExp(`^sim: ${leader} is down`));
  await visitor.leave();
}

export const visits = [
  ["the leader killed by its menu: another leads, and the dead one catches up", byMenu],
  ["the leader killed by a word, in Chinese", byWords, { full: true }],
];
