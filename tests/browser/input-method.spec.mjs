// Enter and Escape belong to an input method (IME) while it composes text, in every field.

import { api } from "./api.mjs";
import { codeEditor } from "./editor.mjs";
import { Learner } from "./learn.mjs";
import { expect, test } from "./playwright/fixtures.mjs";

/** Chromium and Firefox report the key during the composition, and Safari after it. */
async function pressInInputMethod(field) {
  await field.focus();
  for (const key of ["Enter", "Escape"]) {
    for (const isComposing of [true, false]) {
      const isUnhandled = await field.evaluate(
        (element, init) => element.dispatchEvent(new KeyboardEvent("keydown", init)),
        { key, isComposing, keyCode: 229, bubbles: true, cancelable: true },
      );
      expect(isUnhandled, `${key} with isComposing=${isComposing}`).toBe(true);
    }
  }
  await expect(field).toBeFocused();
}

const textbox = (user, name) => user.page.getByRole("textbox", { name, exact: true });

test("input method: the catalog's search stays open", async ({ browser, appUrl }) => {
  const user = await Learner.open(browser, appUrl, { query: "&mode=lessons" });
  await user.byTestId("seek").fill("lock");
  await pressInInputMethod(user.byTestId("seek"));
  await user.byTestId("seek").press("Enter");
  await expect(user.byTestId("seek")).toHaveCount(0);
});

test("input method: the Go editor neither runs nor edits the program", async ({ browser, appUrl }) => {
  const user = await Learner.open(browser, appUrl, { query: "&mode=workbench" });
  await user.openGoEditor();
  const code = codeEditor(user.page, "Source code");
  const program = 'package main\nimport ("fmt"; "os")\nfunc main() { fmt.Println("got", os.Args[1]) }';
  await code.fill(program);
  await pressInInputMethod(code);
  expect(await code.inputValue()).toBe(program);
  await textbox(user, "arguments").fill("ni");
  await pressInInputMethod(textbox(user, "arguments"));
  await textbox(user, "arguments").fill("nihao");
  await textbox(user, "arguments").press("Enter");
  await expect(user.page.getByText("got nihao").first()).toBeVisible();
  await expect(user.page.getByText(/go run \S+ ni$/)).toHaveCount(0);
});

test("input method: the key filter, the find bar and vi keep their text", async ({ browser, appUrl }) => {
  const user = await Learner.open(browser, appUrl, { query: "&mode=playground" });
  await user.exec("for i in {1..20}; do etcdctl put /sku/$i x; done");
  const filter = user.page.getByPlaceholder("Filter keys");
  await filter.fill("sku/7");
  await pressInInputMethod(filter);
  await expect(filter).toHaveValue("sku/7");

  await user.prompt().press("Control+f");
  await pressInInputMethod(textbox(user, "Find in the output"));
  await user.page.keyboard.press("Escape");

  await user.prompt().fill("vi notes.txt");
  await user.prompt().press("Enter");
  const line = user.page.locator(".cm-vim-panel input");
  await textbox(user, /notes.txt/).waitFor();
  await user.page.keyboard.type(":q");
  await pressInInputMethod(line);
  await expect(line).toHaveValue("q");
});

test("input method: a branch is not renamed yet", async ({ browser, appUrl }) => {
  const user = await Learner.open(browser, appUrl, { query: "&mode=workbench" });
  await user.exec("etcdctl put a 1");
  await api(user.page).seek("back");
  await api(user.page).fork();
  await user.showTab("time");
  await user.button("Rename main").click();
  await textbox(user, "Branch name").fill("ni");
  await pressInInputMethod(textbox(user, "Branch name"));
  await textbox(user, "Branch name").fill("nihao");
  await textbox(user, "Branch name").press("Enter");
  await expect(user.button("Rename nihao")).toBeVisible();
});

test("input method: the manual's search keeps the focus", async ({ page }) => {
  await page.goto("manual/en.html");
  const field = page.getByRole("searchbox");
  await field.fill("lease");
  await expect(page.locator(".manual-search a").first()).toBeVisible();
  await pressInInputMethod(field);
  await field.press("Enter");
  await expect(page.locator(".manual-search a").first()).toBeFocused();
});
