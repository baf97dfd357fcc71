// The editor's styles. The design tokens are inherited through the shadow root, and so is the font.
// style/code.css draws the listing in the same way.

import { EditorView } from "@codemirror/view";

const surface = {
  background: "var(--color-surface)",
  color: "var(--color-text)",
  border: "1px solid var(--color-line-strong)",
  borderRadius: "var(--radius-control)",
};

export const theme = EditorView.theme({
  "&": { height: "100%", color: "var(--color-text)" },
  "&.cm-focused": { outline: "0" },
  "&.cm-focused .cm-gutters": { boxShadow: "inset 2px 0 var(--color-accent)" },
  ".cm-scroller": {
    font: "inherit",
    fontVariantLigatures: "none",
    overflow: "auto",
    overscrollBehavior: "contain",
    scrollbarWidth: "thin",
  },
  ".cm-content": { caretColor: "var(--color-text)" },
  ".cm-cursor": { borderLeftColor: "var(--color-text)" },
  "&.cm-editor .cm-scroller .cm-layer .cm-selectionBackground.cm-selectionBackground": {
    background: "var(--color-accent-soft)",
  },
  ".cm-gutters": { border: "0", background: "var(--color-sunken)", color: "var(--color-text-muted)" },
  ".cm-lineNumbers .cm-gutterElement": { minWidth: "4.5ch", paddingRight: "1ch" },
  "&.has-breakpoints .cm-gutterElement": { cursor: "pointer" },
  "&.has-breakpoints .cm-gutterElement:hover": { color: "var(--color-danger)" },
  "&.has-breakpoints .cm-gutterElement.code-breakpoint": {
    borderRadius: "0 0.6em 0.6em 0",
    background: "var(--color-danger)",
    color: "var(--color-on-solid)",
  },
  "&.cm-focused .cm-matchingBracket": { background: "var(--color-line)" },
  ".cm-searchMatch": { background: "var(--color-mark-soft)" },
  ".cm-searchMatch-selected": { background: "var(--color-mark)", color: "var(--color-on-mark)" },

  ".code-line[data-at]": { background: "var(--color-line)" },
  ".code-line[data-at=now]": { background: "var(--color-accent-soft)", boxShadow: "inset 3px 0 var(--color-accent)" },
  ".code-line[data-at=wrong]": { background: "var(--color-danger-soft)" },
  ".code-line[data-spot]": { background: "var(--color-wash)", boxShadow: "inset 4px 0 var(--color-text)" },
  ".code-error": { textDecoration: "underline wavy var(--color-danger)", textDecorationSkipInk: "none" },
  "&:has(.cm-tooltip-autocomplete) .code-line[data-at=wrong]": { background: "none" },
  "&:has(.cm-tooltip-autocomplete) .code-error": { textDecoration: "none" },
  ".code-effect, .code-value, .code-who": {
    display: "inline-block",
    maxWidth: "90%",
    marginLeft: "1ch",
    overflow: "hidden",
    textIndent: "0",
    textOverflow: "ellipsis",
    verticalAlign: "bottom",
    whiteSpace: "nowrap",
  },
  ".code-value": { color: "var(--color-text-soft)", fontStyle: "italic" },
  ".code-who": { color: "var(--color-vote)", font: "var(--text-caption)" },
  ".code-effect": {
    padding: "0 0.4rem",
    borderRadius: "var(--radius-control)",
    background: "color-mix(in oklab, currentcolor 9%, var(--color-surface))",
    color: "var(--color-text-soft)",
    font: "var(--text-caption)",
    fontWeight: "var(--weight-strong)",
  },
  ".code-effect[data-kind=wrote], .code-effect[data-kind=why]": { color: "var(--color-accent)" },
  ".code-effect[data-kind=why]": { marginLeft: "0", background: "none" },
  ".code-effect[data-kind=lease]": { color: "var(--color-lease)" },
  ".code-effect[data-kind=waiting]": { color: "var(--color-vote)" },
  ".code-effect[data-kind=failed]": { color: "var(--color-danger)" },
  "[data-action]": { cursor: "pointer" },
  "[data-action]:hover": { textDecoration: "underline" },

  ".cm-panels": {
    borderColor: "var(--color-line)",
    background: "var(--color-surface)",
    color: "var(--color-text)",
    zIndex: "1",
  },
  ".cm-panel.cm-search": { font: "var(--text-caption)" },
  ".cm-panel.cm-search label": { fontSize: "inherit" },
  ".cm-panel.cm-search [name=close]": { color: "inherit" },
  ".cm-textfield, .cm-button": { ...surface, font: "inherit" },
  ".cm-vim-panel, .cm-vim-panel input": { color: "inherit", font: "inherit" },
  ".cm-tooltip": { ...surface, overflow: "hidden", boxShadow: "var(--shadow-overlay)" },
  ".cm-tooltip.cm-tooltip-autocomplete > ul": { maxWidth: "min(40rem, 92vw)", font: "inherit" },
  ".cm-tooltip-autocomplete ul li[aria-selected]": { background: "var(--color-accent-soft)", color: "inherit" },
  ".cm-completionMatchedText": { fontWeight: "var(--weight-strong)", textDecoration: "none" },
  ".cm-completionDetail": { marginLeft: "0", color: "var(--color-text-soft)", fontStyle: "normal", whiteSpace: "pre" },
});
