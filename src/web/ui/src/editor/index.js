// The entry point of editor.js, which the app loads when it first shows an editor. It wraps CodeMirror for
// the `CodeEditor` component in src/web/ui-base, which owns the text.
//
// The editor lives in a shadow root, because only there can CodeMirror add its styles under our
// Content-Security-Policy.

import { closeBrackets, closeBracketsKeymap } from "@codemirror/autocomplete";
import { defaultKeymap, history, historyKeymap, indentLess, insertTab } from "@codemirror/commands";
import { bracketMatching, indentOnInput, indentUnit } from "@codemirror/language";
import { search, searchKeymap } from "@codemirror/search";
import { Compartment, EditorState } from "@codemirror/state";
import { EditorView, keymap, lineNumbers } from "@codemirror/view";

import { keyName } from "../keys.js";
import { breakpoints, breakpointLines, setBreakpoints } from "./breakpoints.js";
import { fileKeys, viMode } from "./files.js";
import { goLanguage, lessonLanguage } from "./languages.js";
import { marks, offsetOf, setMarks } from "./marks.js";
import { overtyping } from "./overtyping.js";
import { CHINESE_PHRASES } from "./phrases.js";
import { TextSync } from "./text-sync.js";
import { theme } from "./theme.js";
import { wrapping } from "./wrapping.js";

/**
 * @typedef {(kind: string, text?: string, number?: number) => unknown} Report
 * @typedef {object} Props
 * @property {"go" | "lesson" | "file" | "vi"} kind
 * @property {string} label
 * @property {boolean} isChinese Whether the app is in Chinese.
 * @property {string} text
 * @property {import("./marks.js").LineMark[]} lines
 * @property {import("./marks.js").Diagnostic[]} errors
 * @property {number[] | undefined} breakpoints Undefined if the editor has none.
 * @property {{line: number, column: number, takesFocus: boolean, count: number} | undefined} reveal
 * @typedef {object} EarlyInput What the user did before the editor had loaded.
 * @property {string[]} keys
 * @property {[number, number] | undefined} point Where the listing was clicked.
 */

/** The page sees these as events of the shadow host, which is no text field, so they would trigger shortcuts. */
const PRIVATE_EVENTS = ["keydown", "keyup", "keypress", "beforeinput", "input", "paste", "cut", "copy"];

/** How long after Escape a Tab leaves the editor, unless another key comes first. */
const LEAVING_MS = 60_000;

/** Returns the line and the offset in it at a point of the listing. @param {[number, number]} point */
function placeInListing([x, y]) {
  const line = document.elementFromPoint(x, y)?.closest(".code-line");
  if (!line?.parentElement) return undefined;
  const [range, position] = [new Range(), document.caretPositionFromPoint?.(x, y)];
  const caret = position ? undefined : document.caretRangeFromPoint?.(x, y);
  const node = position?.offsetNode ?? caret?.startContainer;
  range.selectNodeContents(line);
  if (node && line.contains(node)) range.setEnd(node, position?.offset ?? caret?.startOffset ?? 0);
  return { number: [...line.parentElement.children].indexOf(line) + 1, offset: range.toString().length };
}

/** Types a key that was pressed while the editor was loading. @param {EditorView} view @param {string} key */
function replayKey(view, key) {
  const target = view.root.activeElement ?? view.contentDOM;
  const isUnhandled = target.dispatchEvent(new KeyboardEvent("keydown", { key, bubbles: true, cancelable: true }));
  if (!isUnhandled || key.length > 1) return;
  if (target instanceof HTMLInputElement) target.value += key;
  else view.dispatch(view.state.replaceSelection(key));
}

/** @param {Props} props */
const labels = ({ label, isChinese }) => [
  EditorView.contentAttributes.of({ "aria-label": label, tabindex: "0" }),
  EditorState.phrases.of(isChinese ? CHINESE_PHRASES : {}),
];

/** @param {Props} props @param {Report} report @param {TextSync} sync */
function extensionsOfKind({ kind, breakpoints: lines }, report, sync) {
  if (kind === "vi" || kind === "file") return [kind === "vi" ? viMode(report) : [], fileKeys(report)];
  if (kind === "lesson") return [lineNumbers(), EditorView.lineWrapping, lessonLanguage];
  // The app has to render the new text before it can run it.
  const run = () => (sync.flush(), setTimeout(() => report("run")), true);
  return [
    lines ? breakpoints(report) : lineNumbers(),
    wrapping,
    goLanguage(report),
    // Tab leaves the editor after any Escape, also after one that has closed the search or cleared the selection.
    EditorView.domEventObservers({
      keyup: (event, view) => keyName(event) === "Escape" && view.setTabFocusMode(LEAVING_MS),
    }),
    indentUnit.of("\t"),
    EditorState.tabSize.of(matchMedia("(max-width: 719px)").matches ? 2 : 4),
    [indentOnInput(), bracketMatching(), closeBrackets()],
    keymap.of([
      { key: "Mod-Enter", run },
      { key: "Ctrl-Enter", run },
      { key: "Tab", run: insertTab, shift: indentLess },
      ...closeBracketsKeymap,
    ]),
  ];
}

/** @param {HTMLElement} host @param {Props} initial @param {Report} report @param {EarlyInput} early */
export function createEditor(host, initial, report, early) {
  const place = early.point && placeInListing(early.point);
  const [root, labelling, listeners] = [
    host.shadowRoot ?? host.attachShadow({ mode: "open" }),
    new Compartment(),
    new AbortController(),
  ];
  const sync = new TextSync(initial.text, (text) => report("change", text), listeners.signal);
  const extensions = [
    extensionsOfKind(initial, report, sync),
    [theme, history(), search({ top: true }), marks(report), sync.extension, labelling.of(labels(initial))],
    overtyping,
    keymap.of([...searchKeymap, ...historyKeymap, ...defaultKeymap]),
  ];
  const view = new EditorView({ doc: initial.text, extensions, parent: root, root });
  for (const type of PRIVATE_EVENTS)
    root.addEventListener(type, (event) => Reflect.get(event, "key") === "F6" || event.stopPropagation(), listeners);
  // Enter and Escape belong to an input method while it composes, also in the search bar and on Vim's command line.
  root.addEventListener(
    "keydown",
    (event) =>
      event instanceof KeyboardEvent &&
      ["Enter", "Escape"].includes(event.key) &&
      keyName(event) === "Process" &&
      event.stopPropagation(),
    { capture: true, signal: listeners.signal },
  );
  host.addEventListener("focus", (event) => event.composedPath()[0] === host && view.focus(), listeners);

  let [height, pausedLine] = [0, 0];
  /** The latest properties, as JSON. @type {Record<string, string>} */
  const applied = { labels: JSON.stringify([initial.label, initial.isChinese]) };
  /** @param {string} name @param {unknown} value */
  const hasChanged = (name, value) => applied[name] !== (applied[name] = JSON.stringify(value));

  /** @param {number} offset @param {boolean} takesFocus */
  function reveal(offset, takesFocus) {
    const { top, bottom } = view.scrollDOM.getBoundingClientRect();
    const box = view.coordsAtPos(offset);
    const isInView = box && box.top >= top && box.bottom <= bottom;
    view.dispatch({
      selection: takesFocus ? { anchor: offset } : undefined,
      effects: isInView ? [] : EditorView.scrollIntoView(offset, { y: "center" }),
    });
    if (takesFocus) view.focus();
  }

  /** @param {Props} props */
  function update(props) {
    pausedLine = props.lines.some(
      ({ line, attributes }) => line === props.reveal?.line && attributes["data-at"] === "now",
    )
      ? (props.reveal?.line ?? 0)
      : 0;
    const isReplaced = sync.receive(view, props.text);
    if (hasChanged("labels", [props.label, props.isChinese]))
      view.dispatch({ effects: labelling.reconfigure(labels(props)) });
    if (hasChanged("marks", [props.lines, props.errors]) || isReplaced) view.dispatch({ effects: setMarks.of(props) });
    if (
      props.breakpoints &&
      hasChanged("breakpoints", props.breakpoints) &&
      `${props.breakpoints}` !== `${breakpointLines(view.state)}`
    )
      view.dispatch({ effects: setBreakpoints.of(props.breakpoints) });
    // The app must not scroll the caret away while the user types.
    if (hasChanged("reveal", props.reveal) && props.reveal && (props.reveal.takesFocus || !sync.isTyping))
      reveal(offsetOf(view.state.doc, props.reveal), props.reveal.takesFocus);
  }

  // The keyboard, the variables and the calls take room from the code.
  const resizing = new ResizeObserver(() => {
    const offset = pausedLine
      ? offsetOf(view.state.doc, { line: pausedLine, column: 1 })
      : view.state.selection.main.head;
    if (host.clientHeight < height && (pausedLine || view.hasFocus))
      view.dispatch({ effects: EditorView.scrollIntoView(offset, { yMargin: 24 }) });
    height = host.clientHeight;
  });
  resizing.observe(host);

  update(initial);
  if (place) {
    const line = view.state.doc.line(Math.min(place.number, view.state.doc.lines));
    reveal(Math.min(line.from + place.offset, line.to), true);
  }
  if (document.activeElement === host) view.focus();
  for (const key of early.keys) replayKey(view, key);
  return {
    update,
    destroy() {
      listeners.abort();
      resizing.disconnect();
      view.destroy();
    },
  };
}
