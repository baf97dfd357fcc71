// Shows the page's first picture, which the build drew with the program itself (scripts/first.mjs),
// until the program stands. What is done in it meanwhile is done again there. Only the published page
// has one: the plain page's program comes from the same machine.
{
  const given = document.getElementById("pictures")?.textContent;
  const { pages, drawings, learn } = given ? JSON.parse(given) : {};
  const root = document.documentElement;
  /** What is the visitor's own: another cluster's picture must not stand in for it. */
  const OWN = /[?&](run|lesson|sheet|task|door|error|members|world|article|homework)=|[?&](present|editor|submissions)\b|[?&]mode=(playground|lessons)/;
  const ACTS = "button, summary, select, [role=button]";

  /** What earlier visits stored; a frame may have no storage. */
  const kept = (key) => {
    try {
      return localStorage.getItem(key) ?? sessionStorage.getItem(key) ?? "";
    } catch {
      return "";
    }
  };

  /** The page in this window's shape, before any drawing. */
  function frame({ tags, shapes }) {
    const text = tags.split(/(?=<)/);
    const [, changes] = shapes.find(([query]) => matchMedia(query).matches) ?? shapes[0];
    for (const [at, gone, put] of changes) text.splice(at, gone, put);
    return text.join("");
  }

  /** As src/web/ui/src/drawing/geometry/canvas.rs chooses a sheet for a panel. */
  function sheet([[width, height, most], widths, heights], panel) {
    const [across, down] = [panel.clientWidth, panel.clientHeight];
    const scale = Math.min(Math.max(1, Math.min(across / width, down / height)), most);
    const step = (steps, length) => steps.findLast((it) => it <= length / scale) ?? steps[0];
    return `${step(widths, across)} ${step(heights, down)}`;
  }

  function draw(panel, nth) {
    const wanted = sheet(JSON.parse(panel.dataset.sheets), panel);
    const own = drawings.map((it) => it[root.lang]);
    const { text, sheets } = own.find((it) => it?.panel === nth && wanted in it.sheets) ?? {};
    const numbers = sheets?.[wanted].split(" ");
    if (text) panel.innerHTML = text.replace(/\0/g, () => numbers.shift());
  }

  /** The panels as the visitor left them, or as the address asks for them. */
  function arrange(app, { views }) {
    const view = new URLSearchParams(location.search).get("view");
    const left = kept("etcdscope.frame").matchAll(/(\w+)=(.*)/g);
    const { [app.dataset.shape]: shown } = Object.fromEntries([...left].map(([, name, it]) => [name, it]));
    if (view) Object.assign(app.dataset, views[view] ?? views.inspector);
    else if (shown) app.dataset.shown = shown;
  }

  function show(page) {
    const isOwn = location.hash || OWN.test(location.search) || window !== window.parent;
    if (isOwn || kept("etcdscope.visit") || kept("etcdscope.closed")) root.dataset.first = "frame";
    document.body.insertAdjacentHTML("afterbegin", frame(page));
    const picture = document.body.firstElementChild;
    if (page.views) arrange(picture, page);
    if (!root.dataset.first) [...picture.querySelectorAll("[data-sheets]")].forEach(draw);
    return picture;
  }

  /** Finds an element of the picture again: the page is drawn by the same program. */
  function findAgain(picture, element) {
    const way = [];
    for (let it = element; it !== picture; it = it.parentElement) way.unshift([...it.parentElement.children].indexOf(it));
    const found = way.reduce((it, nth) => it?.children[nth], document.querySelector(".app, .learn"));
    // Somebody's own visit may look different.
    const isSame = ["class", "aria-label", "title"].every((it) => found?.getAttribute(it) === element.getAttribute(it));
    return isSame ? found : null;
  }

  /** Whole lines that were typed run, the rest goes to the prompt. */
  function type(text) {
    const lines = text.split("\n");
    const draft = lines.pop();
    if (lines.some(Boolean)) globalThis.etcdscope.type("shell 1", lines.join("\n"));
    else if (lines.length) document.querySelector("#tour-button, .first-line")?.click();
    const field = document.getElementById("command");
    if (!draft || !field) return;
    field.value = draft;
    field.dispatchEvent(new InputEvent("input", { bubbles: true }));
  }

  /** Remembers what is done in the picture; src/web/ui/src/boot.js has it done once the program stands. */
  function remember(picture) {
    const pressed = new Set();
    const scrolled = new Map();
    const prompt = picture.querySelector("#command");
    const waits = () => (root.dataset.waits = "");
    picture.addEventListener("click", (event) => {
      const element = event.target.closest?.(ACTS);
      if (!element) return;
      event.preventDefault();
      element.setAttribute("aria-busy", "true");
      pressed.add(element);
      waits();
    });
    picture.addEventListener("scroll", ({ target }) => scrolled.set(target, target.scrollTop), true);
    prompt.addEventListener("keydown", ({ key }) => key === "Enter" && waits());
    const handOver = () => {
      for (const [element, top] of scrolled) findAgain(picture, element)?.scrollTo({ top });
      for (const element of pressed) findAgain(picture, element)?.click();
      type(prompt.value);
      for (const it of ["first", "waits"]) delete root.dataset[it];
    };
    return { typed: () => prompt.value, handOver };
  }

  if (pages) globalThis.etcdscopeFirst = remember(show((root.dataset.mode === "learn" ? learn : pages)[root.lang]));
}
