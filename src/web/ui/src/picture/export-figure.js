// The form that exports a stretch of the playground's session as an animated figure, in one HTML file.

import { inBothThemes } from "./capture.js";
import { COLOR_SCHEMES } from "./color-scheme.js";
import { addElement, dialogLanguage, dialogStrings } from "./dialog-parts.js";
import { followEmbeddingPage, playFigure } from "./figure-player.js";
import { MAX_MOMENTS, listMoments, planStops, recordFigure } from "./record-figure.js";

const MAX_GZIPPED_BYTES = 100_000;
const DEFAULT_MOMENTS = 12;
const APP_URL = /^(|(https?:\/\/|\/)[^\s#?]*)$/;

/** Without JavaScript, the file shows the last frame. @param {import("./figure-player.js").AnimatedFigure} figure @param {number} pictureCount */
function toHtmlFile(figure, pictureCount) {
  const style = getComputedStyle(document.documentElement);
  /** @param {string[]} names */
  const variables = (...names) => names.map((name) => `${name}: ${style.getPropertyValue(name).trim()};`).join(" ");
  const colors = inBothThemes(() => variables("--color-surface", "--color-text"));
  const dark = `${COLOR_SCHEMES.dark} ${colors.dark}`;
  return `<!doctype html>
<html lang="${dialogLanguage()}">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>${dialogStrings().figure} · etcdscope</title>
<link rel="icon" href="data:,">
<style>
:root { ${COLOR_SCHEMES.light} ${colors.light} ${variables("--font-sans", "--font-mono")} --picture-height: calc(100vh - 108px); }
:root[data-theme=dark] { ${dark} }
@media (prefers-color-scheme: dark) { :root:not([data-theme=light]) { ${dark} } }
@media (max-width: 519px) { :root { --picture-height: calc((100vh - 126px) / ${pictureCount}); } }
body { margin: 0; background: var(--color-surface); color: var(--color-text); font-family: var(--font-sans); }
main > svg { max-width: 100%; height: auto; background: #fff; }
</style>
<main>${figure.frames
    .at(-1)
    ?.wide.map((index) => figure.pieces[index])
    .join("")}</main>
<script>
(${playFigure})(document.querySelector("main"), ${JSON.stringify(figure).replaceAll("<", "\\u003c")});
(${followEmbeddingPage})();
</script>
</html>
`;
}

/** @param {Blob} file */
const gzippedSize = async (file) =>
  (await new Response(file.stream().pipeThrough(new CompressionStream("gzip"))).blob()).size;

/** On an author's local preview, only the path will be valid once the site is published. */
function defaultAppUrl() {
  const { protocol, hostname, origin, pathname } = location;
  const isLocal = ["localhost", "127.0.0.1", "0.0.0.0", "[::1]"].includes(hostname);
  return document.documentElement.dataset.published ?? (protocol === "file:" ? "" : (isLocal ? "" : origin) + pathname);
}

/** @param {Element} form @param {string} textContent */
const addField = (form, textContent) =>
  addElement(addElement(form, "label", { className: "stack text-caption", textContent }), "span", {
    className: "field",
  });

/** @param {Element} form @param {string} textContent @param {string[]} options @param {number} selectedIndex */
function addSelect(form, textContent, options, selectedIndex) {
  const select = addElement(addField(form, textContent), "select", { ariaLabel: textContent });
  select.append(...options.map((text) => new Option(text)));
  return Object.assign(select, { selectedIndex });
}

/** @param {HTMLDialogElement} dialog @param {Element} body @param {(file: Blob) => string} urlOf */
export async function addFigureForm(dialog, body, urlOf) {
  const strings = dialogStrings();
  const [store, cluster] = [
    ["store", ".store"],
    ["cluster", ".learn-cluster"],
  ].map(([kind, selector]) => ({
    kind,
    element: /** @type {HTMLElement} */ (document.querySelector(`[data-tab=playground] ${selector}`)),
  }));
  const moments = store.element ? await listMoments(strings.now) : [];
  const section = addElement(body, "section", { className: "stack" });
  addElement(section, "h2", { className: "card__title", textContent: strings.figure });
  const help = addElement(section, "p", {
    textContent: `${strings.figureHelp} ${moments.length < 2 ? strings.needsCommands : ""} `,
  });
  const href = `./manual/embedding.${dialogLanguage()}.html#export-an-animated-figure`;
  addElement(help, "a", { className: "manual-link", textContent: strings.howTo, href, target: "_blank" });
  if (moments.length < 2) return;

  const form = addElement(section, "form");
  const labels = moments.map(({ time, label }) => `${(time / 1e6).toFixed(1)} s · ${label.slice(0, 70)}`);
  const subject = addSelect(form, strings.show, strings.subjects, 0);
  const from = addSelect(
    form,
    strings.from,
    labels.slice(0, -1),
    Math.max(
      moments.length - DEFAULT_MOMENTS,
      moments.findIndex(({ isCommand }) => isCommand),
      0,
    ),
  );
  const to = addSelect(form, strings.to, labels, moments.length - 2);
  const appUrl = addElement(addField(form, strings.appUrl), "input", {
    value: defaultAppUrl(),
  });
  addElement(form, "button", { className: "button", textContent: strings.record });
  const [status, result] = [addElement(section, "p", { role: "status" }), addElement(section, "div")];

  /** Returns a message for the user. */
  async function record() {
    const [first, last, base] = [from.selectedIndex, to.selectedIndex, appUrl.value.trim()];
    if (first > last) return strings.backward;
    if (last - first >= MAX_MOMENTS) return strings.tooLong;
    if (!APP_URL.test(base)) return strings.badUrl;
    const [subjects, progress] = [
      [[store], [cluster], [cluster, store]][subject.selectedIndex],
      addElement(status, "progress"),
    ];
    let link = "";
    const figure = await recordFigure(
      subjects,
      planStops(moments, first, last),
      (fraction) => {
        if (!dialog.open) throw new Error("canceled");
        progress.value = fraction;
      },
      async () => {
        const api = await Reflect.get(globalThis, "etcdscopeReady");
        link = await api.link().catch(() => "");
      },
    );
    figure.link = base && link && `${base}?mode=playground&lang=${dialogLanguage()}${new URL(link).hash}`;
    const file = new Blob([toHtmlFile(figure, subjects.length)], { type: "text/html" });
    if ((await gzippedSize(file)) >= MAX_GZIPPED_BYTES) return strings.tooLong;
    playFigure(addElement(result, "div"), figure);
    const download = addElement(result, "a", {
      className: "button button--primary",
      textContent: strings.download,
      href: urlOf(file),
      download: "etcdscope-figure.html",
    });
    download.focus();
    return base && !link ? strings.noLink : "";
  }

  form.onchange = () => result.replaceChildren();
  form.onsubmit = async (event) => {
    event.preventDefault();
    if (form.ariaBusy === "true") return;
    result.replaceChildren();
    [form.ariaBusy, status.textContent] = ["true", strings.recording];
    status.textContent = await record().catch(String);
    form.ariaBusy = "false";
  };
}
