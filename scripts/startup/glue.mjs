// Exposes the internals of wasm-bindgen's JavaScript to src/web/ui/src/loading/resumable.js, which must
// see every access to the wasm memory.

const HELPERS = [
  "getDataViewMemory0",
  "passStringToWasm0",
  "getStringFromWasm0",
  "getArrayU8FromWasm0",
  "handleError",
  "makeClosure",
  "makeMutClosure",
];

/** Fails if a new import or a new wasm-bindgen accesses the memory in another way. @param {string} glue */
function checkMemoryAccesses(glue) {
  const known = new RegExp(`^function (${HELPERS.join("|")}|getUint8ArrayMemory0)\\([^]*?^}`, "gm");
  const [unknown] =
    /wasm\.memory|\w+ArrayMemory0\(|getDataViewMemory0\(\)\.(?!set(Int32|Uint32|Float64|BigInt64)\()\w+/.exec(
      glue.replace(known, ""),
    ) ?? [];
  const problem = unknown ?? HELPERS.find((name) => !glue.includes(`function ${name}(`));
  if (problem) throw new Error(`resumable.js does not match wasm-bindgen's JavaScript: see ${problem}`);
}

/** @param {string} glue */
export function exposeInternals(glue) {
  checkMemoryAccesses(glue);
  return `${glue}
export const internals = {
  imports: __wbg_get_imports,
  helpers: { ${HELPERS} },
  use(exports, helpers) {
    wasm = exports;
    cachedDataViewMemory0 = cachedUint8ArrayMemory0 = null;
    ({ ${HELPERS} } = helpers);
  },
};
`;
}
