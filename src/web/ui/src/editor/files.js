// Editing a file from a shell: saving, closing, and Vim for those who ran `vi`.

import { Compartment, EditorState, Prec } from "@codemirror/state";
import { EditorView, ViewPlugin, drawSelection, keymap, lineNumbers } from "@codemirror/view";
import * as vimPackage from "@replit/codemirror-vim";

import { takePattern, unsupported } from "./pattern.js";
import { SearchState } from "./search.js";
import { substitute } from "./substitute.js";

// Its declarations also have a type named `Vim`, which TypeScript would take a named import for.
const { Vim, getCM, vim } = vimPackage;

/** @typedef {import("./index.js").Report} Report */

/** These affect only the appearance, or what is fixed here: Tab always inserts two spaces. */
const IGNORED_FLAGS =
  "relativenumber rnu ruler list hlsearch hls incsearch wrap cursorline showmode showcmd showmatch paste expandtab et autoindent ai";
const IGNORED_VALUES = "tabstop ts shiftwidth sw softtabstop sts laststatus background bg mouse syntax";

/** @type {WeakMap<EditorView, {report: Report, saved: string}>} */
const openFiles = new WeakMap();
const search = new SearchState(() => Vim.getRegisterController().getRegister("/").toString());
const numbers = new Compartment();

/** The editor can read and write only the open file. @param {string} argument What follows a command's name. */
function refuseFileName(argument) {
  const name = argument.replace(/^!/, "").trim();
  if (name) throw new Error(`${unsupported(name).message}. It can read and write only the open file`);
}

/**
 * @param {"save" | "save-and-close"} kind
 * @returns {Parameters<typeof defineCommand>[2]}
 */
const write = (kind) => (view, argument, lines) => {
  refuseFileName(argument);
  if (lines && (lines[0] > 1 || lines[1] < view.state.doc.lines)) throw unsupported("writing a part of the file");
  const [file, text] = [openFiles.get(view), view.state.doc.toString()];
  if (file?.report(kind, text)) file.saved = text;
};

/** @param {EditorView} view @param {string} argument */
function refuseToLoseChanges(view, argument) {
  if (!argument.startsWith("!") && openFiles.get(view)?.saved !== view.state.doc.toString())
    throw new Error("E37: No write since last change (add ! to override)");
}

/**
 * Vim shows the message of an error that `run` throws.
 * @param {string} name @param {string} prefix
 * @param {(view: EditorView, argument: string, lines?: [number, number]) => void} run
 */
function defineCommand(name, prefix, run) {
  Vim.defineEx(name, prefix, (cm, { argString, line, lineEnd }) => {
    try {
      run(cm.cm6, argString?.trimStart() ?? "", line === undefined ? undefined : [line + 1, (lineEnd ?? line) + 1]);
    } catch (error) {
      const textContent = error instanceof Error ? error.message : String(error);
      cm.openNotification(Object.assign(document.createElement("span"), { textContent }), {
        bottom: true,
        duration: 8000,
      });
    }
  });
}

defineCommand("substitute", "s", (view, argument, lines) => {
  const { doc, selection } = view.state;
  const { number } = doc.lineAt(selection.main.head);
  const changes = substitute(doc, argument, lines ?? [number, number], search);
  if (!changes.length) return;
  const changeSet = view.state.changes(changes);
  // Vim leaves the cursor on the last line that it has changed.
  const { from, text } = changeSet.apply(doc).lineAt(changeSet.mapPos(changes.at(-1)?.to ?? 0, 1));
  view.dispatch({ changes, selection: { anchor: from + text.search(/\S|$/) }, userEvent: "input.replace" });
});

/**
 * Runs `:g`. The library's own ignores a range that ends in the first line, and knows only `/` as a delimiter.
 * @param {EditorView} view @param {string} argument @param {[number, number]} [lines]
 */
function runOnMatchingLines(view, argument, [first, last] = [1, view.state.doc.lines]) {
  const [cm, isInverted] = [getCM(view), argument.startsWith("!")];
  const text = argument.slice(Number(isInverted));
  const [pattern, command] = takePattern(text.slice(1), text[0]);
  if (!cm || !/^[^\w\s\\"|]/.test(text) || /^\s*($|[gv]\W)/.test(command)) throw unsupported(`:g${argument}`);
  if (!pattern && !search.pattern) throw new Error("E35: No previous regular expression");
  search.setPattern(pattern || search.pattern);
  const handles = [];
  for (let line = first - 1; line < Math.min(last, cm.lineCount()); line += 1)
    if (search.getQuery()?.test(cm.getLine(line)) !== isInverted) handles.push(cm.getLineHandle(line));
  if (!handles.length) throw new Error(`Pattern not found: ${search.pattern}`);
  for (const handle of handles) {
    const line = cm.getLineNumber(handle);
    if (line === null) continue;
    cm.setCursor(line, 0);
    Vim.handleEx(/** @type {Parameters<typeof Vim.handleEx>[0]} */ (cm), command.trimStart());
  }
  cm.releaseLineHandles();
}
defineCommand("global", "g", runOnMatchingLines);
defineCommand("vglobal", "v", (view, argument, lines) => runOnMatchingLines(view, `!${argument}`, lines));
defineCommand("write", "w", write("save"));
for (const [name, prefix] of [
  ["wq", "wq"],
  ["xit", "x"],
  ["exit", "exi"],
])
  defineCommand(name, prefix, write("save-and-close"));
defineCommand("quit", "q", (view, argument) => {
  refuseToLoseChanges(view, argument);
  openFiles.get(view)?.report("close");
});
defineCommand("edit", "e", (view, argument) => {
  refuseFileName(argument);
  refuseToLoseChanges(view, argument);
  view.dispatch({ changes: { from: 0, to: view.state.doc.length, insert: openFiles.get(view)?.saved } });
});
for (const name of ["syntax", "colorscheme"]) defineCommand(name, name.slice(0, 4), () => {});
Vim.map("ZZ", ":wq<CR>", "normal");
Vim.map("ZQ", ":q!<CR>", "normal");
// Patterns have Vim's syntax, and not JavaScript's.
Vim.setOption("pcre", false);
Vim.defineOption("number", false, "boolean", ["nu"], (isOn, cm) => {
  if (isOn === undefined) return Boolean(cm?.cm6.dom.querySelector(".cm-lineNumbers"));
  cm?.cm6.dispatch({ effects: numbers.reconfigure(isOn ? lineNumbers() : []) });
});
for (const name of IGNORED_FLAGS.split(" ")) Vim.defineOption(name, false, "boolean");
for (const name of IGNORED_VALUES.split(" ")) Vim.defineOption(name, "", "string");

/** @param {EditorView} view */
const isInserting = (view) => getCM(view)?.state.vim?.insertMode ?? true;

/** Makes one step of undo out of a command such as `ciw` and the text that is then typed, as Vim does. */
function groupInsertions() {
  /** @type {EditorView | undefined} */
  let editor;
  /** The text before the latest key in normal mode. @type {import("@codemirror/state").Text | undefined} */
  let before;
  return [
    EditorView.domEventObservers({
      keydown(_, view) {
        editor = view;
        if (!isInserting(view)) before = view.state.doc;
      },
    }),
    EditorState.transactionFilter.of((transaction) => {
      const { changes, selection, effects, scrollIntoView, startState } = transaction;
      const continues = editor && isInserting(editor) && before && before !== startState.doc && !changes.empty;
      const isExcluded = ["undo", "redo", "input.type.compose"].some((event) => transaction.isUserEvent(event));
      // The history always adds a composition to its latest step.
      return continues && !isExcluded
        ? { changes, selection, effects, scrollIntoView, userEvent: "input.type.compose" }
        : transaction;
    }),
  ];
}

/** @param {Report} report */
export const viMode = (report) => [
  Prec.highest(vim()),
  drawSelection(),
  groupInsertions(),
  numbers.of([]),
  ViewPlugin.define((view) => {
    openFiles.set(view, { report, saved: view.state.doc.toString() });
    const cm = getCM(view);
    if (cm?.state.vim) {
      const getSearchCursor = cm.getSearchCursor.bind(cm);
      cm.getSearchCursor = (query, position) => getSearchCursor(search.translate(query), position);
      Object.assign(cm.state.vim, { searchState_: search });
    }
    // A message replaces the command line, which had the focus.
    cm?.on("dialog", () => {
      const hasLostFocus = document.activeElement === document.body;
      if (hasLostFocus && !cm.state.dialog?.querySelector("input")) view.focus();
    });
    cm?.on("vim-mode-change", () => report("mode", "", Number(isInserting(view))));
    return {};
  }),
  keymap.of([
    { key: "Tab", run: (view) => isInserting(view) && (view.dispatch(view.state.replaceSelection("  ")), true) },
  ]),
  EditorView.domEventHandlers({
    // A touch screen has no `i` key to press.
    pointerup(event, view) {
      const cm = getCM(view);
      if (cm && event.pointerType === "touch" && !isInserting(view)) Vim.handleKey(cm, "i", "user");
    },
  }),
];

/** In any editor, `:wq` or `:q!` on a line by itself is a command. @param {EditorView} view @param {Report} report */
function runTypedExit(view, report) {
  const { doc, selection } = view.state;
  const line = doc.lineAt(selection.main.head);
  if (!/^:(wq?|x|q)!?$/.test(line.text) || selection.main.head !== line.to || !isInserting(view)) return false;
  const isLastLineInVim = line.to === doc.length && openFiles.has(view);
  if (line.text.startsWith(":q")) report("close");
  else
    report(
      "save-and-close",
      doc.sliceString(0, Math.max(0, line.from - Number(isLastLineInVim))) +
        doc.sliceString(Math.min(line.to + 1, doc.length)),
    );
  return true;
}

/** @param {Report} report */
export function fileKeys(report) {
  /** @param {EditorView} view */
  const save = (view) => (report("save-and-close", view.state.doc.toString()), true);
  return keymap.of([
    ...["Mod-s", "Ctrl-s", "Ctrl-o"].map((key) => ({ key, run: save })),
    { key: "Enter", run: (view) => runTypedExit(view, report) },
  ]);
}
