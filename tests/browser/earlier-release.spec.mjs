// A session from an earlier release gets one notice, and its stored script stays until the user adds to it.

import { api, apiReady } from "./api.mjs";
import { savedToDatabase } from "./my-work.mjs";
import { expect, test } from "./playwright/fixtures.mjs";

const OLD_SCRIPT =
  "etcdscope 8 release=3.7\n+5000 $ etcdctl put a 1\n+1000 sim thaw infra2\nend +1000\nhash 00ff 12ab\n";

test("an earlier release's session lists what was skipped, and keeps its bytes until it changes", async ({ page }) => {
  await page.goto("?lang=en&work");
  await apiReady(page);
  await page.evaluate((script) => {
    window.etcdscopeStore.write("old", "id=old&time=1&saved=1&work=1&activity=playground&commands=2", `\n${script}`);
  }, OLD_SCRIPT);
  await savedToDatabase(page, OLD_SCRIPT);
  await page.reload();
  await page.getByTestId("work-session").locator(".list__row").click();

  const notice = page.locator(".notice-bar", { hasText: "from an earlier release" });
  await expect(notice).toContainText('"sim thaw infra2" at 6 s was skipped');
  await notice.getByRole("button", { name: "Hide" }).click();
  await savedToDatabase(page, "earlier-release");
  await savedToDatabase(page, OLD_SCRIPT);
  await page.reload();
  await apiReady(page);
  await expect.poll(async () => (await api(page).state()).revision).toBe(2);
  await expect(notice).toHaveCount(0);

  await api(page).exec("etcdctl put b 2");
  await savedToDatabase(page, "etcdscope 10 release=3.7 cuts=drop\n+5000 $ etcdctl put a 1\n");
});
