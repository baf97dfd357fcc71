// Runs the app on a partial wasm module, and moves it to a larger one without the app noticing.
//
// A partial module traps when it needs code or data that it lacks (scripts/splitter). The trap
// destroys the wasm stack, so this file rebuilds it. It keeps a checkpoint of the memory, and a log of
// the calls since then with the results of their imports. To resume, it restores the checkpoint in the
// larger module and repeats the calls. Logged imports are not executed again, so nothing happens twice.
// A repeated call must make the same import calls, with the same arguments. Otherwise the app stops.

/**
 * @typedef {(...args: any[]) => any} AnyFunction
 * @typedef {Record<string, any>} Members
 *
 * @typedef {object} Glue The internals of wasm-bindgen's JavaScript (scripts/startup/glue.mjs).
 * @property {() => Record<string, Record<string, AnyFunction>>} imports
 * @property {Record<string, AnyFunction>} helpers The functions that access the memory or wrap closures.
 * @property {(exports: Members, helpers: Members) => void} use
 *
 * @typedef {object} ImportRecord
 * @property {string} name
 * @property {unknown[]} args
 * @property {(() => unknown)[]} effects What the import did to the instance, including nested calls.
 * @property {unknown} [value]
 * @property {boolean} [threw]
 *
 * @typedef {{name: string, args: unknown[], imports: ImportRecord[], next: number, value?: unknown, hasEnded?: boolean, hasFailed?: boolean}} Call
 */

/** A shorter interval copies the memory more often. A longer one has more to repeat. */
const CHECKPOINT_INTERVAL_MS = 500;

export class ResumableApp {
  isPaused = false;
  #glue;
  #hooks;
  #mutableStart;
  #isComplete = false;
  /** @type {Members} */
  #exports = {};
  #checkpoint = {
    time: -Infinity,
    memory: new Uint8Array(),
    references: /** @type {unknown[]} */ ([]),
    globals: new Map(),
  };
  /** What JavaScript has done to the instance since the checkpoint. @type {(() => unknown)[]} */
  #log = [];
  /** The list that receives effects, or none while an effect runs. @type {(() => unknown)[] | undefined} */
  #effects = this.#log;
  /** @type {Call | undefined} */
  #call;
  /** The slices of memory that the running import may write to. @type {Uint8Array[]} */
  #slices = [];
  /** The callbacks that wait for the app to resume. @type {(() => void)[]} */
  #waiting = [];

  /**
   * @param {Glue} glue
   * @param {number} mutableStart Between calls, the memory below this address holds no state.
   * @param {{onPause: (trap: Error) => void, onLateEvent: (event: Event) => void}} hooks
   */
  constructor(glue, mutableStart, hooks) {
    this.#glue = glue;
    this.#mutableStart = mutableStart;
    this.#hooks = hooks;
    /** The imports to instantiate each module with. */
    this.imports = glue.imports();
    for (const functions of Object.values(this.imports)) {
      for (const [name, run] of Object.entries(functions)) {
        functions[name] = (...args) => (this.#call ? this.#import(this.#call, name, run, args) : run(...args));
      }
    }
  }

  /** Resolves when the app's start function has returned. @param {WebAssembly.Instance} instance */
  start(instance) {
    this.#attach(instance).__wbindgen_start();
    return this.whenRunning();
  }

  async whenRunning() {
    while (this.isPaused) await this.#defer(() => {});
  }

  /** Continues in a larger module, where the app may pause again. @param {WebAssembly.Instance} instance @param {boolean} isComplete */
  moveTo(instance, isComplete) {
    if (!this.isPaused) this.#saveCheckpoint();
    [this.isPaused, this.#isComplete] = [false, isComplete];
    this.#attach(instance);
    this.#restoreCheckpoint();
    for (const effect of this.#log) {
      try {
        this.#perform(effect);
      } catch (error) {
        reportError(error); // The original caller has already returned.
      }
    }
    if (isComplete) {
      this.#glue.use(instance.exports, this.#glue.helpers);
      this.#log.length = this.#checkpoint.references.length = 0;
      this.#checkpoint.memory = new Uint8Array();
    }
    while (!this.isPaused && this.#waiting.length) this.#waiting.shift()?.();
  }

  #saveCheckpoint() {
    const { memory, __wbindgen_externrefs: table } = this.#exports;
    const [checkpoint, bytes] = [this.#checkpoint, new Uint8Array(memory.buffer, this.#mutableStart)];
    if (checkpoint.memory.length === bytes.length) checkpoint.memory.set(bytes);
    else checkpoint.memory = bytes.slice();
    checkpoint.references = Array.from({ length: table.length }, (_, index) => table.get(index));
    for (const name in this.#exports)
      if (name.startsWith("mutable_global_")) checkpoint.globals.set(name, this.#exports[name].value);
    checkpoint.time = Date.now();
    this.#log.length = 0;
  }

  #restoreCheckpoint() {
    const { memory, __wbindgen_externrefs: table } = this.#exports;
    const { memory: bytes, references, globals } = this.#checkpoint;
    memory.grow((this.#mutableStart + bytes.length - memory.buffer.byteLength) / 65_536);
    new Uint8Array(memory.buffer).set(bytes, this.#mutableStart);
    table.grow(references.length - table.length);
    references.forEach((reference, index) => table.set(index, reference));
    for (const [name, value] of globals) this.#exports[name].value = value;
  }

  /** Logs a change to the instance, and makes it unless the app is paused. @param {() => unknown} effect */
  #apply(effect) {
    const isDue = this.#effects === this.#log && Date.now() - this.#checkpoint.time > CHECKPOINT_INTERVAL_MS;
    if (isDue && !this.isPaused) this.#saveCheckpoint();
    this.#effects?.push(effect);
    return this.#perform(effect);
  }

  /** @param {() => unknown} effect */
  #perform(effect) {
    const effects = this.#effects;
    this.#effects = undefined;
    try {
      return this.isPaused ? undefined : effect();
    } finally {
      this.#effects = effects;
    }
  }

  /** @param {Call} call */
  #run(call) {
    const outer = this.#call;
    this.#call = call;
    call.next = 0;
    try {
      call.value = this.#exports[call.name](...call.args);
      assertAllImportsRepeated(call);
      call.hasEnded = true;
    } catch (error) {
      // A real panic traps too. It happens again in the complete module, and is reported then.
      if (error instanceof WebAssembly.RuntimeError && !this.#isComplete) return this.#pause(error);
      if (error instanceof DivergenceError) throw error;
      if (call.hasFailed) return assertAllImportsRepeated(call);
      call.hasFailed = call.hasEnded = true;
      throw error;
    } finally {
      this.#call = outer;
    }
  }

  /** @param {Error} trap */
  #pause(trap) {
    if (this.isPaused) return;
    this.isPaused = true;
    this.#hooks.onPause(trap);
  }

  /** @param {Call} call @param {string} name @param {AnyFunction} run @param {unknown[]} args */
  #import(call, name, run, args) {
    const logged = call.imports[call.next];
    if (logged) assertSameImport(logged, name, args);
    else if (call.hasEnded) throw new DivergenceError(`the resumed ${call.name} made an extra call of ${name}`);
    logged?.effects.forEach((effect) => this.#perform(effect));
    const record = (call.imports[call.next++] = logged ?? this.#record(name, run, args));
    // If a nested call has paused, its callers must unwind too.
    if (this.isPaused) throw new WebAssembly.RuntimeError("paused");
    if (record.threw) throw record.value;
    return record.value;
  }

  /** @param {string} name @param {AnyFunction} run @param {unknown[]} args */
  #record(name, run, args) {
    /** @type {ImportRecord} */
    const record = { name, args, effects: [] };
    const outerSlices = this.#slices.length;
    this.#effects = record.effects;
    try {
      record.value = run(...args);
    } catch (error) {
      // An import reads its arguments first, so it has done nothing yet, and can run again.
      if (error instanceof OmittedDataError) throw error;
      Object.assign(record, { value: error, threw: true });
    } finally {
      this.#effects = undefined;
    }
    while (this.#slices.length > outerSlices) {
      const slice = this.#slices.pop();
      if (!slice?.length) continue;
      const [address, bytes] = [slice.byteOffset, slice.slice()];
      record.effects.push(() => new Uint8Array(this.#exports.memory.buffer).set(bytes, address));
    }
    return record;
  }

  /** Routes everything that the glue does to an instance through the log. @param {WebAssembly.Instance} instance */
  #attach({ exports }) {
    this.#exports = exports;
    const { helpers } = this.#glue;
    /** @param {AnyFunction} run @returns {AnyFunction} */
    const logged =
      (run) =>
      (...args) =>
        this.#apply(() => run(...args));
    /** @param {() => Members} target @param {string[]} methods */
    const loggedMethods = (target, methods) =>
      Object.fromEntries(methods.map((name) => [name, logged((...args) => target()[name](...args))]));
    /** @param {AnyFunction} read @returns {AnyFunction} */
    const checked = (read) => (address, length) => {
      try {
        if (address < this.#mutableStart) this.#exports.check_data?.(address, length);
      } catch {
        throw new OmittedDataError(`omitted data at ${address}`);
      }
      return read(address, length);
    };

    /** @type {Members} */
    const facade = {
      ...exports,
      __wbindgen_externrefs: loggedMethods(() => this.#exports.__wbindgen_externrefs, ["get", "set", "grow"]),
    };
    for (const name of Object.keys(exports).filter((name) => typeof exports[name] === "function")) {
      facade[name] = (/** @type {unknown[]} */ ...args) => {
        /** @type {Call} */
        const call = { name, args, imports: [], next: 0 };
        this.#apply(() => this.#run(call));
        return this.isPaused ? call : call.value;
      };
    }
    const view = loggedMethods(helpers.getDataViewMemory0, [
      "getUint32",
      "setUint32",
      "setInt32",
      "setFloat64",
      "setBigInt64",
    ]);
    this.#glue.use(facade, {
      getDataViewMemory0: () => view,
      passStringToWasm0: logged(helpers.passStringToWasm0),
      getStringFromWasm0: checked(helpers.getStringFromWasm0),
      getArrayU8FromWasm0: checked((address, length) => {
        const slice = helpers.getArrayU8FromWasm0(address, length);
        this.#slices.push(slice);
        return slice;
      }),
      handleError: (/** @type {AnyFunction} */ run, /** @type {unknown[]} */ args) => {
        try {
          return run(...args);
        } catch (error) {
          if (error instanceof OmittedDataError) throw error;
          this.#apply(() =>
            helpers.handleError(() => {
              throw error;
            }),
          );
        }
      },
      makeClosure: (/** @type {unknown[]} */ ...args) => this.#wrapClosure(helpers.makeClosure(...args)),
      makeMutClosure: (/** @type {unknown[]} */ ...args) => this.#wrapClosure(helpers.makeMutClosure(...args)),
    });
    return facade;
  }

  /** Makes a Rust closure wait while the app is paused. It then returns a promise. @param {AnyFunction & Members} closure */
  #wrapClosure(closure) {
    let [references, isDropped] = [1, false];
    // An interrupted call still needs the closure when it resumes.
    const release = () => --references === 0 && closure._wbg_cb_unref();
    /** @type {AnyFunction} */
    const wrapper = (...args) => {
      const event = args[0] instanceof Event ? args[0] : undefined;
      if (this.isPaused) {
        if (event) this.#hooks.onLateEvent(event);
        return this.#defer(() => (isDropped || event?.cancelBubble ? undefined : wrapper(...args)));
      }
      references += 1;
      try {
        const result = closure(...args);
        if (this.isPaused && event) this.#hooks.onLateEvent(event);
        return this.isPaused ? this.#defer(() => result?.value) : result;
      } finally {
        if (this.isPaused) this.#defer(release);
        else release();
      }
    };
    return Object.assign(wrapper, {
      _wbg_cb_unref() {
        isDropped = true;
        release();
      },
    });
  }

  /** @param {() => unknown} run */
  #defer(run) {
    return new Promise((resolve, reject) =>
      this.#waiting.push(() => {
        try {
          resolve(run());
        } catch (error) {
          reject(error);
        }
      }),
    );
  }
}

/** @param {ImportRecord} logged @param {string} name @param {unknown[]} args */
function assertSameImport(logged, name, args) {
  if (logged.name !== name) throw new DivergenceError(`the resumed app called ${name} instead of ${logged.name}`);
  if (args.length !== logged.args.length || args.some((arg, index) => !Object.is(arg, logged.args[index]))) {
    throw new DivergenceError(`the resumed app called ${name} with other arguments`);
  }
}

/** @param {Call} call A call that has ended. */
function assertAllImportsRepeated({ name, imports, next }) {
  if (next < imports.length)
    throw new DivergenceError(`the resumed ${name} made ${next} of ${imports.length} import calls`);
}

/** Thrown when a repeated call does not match its log. Like a trap, it stops the complete module. */
class DivergenceError extends (globalThis.WebAssembly?.RuntimeError ?? Error) {}

/** Thrown when JavaScript is about to read omitted data. */
class OmittedDataError extends (globalThis.WebAssembly?.RuntimeError ?? Error) {}
