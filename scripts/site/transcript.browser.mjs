// Runs in the app's page. Records what the terminal's shells print, in the order in which it happens.

/**
 * @typedef {object} Row
 * @property {string} kind `command`, `out`, `err`, `input`, `interrupt`, or `world` for a fault notice.
 * @property {string} text
 * @property {boolean} isTable
 * @property {string} [highlight] The part of the text that the lesson highlights.
 */
/** @typedef {{shell: string, rows: Row[]}} Block Consecutive rows of one shell. */

const ROWS = ["command", "out", "err", "input", "interrupt", "world"]
  .map((kind) => `[role=log] .row[data-kind=${kind}]:not([data-later])`)
  .join();

/** @param {HTMLElement} row @returns {Row} */
function readRow(row) {
  const text = /** @type {Element} */ (row.querySelector(".text")?.cloneNode(true));
  for (const part of text.querySelectorAll("time, button, .prompt-sign")) part.remove();
  const kind = row.dataset.kind ?? "";
  return {
    kind,
    text: (kind === "world" ? text.textContent?.trim() : text.textContent) ?? "",
    isTable: "table" in row.dataset,
  };
}

/** Selects a shell's tab, and returns its panel. The lesson may select another tab at the same time. @param {HTMLElement} tab */
async function showShell(tab) {
  for (let attempts = 0; attempts < 50; attempts += 1) {
    const panel = document.querySelector(`[role=tabpanel][aria-labelledby="${tab.id}"]`);
    if (panel && tab.ariaSelected === "true") return panel;
    tab.click();
    await new Promise((resolve) => setTimeout(resolve, attempts * 10));
  }
  throw new Error(`the terminal does not show the shell of ${tab.id}`);
}

/** Returns all rows of each shell, by the ID of its tab. A tab's title changes while it runs a watch. */
async function readShells() {
  /** @type {HTMLElement[]} */
  const tabs = [...document.querySelectorAll(".terminal [role=tab]")].filter((tab) => tab instanceof HTMLElement);
  const selected = tabs.find((tab) => tab.ariaSelected === "true");
  /** @type {Map<string, Block>} */
  const shells = new Map();
  // The selected tab comes last, so that it ends up selected again.
  for (const tab of [...tabs.filter((tab) => tab !== selected), ...(selected ? [selected] : [])]) {
    const panel = await showShell(tab);
    const rows = [...panel.querySelectorAll(ROWS)].filter((row) => row instanceof HTMLElement);
    shells.set(tab.id, { shell: tab.querySelector(".tab-title")?.textContent ?? "", rows: rows.map(readRow) });
  }
  return shells;
}

/** Returns the rows that were added. The terminal drops its oldest rows. @param {Row[]} before @param {Row[]} after */
function addedRows(before, after) {
  for (let dropped = 0; ; dropped += 1) {
    const kept = before.slice(dropped);
    if (kept.every((row, index) => row.text === after[index]?.text)) return after.slice(kept.length);
  }
}

export class Transcript {
  /** @type {Block[]} */
  blocks = [];

  /** @param {Map<string, Block>} shells */
  constructor(shells) {
    this.shells = shells;
  }

  /** Starts a transcript of everything that is printed from now on. */
  static async start() {
    return new Transcript(await readShells());
  }

  /** Adds what was printed since the last call. The shell that ran a command comes first. */
  async update() {
    const shells = await readShells();
    const added = [...shells].map(([id, { shell, rows }]) => ({
      shell,
      rows: addedRows(this.shells.get(id)?.rows ?? [], rows),
    }));
    /** @param {Block} block */
    const ranCommand = (block) => block.rows.some((row) => row.kind === "command");
    const others = added.filter((block) => !ranCommand(block));
    for (const block of others) block.rows = block.rows.filter((row) => row.kind !== "world");
    for (const block of [...added.filter(ranCommand), ...others].filter(({ rows }) => rows.length)) {
      const last = this.blocks.at(-1);
      if (last?.shell === block.shell) last.rows.push(...block.rows);
      else this.blocks.push(block);
    }
    this.shells = shells;
  }

  /** Marks the output that the lesson highlights. @param {HTMLElement[]} elements The terminal's highlighted rows. */
  markHighlights(elements) {
    for (const element of elements) {
      const { text } = readRow(element);
      const highlight = [...element.querySelectorAll("mark")].map((mark) => mark.textContent).join("");
      const row = this.blocks.flatMap(({ rows }) => rows).findLast((row) => row.text === text);
      if (row) row.highlight = highlight;
    }
  }
}
