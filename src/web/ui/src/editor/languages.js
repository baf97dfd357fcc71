// Syntax colors for Go and for lessons, and the completion of Go, which the app's compiler supplies.

import { acceptCompletion, autocompletion, completionStatus, snippet } from "@codemirror/autocomplete";
import { goLanguage as goSyntax } from "@codemirror/lang-go";
import { HighlightStyle, StreamLanguage, syntaxHighlighting, syntaxTree } from "@codemirror/language";
import { EditorView, keymap } from "@codemirror/view";
import { tags } from "@lezer/highlight";

/** These come first, before the client's many `Alarm…` and `Auth…` methods. */
const COMMON_MEMBERS = ["Delete", "Get", "Grant", "KeepAlive", "Put", "Txn", "Watch"];

const colors = syntaxHighlighting(
  HighlightStyle.define([
    { tag: tags.keyword, color: "var(--color-accent)" },
    { tag: [tags.string, tags.character], color: "var(--color-lease)" },
    { tag: tags.number, color: "var(--color-vote)" },
    { tag: tags.comment, color: "var(--color-text-muted)" },
  ]),
);

export const lessonLanguage = [
  colors,
  StreamLanguage.define({
    token(stream) {
      if (stream.sol() && stream.match(/^#.*/)) return "comment";
      if (stream.sol() && stream.match(/^\S+/)) return "keyword";
      stream.skipToEnd();
      return null;
    },
  }),
];

/** @param {import("./index.js").Report} report @returns {import("@codemirror/autocomplete").CompletionSource} */
const completeMember = (report) => (context) => {
  const selector = context.matchBefore(/\.[\p{L}\d_]*/u);
  if (!selector || /Comment|String|Rune|Number/.test(syntaxTree(context.state).resolveInner(context.pos, -1).name))
    return null;
  const { doc } = context.state;
  const offset = new TextEncoder().encode(doc.sliceString(0, selector.from + 1)).length;
  const members = report("complete", doc.toString(), offset);
  if (!Array.isArray(members)) return null;
  // Names alternate with their types.
  const hasArguments = /^[\p{L}\d_]*\(/u.test(doc.sliceString(context.pos, doc.lineAt(context.pos).to));
  const options = members.flatMap((label, index) => {
    if (index % 2) return [];
    const detail = String(members[index + 1]);
    const call = detail.startsWith("()") ? `${label}()` : snippet(`${label}(\${})`);
    const apply = detail.startsWith("(") && !hasArguments ? call : label;
    return { label, detail, apply, boost: Number(COMMON_MEMBERS.includes(label)) };
  });
  return { from: selector.from + 1, options, validFor: /^[\p{L}\d_]*$/u };
};

/** @param {import("./index.js").Report} report */
export const goLanguage = (report) => [
  colors,
  goSyntax,
  autocompletion({ override: [completeMember(report)], icons: false }),
  // The half-typed name is an error, which the style sheets don't show meanwhile.
  EditorView.updateListener.of(({ view, state }) => {
    if (view.root instanceof ShadowRoot)
      view.root.host.toggleAttribute("data-completing", completionStatus(state) === "active");
  }),
  keymap.of([{ key: "Tab", run: acceptCompletion }]),
];
