// Runs the slow parts of loading in workers, so that the main thread is free for the app.

import { importModule } from "./download.js";

/**
 * Starts a worker at once, sends it `input` when that is ready, and returns its first message.
 * @param {string} source @param {Promise<unknown>} input @returns {Promise<any>}
 */
async function runInWorker(source, input) {
  const url = URL.createObjectURL(new Blob([source], { type: "text/javascript" }));
  /** @type {Worker | undefined} */
  let worker;
  try {
    return await new Promise((resolve, reject) => {
      worker = new Worker(url, { type: "module" });
      worker.onmessage = ({ data }) => resolve(data);
      worker.onerror = (event) => reject(event.preventDefault());
      input.then((message) => worker?.postMessage(message)).catch(reject);
    });
  } finally {
    worker?.terminate();
    URL.revokeObjectURL(url);
  }
}

/** Decodes xz. @param {string} decoder @param {Blob} compressed */
export async function decodeInBackground(decoder, compressed) {
  const source = `import Decoder from ${JSON.stringify(decoder)};
    onmessage = ({ data }) => new Response(new Decoder(data.stream())).arrayBuffer().then((bytes) => postMessage(bytes, [bytes]), reportError);`;
  try {
    return new Uint8Array(await runInWorker(source, Promise.resolve(compressed)));
  } catch {
    // Some pages forbid workers.
    const { default: Decoder } = await importModule(decoder);
    return new Uint8Array(await new Response(new Decoder(compressed.stream())).arrayBuffer());
  }
}

/**
 * Compiles a starter's functions before the app calls them (scripts/splitter/src/precompile.rs).
 * This only saves time, so a failure is ignored.
 * @param {Promise<WebAssembly.Module>} starter
 */
export function precompile(starter) {
  const source = `onmessage = ({ data }) => {
    const imports = {};
    for (const { module, name } of WebAssembly.Module.imports(data)) (imports[module] ??= {})[name] = () => {};
    postMessage(new WebAssembly.Instance(data, imports).exports.precompile?.());
  };`;
  runInWorker(source, starter).then(
    () => performance.mark("etcdscope-precompiled"),
    () => {},
  );
}
