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
    for (const ports of [[PORTS[0]], PORTS]) {
      for (let index = 0; index < 5; index += 1) {
        const command = `etcdctl put /shop/instances/api-1 10.0.0.1:8080 --endpoints=127.0.0.1:${ports[index % ports.length]}`;
        await user.page.evaluate(
          ([line, shell]) => window.etcdscope.exec(line, { shell }),
          [command, `shell ${index + 1}`],
        );
      }
      await expect(svg.locator(".learn-client")).toHaveCount(5);
      await expect.poll(async () => (await svg.evaluate(findLayoutProblems)).problems).toEqual([]);
    }
    if (members === 5) await expect(svg.locator(".learn-below text").first()).toHaveText("10.0.0.1:8080");
    await user.leave();
  });
}
