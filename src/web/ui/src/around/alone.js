// The page as a single file, which needs no server: what index.html would fetch stands in it.
// scripts/assembler/publish.mjs puts the files before this: TEXTS, scripts as they are, and PACKED, base64 of
// gzip; GLUE and ENGINE name those that the page begins with.
{
  const TYPES = {
    wasm: "application/wasm", story: "text/plain", script: "text/plain", txt: "text/plain",
    gz: "application/gzip",
  };
  const unpack = (packed, type) => {
    const bytes = Uint8Array.from(atob(packed), (letter) => letter.charCodeAt(0));
    const stream = new Blob([bytes]).stream().pipeThrough(new DecompressionStream("gzip"));
    return new Response(stream, { headers: { "content-type": type } });
  };
  const script = (text) => URL.createObjectURL(new Blob([text], { type: "text/javascript" }));

  const network = globalThis.fetch;
  globalThis.fetch = async (asked, init) => {
    const path = String(asked?.url ?? asked).replace(/[?#].*/, "");
    const name = Object.keys(PACKED).find((it) => path.endsWith(it));
    return name ? unpack(PACKED[name], TYPES[name.replace(/.*\./, "")]) : network(asked, init);
  };

  // src/web/ui/src/boot.js begins with these two, and finds here the scripts that it asks for later.
  const within = Object.fromEntries(Object.entries(TEXTS).map(([name, it]) => [name, script(it)]));
  for (const [id, href] of [["glue", within[GLUE]], ["engine", ENGINE]]) {
    document.head.append(Object.assign(document.createElement("link"), { id, href }));
  }
  // A worker has no page to ask, and from a disk browsers start only classic ones.
  within["worker.js"] = script(`${TEXTS["judge.js"].replace(/^export .*$/m, "")}
const unpack = ${unpack};
__wbg_init({ module_or_path: unpack("${PACKED["judge_bg.wasm"]}", "application/wasm") });`);
  globalThis.Worker = class extends Worker {
    constructor(address) {
      super(address);
    }
  };
  globalThis.etcdscopeWithin = within;
}
