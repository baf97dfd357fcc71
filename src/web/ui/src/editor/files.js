// Editing a file from a shell: saving, closing, and Vim for those who ran `vi`.

import { Compartment, EditorState, Prec } from "@codemirror/state";
import { EditorView, ViewPlugin, drawSelection, keymap, lineNumbers } from "@codemirror/view";
import * as vimPackage from "@replit/codemirror-vim";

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
const numbers = new Compartment();

/** @param {EditorView} view @param {"save" | "save-and-close"} kind */
function write(view, kind) {
  const [file, text] = [openFiles.get(view), view.state.doc.toString()];
  if (file?.report(kind, text)) file.saved = text;
}

/**
 * Vim shows the message of an error that `run` throws.
 * @param {string} name @param {string} prefix
 * @param {(view: EditorView, argument: string, lines: [number, number]) => void} run
 */
function defineCommand(name, prefix, run) {
  Vim.defineEx(name, prefix, (cm, { argString, line, lineEnd }) => {
    const first = line ?? cm.getCursor().line;
    try {
      run(cm.cm6, argString?.trimStart() ?? "", [first + 1, (lineEnd ?? first) + 1]);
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
  const changes = substitute(view.state.doc, argument, lines, Vim.getRegisterController().getRegister("/").toString());
  view.dispatch({ changes, userEvent: "input.replace" });
});
defineCommand("write", "w", (view) => write(view, "save"));
for (const [name, prefix] of [
  ["wq", "wq"],
  ["xit", "x"],
  ["exit", "exi"],
])
  defineCommand(name, prefix, (view) => write(view, "save-and-close"));
defineCommand("quit", "q", (view, argument) => {
  const file = openFiles.get(view);
  if (argument.startsWith("!") || file?.saved === view.state.doc.toString()) file?.report("close");
  else throw new Error("E37: No write since last change (add ! to override)");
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
