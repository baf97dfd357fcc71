// Files that are dropped on the playground.

import { expect, test } from "./playwright/fixtures.mjs";
import { Visitor } from "./visitor.mjs";

const LAPTOP = { viewport: { width: 1366, height: 650 } };

for (const mode of ["playground", "workbench"]) {
  test(`dropped files: with mode=${mode}, a script opens there`, async ({ browser, appUrl }) => {
    const user = await Visitor.open(browser, appUrl, { mode: null, query: `&mode=${mode}`, ...LAPTOP });
    const dataTransfer = await user.page.evaluateHandle(() => {
      const transfer = new DataTransfer();
      const script = "etcdscope 1 seed=1 members=3 shell=bash\n1.5s $ etcdctl put dropped 1\nend 3s\n";
      transfer.items.add(new File([script], "session.script"));
      return transfer;
    });
    await user.byTestId("terminal").dispatchEvent("drop", { dataTransfer });
    await expect(user.page.locator("[data-tab=playground]").getByRole("log")).toContainText("put dropped 1");
    await user.leave();
  });
}
