// The loader repeats interrupted calls in a larger module. These tests use JavaScript stand-ins for the modules.

import assert from "node:assert/strict";
import { test } from "node:test";

import { ResumableApp } from "../../src/web/ui/src/loading/resumable.js";

const trap = () => {
  throw new WebAssembly.RuntimeError("unreachable");
};

/**
 * Starts an app on a module whose only export is `partial`. Each stand-in gets the imports and its memory.
 * `log` lists the import calls that really ran, and `errors` what the loader reported.
 */
function startApp(context, partial) {
  const [log, errors] = [[], []];
  globalThis.reportError = (error) => errors.push(error.message);
  context.after(() => delete globalThis.reportError);
  let exports;
  const host = {
    print: (value) => log.push(value),
    other: () => log.push("other"),
    callBack: () => exports.run("nested"),
  };
  const glue = { imports: () => ({ host }), helpers: {}, use: (used) => (exports = used) };
  const app = new ResumableApp(glue, 0, { onPause() {}, onLateEvent() {} });
  const instantiate = (run) => {
    const memory = new WebAssembly.Memory({ initial: 1 });
    return {
      exports: {
        memory,
        __wbindgen_externrefs: new WebAssembly.Table({ element: "externref", initial: 1 }),
        __wbindgen_start() {},
        run: (argument) => run(app.imports.host, new Uint8Array(memory.buffer), argument),
      },
    };
  };
  app.start(instantiate(partial));
  const moveTo = (run, isComplete = true) => app.moveTo(instantiate(run), isComplete);
  return { app, log, errors, moveTo, run: () => exports.run() };
}

test("an interrupted call resumes with its memory, and each import runs once", (context) => {
  const program = (rest) => (imports, memory) => {
    const logLength = imports.print((memory[0] += 1));
    rest(imports, logLength);
  };
  const { app, log, errors, moveTo, run } = startApp(context, program(trap));
  run();
  assert.deepEqual([app.isPaused, log], [true, [1]]);
  moveTo(program((imports, logLength) => imports.print(`the first import returned ${logLength}`)));
  run();
  assert.deepEqual(log, [1, "the first import returned 1", 2, "the first import returned 3"]);
  assert.deepEqual([app.isPaused, errors], [false, []]);
});

test("a trap in a nested call unwinds its caller, and both resume", (context) => {
  const program = (rest) => (imports, _memory, argument) => {
    imports.print(argument ?? "outer");
    if (argument) return rest();
    imports.callBack();
    imports.print("after");
  };
  const { log, errors, moveTo, run } = startApp(context, program(trap));
  run();
  assert.deepEqual(log, ["outer", "nested"]);
  moveTo(program(() => {}));
  assert.deepEqual([log, errors], [["outer", "nested", "after"], []]);
});

const printTwice = ({ print }) => [1, 2].forEach((value) => print(value));

for (const [difference, complete, message] of [
  ["another import", ({ other }) => other(), "the resumed app called other instead of print"],
  ["another argument", ({ print }) => print(7), "the resumed app called print with other arguments"],
  ["fewer arguments", ({ print }) => print(), "the resumed app called print with other arguments"],
  ["fewer calls", ({ print }) => print(1), "the resumed run made 1 of 2 import calls"],
]) {
  test(`a resumed call with ${difference} is reported`, (context) => {
    const { log, errors, moveTo, run } = startApp(context, (imports) => trap(printTwice(imports)));
    run();
    moveTo(complete);
    assert.deepEqual([errors, log], [[message], [1, 2]]);
  });
}

test("a call that had already returned may not make more import calls", (context) => {
  let calls = 0;
  const { log, errors, moveTo, run } = startApp(context, ({ print }) => (++calls === 1 ? print(1) : trap()));
  run();
  run();
  moveTo((imports) => ++calls === 3 && printTwice(imports));
  assert.deepEqual([errors, log], [["the resumed run made an extra call of print"], [1]]);
});

test("a difference in a partial module pauses the app until the complete one arrives", (context) => {
  const { app, log, errors, moveTo, run } = startApp(context, (imports) => trap(printTwice(imports)));
  run();
  moveTo(({ print }) => print(7), false);
  assert.equal(app.isPaused, true);
  moveTo(printTwice);
  assert.deepEqual([app.isPaused, errors, log], [false, [], [1, 2]]);
});
