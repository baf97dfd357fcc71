// The playground's cluster diagram with several clients.

import { Learner } from "./learn.mjs";
import { LAPTOP } from "./lessons.mjs";
import { expect, test } from "./playwright/fixtures.mjs";
import { findLayoutProblems } from "./visits/diagram.mjs";

const PORTS = [2379, 22379, 32379];

for (const members of [3, 5]) {
  test(`diagram: five clients overlap no member or label, with ${members} members`, async ({ browser, appUrl }) => {
    const query = `&mode=playground&members=${members}`;
    const user = await Learner.open(browser, appUrl, { query, viewport: LAPTOP, reducedMotion: "reduce" });
    const svg = user.page.locator(".learn-cluster > div > svg");
    for (let index = 0; index < 4; index += 1)
      await user.exec(`etcdctl watch /shop/instances/${index} --endpoints=127.0.0.1:${PORTS[index % PORTS.length]} &`);
    await user.exec("etcdctl put /shop/instances/api-1 10.0.0.1:8080");
    await expect(user.page.locator(".learn-client")).toHaveCount(5);
    await expect.poll(async () => (await svg.evaluate(findLayoutProblems)).problems).toEqual([]);
    await user.leave();
  });
}

test("diagram: a watch that has ended keeps its row until it is started again or dismissed", async ({
  browser,
  appUrl,
}) => {
  const user = await Learner.open(browser, appUrl, { query: "&mode=playground", reducedMotion: "reduce" });
  const rows = user.page.locator(".learn-client__label");
  const cutOff = async () => {
    await user.exec("sim isolate infra3");
    await user.advance(10_000);
    await expect(rows).toHaveText([/^you/, "Watching a ended"]);
    await user.exec("sim heal");
    await user.advance(10_000);
  };
  await user.prompt().fill("etcdctl watch a --endpoints=127.0.0.1:32379");
  await user.prompt().press("Enter");
  await rows.getByText("Watching").click();
  await expect(user.byTestId("selection")).toHaveAccessibleName(/^Watch a/);
  await cutOff();
  await user.button("Start again: Watching a").click();
  await user.button("Stop Watching a").waitFor();
  await expect(rows).toHaveCount(2);
  await cutOff();
  await user.button("Dismiss Watching a").click();
  await expect(rows).toHaveCount(1);
  await user.leave();
});

test("diagram: after Stop, the next client's row waits for the pointer to leave", async ({ browser, appUrl }) => {
  const user = await Learner.open(browser, appUrl, { query: "&mode=playground", viewport: LAPTOP });
  for (const key of ["a", "b"]) {
    await user.prompt().fill(`watch ${key}`);
    await user.page.keyboard.press("Enter");
    await user.button(`Stop Watching ${key}`).waitFor();
  }
  const top = async (key) => (await user.button(`Stop Watching ${key}`).boundingBox()).y;
  const [first, second] = [await top("a"), await top("b")];
  await user.button("Stop Watching a").click();
  await expect(user.button("Stop Watching a")).toBeHidden();
  expect(await top("b")).toBe(second);
  await user.prompt().hover();
  await expect.poll(() => top("b")).toBe(first);
  await user.leave();
});

test("diagram: every fault can be reached without Messages", async ({ browser, appUrl }) => {
  const user = await Learner.open(browser, appUrl, { query: "&mode=playground", reducedMotion: "reduce" });
  const item = (name) => user.page.getByRole("menuitem", { name });
  await user.page.locator('[data-link="0-1"] .learn-link-target').click();
  await item("Delay, loss, one direction…").click();
  await user.page.getByRole("menuitemradio", { name: "200ms" }).click();
  await expect(user.page.locator(".link-label")).toHaveText("+200ms");
  await user.button("Repair everything").click();
  await expect(user.page.locator(".link-label")).toHaveCount(0);
  await user.byTestId("node-infra3").hover();
  await user.button("infra3 actions").click();
  await item(/^Power/).click();
  await user.health("quorum", /2\/3/);
  await user.leave();
});

test("diagram: Kill the leader stays under the pointer, and Repair everything undoes it", async ({
  browser,
  appUrl,
}) => {
  const user = await Learner.open(browser, appUrl, { query: "&mode=playground", reducedMotion: "reduce" });
  const kill = user.button("Kill the leader");
  const before = await kill.boundingBox();
  await kill.click();
  await user.health("leader", /infra[23]/);
  expect(await kill.boundingBox()).toEqual(before);
  await kill.click();
  await expect(user.byTestId("cluster-summary")).toContainText("No quorum");
  await user.button("Repair everything").click();
  await user.health("quorum", /3\/3/);
  await user.leave();
});
