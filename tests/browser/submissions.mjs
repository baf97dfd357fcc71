// Makes and saves submissions, and reads the grade book.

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

/** Selects a tab of the grade book. */
export const openTab = (teacher, name) => teacher.page.getByRole("tab", { name }).click();

/** The checksum of homework, which `units::StateHash` computes. */
function checksum(text) {
  const bytes = Buffer.from(text);
  const padded = Buffer.concat([bytes, Buffer.alloc(-bytes.length & 7)]);
  let hash = 0x9e3779b97f4a7c15n;
  const add = (word) => {
    hash = BigInt.asUintN(64, (((hash << 23n) | (hash >> 41n)) ^ word) * 0xff51afd7ed558ccdn);
    hash ^= hash >> 32n;
  };
  add(BigInt(bytes.length));
  for (let offset = 0; offset < padded.length; offset += 8) add(padded.readBigUInt64LE(offset));
  return hash.toString(16).padStart(16, "0");
}

export const ASSIGNMENTS = ["core-keys", "core-leases", "core-partitions", "core-revisions", "core-watches"];

/** Returns a released submission as another student's, with every question answered by this choice. */
export function homeworkOf(student, lesson, { choice, attempt }) {
  const body = readFileSync(new URL(`../data/homework/206b9e22/${lesson}.homework`, import.meta.url), "utf8")
    .replace(/^checksum .*\n/m, "")
    .replace("name Ada", `name ${student}`)
    .replaceAll(/^(answer \d+) \d+$/gm, `$1 ${choice}`)
    .replace(/# attempt \w+/, `# attempt ${attempt.toString(16).padStart(16, "0")}`);
  return `${body}checksum ${checksum(body)}\n`;
}

/**
 * Returns the files of a class, by name. Students with an even number answer every question correctly.
 * Every tenth also has a worse submission, a copy under another file name, a renamed copy and a cut-off file.
 */
export function classOf(size) {
  const files = {};
  for (let number = 0; number < size; number++) {
    const student = `学生 ${String(number).padStart(3, "0")}`;
    for (const [index, lesson] of ASSIGNMENTS.entries()) {
      const attempt = 10 * number + index;
      const text = homeworkOf(student, lesson, { choice: 1 + (number % 2), attempt });
      files[`${student} ${lesson}.homework`] = text;
      if (number % 10 !== 0 || lesson !== "core-leases") continue;
      files[`${student} again.homework`] = homeworkOf(student, lesson, { choice: 2, attempt });
      files[`Carl ${number}.homework`] = text;
      files[`Dan ${number}.homework`] = text.replace(student, "Dan");
      files[`cut ${number}.homework`] = text.slice(0, 200);
    }
  }
  return files;
}
