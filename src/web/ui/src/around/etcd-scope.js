// <etcd-scope>: a code block of any page that runs. This is all that a page waits for: a button
// beside the text. What the first click needs comes with it (blocks.js). docs/embedding.md lists
// the attributes. scripts/publish.mjs minifies it: it must stay below 3 kB.
{
  const { src } = document.currentScript;
  let rest;
  /** The other script, once. */
  const fetchRest = () => {
    rest ??= new Promise((done, failed) => {
      const script = document.createElement("script");
      Object.assign(script, { src: new URL("blocks.js", src), onload: done, onerror: failed });
      document.head.append(script);
    });
    return rest;
  };

  /** Lets a reader change a text, which stays plain whatever is pasted. */
  function edit(code) {
    try {
      code.contentEditable = "plaintext-only";
    } catch {
      // Firefox before 136 has no such word.
      code.contentEditable = "true";
      code.addEventListener("beforeinput", (event) => {
        const isLine = /^insert(Paragraph|LineBreak)$/.test(event.inputType);
        const text = isLine ? "\n" : event.dataTransfer?.getData("text/plain");
        if (text === undefined && !event.inputType.startsWith("format")) return;
        event.preventDefault();
        const range = getSelection().getRangeAt(0);
        range.deleteContents();
        range.insertNode(document.createTextNode(text ?? ""));
        range.collapse();
      });
    }
  }

  class Block extends HTMLElement {
    connectedCallback() {
      if (this.code) return;
      this.home = src;
      this.zh = /^zh/i.test(this.closest("[lang]")?.lang || navigator.language);
      if (this.hasAttribute("lesson") && !this.querySelector("pre, :scope > code")) {
        // If the script fails to load, the element keeps its own content, such as a link.
        return void fetchRest().then(() => Block.embedLesson(this), () => (rest = null));
      }
      const box = document.createElement("div");
      box.append(...this.childNodes);
      this.append(box);
      // Where a highlighter numbers the lines, the numbers stand in a first one.
      this.code = [...box.querySelectorAll("code")].pop() ?? box.firstElementChild;
      this.original = this.code.cloneNode(true);
      if (!this.hasAttribute("readonly")) edit(this.code);
      box.spellcheck = false;
      this.button = this.press(box, this.zh ? "▶\ufe0e 运行" : "▶\ufe0e Run", async () => {
        if (this.button.ariaBusy === "true") return;
        this.button.ariaBusy = "true";
        await fetchRest().catch(() => (rest = null));
        if (rest) Block.run(this);
        else this.fail();
      });
    }

    get failure() {
      return this.zh ? "无法加载 etcdscope，请检查网络连接后重试。" : "Couldn't load etcdscope. Check your connection and try again.";
    }

    fail() {
      this.button.ariaBusy = "false";
      this.append((this.alert ??= Object.assign(document.createElement("p"), { role: "alert", textContent: this.failure })));
    }

    press(parent, title, onclick) {
      const button = document.createElement("button");
      parent.append(Object.assign(button, { type: "button", title, onclick }));
      return button;
    }
  }

  function begin() {
    // The button lies on the code's lower edge, so that nothing moves when it comes, and has the
    // text's own colours, turned round. A site's strict policy allows such a sheet.
    const sheet = new CSSStyleSheet();
    sheet.replaceSync(`
      etcd-scope { display: block; }
      etcd-scope > div { position: relative; }
      etcd-scope button {
        position: absolute; right: 12px; bottom: -14px; height: 28px; padding: 0 12px;
        border: 0; border-radius: 14px; background: currentColor; color: inherit;
        font: 14px system-ui, sans-serif; cursor: pointer; forced-color-adjust: none;
      }
      etcd-scope button::before { content: attr(title); filter: invert(1); }
      etcd-scope [aria-busy=true] { opacity: 0.6; cursor: progress; }
      @media print { etcd-scope button { display: none; } }`);
    document.adoptedStyleSheets.push(sheet);
    customElements.define("etcd-scope", Block);
  }
  // The text is painted first.
  const painted = () => requestAnimationFrame(() => setTimeout(begin));
  // Before its page is read, a block has no text yet.
  if (document.readyState === "loading") addEventListener("DOMContentLoaded", painted);
  else painted();
}
