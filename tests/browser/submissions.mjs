// Saves submissions, and reads the teacher's table of them.

import { readFileSync } from "node:fs";

export async function download(user, linkName) {
  const pending = user.page.waitForEvent("download");
  await user.page.getByRole("link", { name: linkName }).click();
  return readFileSync(await (await pending).path(), "utf8");
}

export async function addFiles(teacher, files) {
  const toFile = ([name, text]) => ({ name, mimeType: "text/plain", buffer: Buffer.from(text) });
  await teacher.page.getByLabel("Open files…").setInputFiles(Object.entries(files).map(toFile));
}

export const summaryIs = (teacher, text) =>
  teacher.page.locator(".class-summary").getByText(text, { exact: true }).waitFor();

export const rowsOf = (teacher, table) =>
  teacher
    .byTestId(table)
    .locator("tbody tr")
    .evaluateAll((rows) =>
      rows.map((row) =>
        [...row.cells]
          .slice(0, -1)
          .map((cell) => cell.textContent)
          .join(" | "),
      ),
    );
