// What runs the blocks of a post (etcd-scope.js), from the first click on: one cluster for all of
// them, in one frame. The frame lies over the block that shows it: moved within the document, it
// would load anew.
{
  const Block = customElements.get("etcd-scope");
  /** So long a reader is told nothing while the cluster is on its way. */
  const SLOW_MS = 1500;
  const HEIGHT = 400;
  const heard = new Map();
  const LESSON_HEIGHT = "clamp(610px, 100svh, 720px)";
  let frame, ready, stands, shown, last = 0;
  /** Tells the reader of a waiting block how the download is going. */
  let downloadState, showDownloadState;
  let turn = Promise.resolve();
  const codeBlocks = () => [...document.querySelectorAll("etcd-scope")].filter((it) => it.code);

  const sheet = new CSSStyleSheet();
  sheet.replaceSync(`
    etcd-scope > pre { overflow-x: auto; }
    etcd-scope > pre:has(> :empty) { display: none; }
    etcd-scope > .view { margin: 1em 0; }
    etcd-scope > iframe { display: block; width: 100%; }
    etcd-scope button.start-over { right: 104px; opacity: 0.8; }
    etcd-scope > .view, etcd-scope > iframe, iframe[title=etcdscope] {
      box-sizing: border-box; border: 1px solid rgb(127 127 127 / 0.4); border-radius: 6px;
    }
    etcd-scope > .view button { inset: calc(50% - 14px) auto auto 50%; translate: -50%; }
    @media print {
      etcd-scope > .view { display: none; }
      etcd-scope > pre { white-space: pre-wrap; overflow-wrap: anywhere; }
    }`);
  document.adoptedStyleSheets.push(sheet);

  const say = (message) => frame.contentWindow.postMessage({ etcdscope: 1, ...message }, "*");

  /** Out of sight until a block shows it, but as large as a page: none is made for no room at all. */
  const UNSEEN = { x: 0, y: 0, width: 300, height: HEIGHT };

  function place() {
    if (!frame) return;
    const { x, y, width, height } = shown?.getBoundingClientRect() ?? UNSEEN;
    const at = { left: x + scrollX, top: y + scrollY, width, height };
    for (const [name, value] of Object.entries(at)) frame.style[name] = `${value}px`;
    frame.style.visibility = shown ? "visible" : "hidden";
  }

  /** What the page in the frame is asked for: the block's attributes, and what the site looks like. */
  function asked(block) {
    const pen = document.createElement("canvas").getContext("2d");
    pen.fillStyle = getComputedStyle(block).color;
    pen.fillRect(0, 0, 1, 1);
    const isLight = pen.getImageData(0, 0, 1, 1).data[1] > 127;
    const given = [...block.attributes].map((it) => [it.name, it.value]);
    return { theme: isLight ? "dark" : "light", lang: block.zh ? "zh" : "en", ...Object.fromEntries(given) };
  }

  /** The app's URL for an element. */
  function appUrl(block, parameters) {
    // A disk has no index for a folder, and without an origin Safari runs no script of index.html.
    const isAlone = block.home.startsWith("file:") || window.origin === "null";
    const page = new URL(isAlone ? "etcdscope.html" : ".", block.home);
    page.search = new URLSearchParams({ ...parameters, ...asked(block) });
    return page;
  }

  /** A block without a picture needs no panels, unless one of them opens what the block names. */
  const defaultView = (block) => (["lesson", "article", "error", "task", "mode"].some((it) => block.hasAttribute(it)) ? {} : { view: "none" });

  function open(block) {
    ready = new Promise((done) => (stands = done));
    downloadState = undefined;
    frame = document.createElement("iframe");
    // Loaded again, a post has printed nothing yet: no visit comes back to an address of its own.
    Object.assign(frame, { src: appUrl(block, { at: Date.now(), ...defaultView(block) }), title: "etcdscope", allow: "clipboard-write" });
    // An iframe also loads if it shows an error page. The app would have sent a message by then.
    const [opened, settle] = [frame, stands];
    frame.onload = () => setTimeout(() => opened === frame && !downloadState && settle(false), SLOW_MS);
    frame.style.position = "absolute";
    place();
    document.documentElement.append(frame);
  }

  addEventListener("message", ({ data, source }) => {
    if (!frame || source !== frame.contentWindow || data?.etcdscope !== 1) return;
    if (data.type === "ready" || data.type === "failed") stands(data.type === "ready");
    if (data.type === "download") {
      downloadState = data.state;
      showDownloadState?.();
    }
    heard.get(data.id)?.(data);
  });
  new ResizeObserver(place).observe(document.body);
  // Some sites scroll within the page.
  addEventListener("scroll", place, true);
  addEventListener("beforeprint", () => frame && (frame.hidden = true));
  addEventListener("afterprint", () => frame && (frame.hidden = false));

  /** Discards the shared cluster, and restores every block's code. Runs that are still queued never resume. */
  function startOver(pressedBlock) {
    frame.remove();
    frame = shown = undefined;
    turn = Promise.resolve();
    heard.clear();
    for (const block of codeBlocks()) {
      for (const part of [block.out?.parentElement, block.view, block.startOver]) part?.remove();
      block.out = block.view = block.ran = undefined;
      block.code.replaceChildren(...block.original.cloneNode(true).childNodes);
      block.button.ariaBusy = "false";
    }
    pressedBlock.button.focus();
  }

  function show(block) {
    shown = block.view;
    place();
    say({ type: "look", ...asked(block) });
  }

  /** Makes what stands below a block once it has run. */
  function furnish(block) {
    if (block.out) return;
    // As the site draws its code.
    const out = document.createElement("pre");
    out.ariaLive = "polite";
    block.out = document.createElement("code");
    out.append(block.out);
    block.append(out);
    block.startOver = block.press(block.button.parentElement, block.zh ? "重新开始" : "Start over", () => startOver(block));
    block.startOver.className = "start-over";
    if (!block.hasAttribute("view")) return;
    block.view = document.createElement("div");
    block.view.className = "view";
    block.view.style.height = `${block.getAttribute("height") ?? HEIGHT}px`;
    block.append(block.view);
    // Seen once the frame lies over another block.
    block.press(block.view, block.zh ? "在这里显示" : "Show here", () => show(block));
  }

  /** One command stands right above what it printed; several are told apart by their first lines. */
  function printed({ error, reports = [] }) {
    const echo = ({ line }) => (reports.length > 1 ? `$ ${line.split("\n")[0]}\n` : "");
    return error ?? reports.map((it) => echo(it) + it.stdout + it.stderr).join("");
  }

  async function run(block) {
    block.alert?.remove();
    furnish(block);
    if (!frame) open(block);
    const { out } = block;
    const showState = () => {
      const isOutdated = downloadState === "outdated";
      if (isOutdated) out.textContent = block.zh ? "etcdscope 有新版本，请重新加载页面。" : "A new version of etcdscope is available. Reload the page.";
      else if (downloadState && downloadState !== "loading") out.textContent = block.failure;
      else out.textContent = block.zh ? "请稍候……" : "Please wait…";
    };
    const slow = setTimeout(() => (showDownloadState = showState)(), SLOW_MS);
    const stopWaiting = () => {
      clearTimeout(slow);
      showDownloadState = undefined;
      block.button.ariaBusy = "false";
    };
    if (!(await ready)) {
      frame.remove();
      block.view?.remove();
      block.startOver.remove();
      out.parentElement.remove();
      frame = block.ran = block.out = block.view = undefined;
      stopWaiting();
      return block.fail();
    }
    if (block.view) show(block);
    const id = ++last;
    await new Promise((done) => {
      // What a watch prints later comes with the same number.
      let skipped = [];
      heard.set(id, (answer) => {
        skipped = answer.skipped ?? skipped;
        const notes = skipped.map((line) => `# ${block.zh ? "未运行：" : "Not run: "}${line}\n`);
        done((out.textContent = notes.join("") + printed(answer)));
      });
      say({ type: "run", id, text: block.code.textContent });
    });
    stopWaiting();
  }

  /** Fills an element with a whole lesson, which has its own cluster. The app loads when the reader starts. */
  Block.embedLesson = (block) => {
    const src = appUrl(block, { mode: "learn", lazy: "" });
    const title = block.zh ? "etcdscope 课程" : "etcdscope lesson";
    const lesson = Object.assign(document.createElement("iframe"), { loading: "lazy", src, title, allow: "clipboard-write" });
    lesson.style.height = block.hasAttribute("height") ? `${block.getAttribute("height")}px` : LESSON_HEIGHT;
    block.replaceChildren(lesson);
  };

  /** A block goes on where those before it ended, so they run as well. */
  Block.run = (wanted) => {
    for (const block of codeBlocks()) {
      if (block === wanted || !block.ran) {
        block.ran = true;
        block.button.ariaBusy = "true";
        turn = turn.then(() => run(block));
      }
      if (block === wanted) break;
    }
  };
}
