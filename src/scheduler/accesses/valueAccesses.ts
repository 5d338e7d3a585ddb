// Derives the variables and objects that the running step uses from the values of its spots. watchAccesses.ts defines the terms of this folder.
//
// Code reaches an object only through a variable. Each use of a variable has a spot, or else its function has a *gap*, which makes the step
// not understood. So it is enough to follow each value to its *consumer*: the field access, call or loop that uses it.
//
// `forks[i].take(order)` reads `forks`, `i`, that element and its `take`. If `take` has probes, its own values show what it does. Otherwise
// the element and `order` are handed over: see heap.ts.

import { types } from 'node:util';
import type { ConsumedSpot, Consumer, ProbedFunction, ValueListener } from '../../model/facts/consumers.ts';
import { globalScope } from '../../model/facts/spots.ts';
import { topLevelName } from '../../model/userCode.ts';
import type { Chance } from './chance.ts';
import { CodePath } from './codePath.ts';
import type { Footprints } from './footprints.ts';
import { type Call, Frame, type Scope } from './frames.ts';
import type { Heap } from './heap.ts';
import { kindOfFunction, type Platform, takesArgumentsApart } from './platform.ts';
import type { RandomNames } from './randomNames.ts';
import { StepTrace } from './stepTrace.ts';
import type { Times } from './times.ts';

const variableRoles: ReadonlySet<string> = new Set(['variable', 'parameter', 'declaration', 'item', 'caught', 'setVariable']);
const resultRoles: ReadonlySet<string> = new Set(['call', 'await', 'caught', 'parameter', 'computed', 'this']);
/** It can read any variable. */
const globalEval: unknown = Reflect.get(globalThis, 'eval');

export class ValueAccesses implements Omit<ValueListener, 'run'> {
  /** The values that opaque code may be using now. A callback or a promise that such code creates can use them later. */
  handed: readonly unknown[] = [];
  /** The promise that was created last, until the parameters of its executor have been seen. */
  newPromise: object | null = null;
  trace: StepTrace = new StepTrace();
  /** How many statements have started in this run. */
  statements = 0;
  readonly path: CodePath = new CodePath();
  readonly #footprints: Footprints;
  readonly #heap: Heap;
  readonly #chance: Chance;
  readonly #times: Times;
  readonly #names: RandomNames;
  readonly #platform: Platform;
  readonly #scopes = new Map<number, Scope>();
  /** The scopes of the top-level code of all files. */
  readonly #modules = new Map<Scope, string>();
  /** The buffers of all typed arrays that the program has used. */
  readonly #buffers = new WeakSet<object>();
  /** The call whose callee or argument was the last value. */
  #lastCall: Call | undefined;
  /** The last call that got an argument. It is cleared when the next job starts. */
  #runningCall: Call | undefined;
  #last: { readonly file: string; readonly line: number } | undefined;

  constructor(footprints: Footprints, heap: Heap, chance: Chance, times: Times, names: RandomNames, platform: Platform) {
    this.#names = names;
    this.#footprints = footprints;
    this.#heap = heap;
    this.#chance = chance;
    this.#times = times;
    this.#platform = platform;
  }

  /** The line of the last spot that ran. It is undefined before the program starts. */
  get line(): { readonly file: string; readonly line: number } | undefined {
    return this.#last;
  }

  /** The call of a function without probes that may be running. */
  get runningCall(): Call | undefined {
    return this.#runningCall === this.#lastCall ? this.#lastCall : undefined;
  }

  /** Call this when a promise job or a callback starts. Its opaque code can use the `handed` values. */
  startJob(handed: readonly unknown[]): void {
    this.handed = handed;
    this.#runningCall = undefined;
    this.#times.noteJob(handed);
  }

  hasSeenBytesOf(value: unknown): boolean {
    return ArrayBuffer.isView(value) && this.#buffers.has(value.buffer);
  }

  step(within: ProbedFunction, index: number, id: number, scope: number): void {
    const { role } = within.spots[index]!;
    if (role === 'statement') this.statements++;
    if (role === 'enter') this.#enter(within, id);
    else this.newPromise = null;
    const frame = this.#resume(within, index, id);
    if (frame !== undefined && this.#footprints.step > 0) this.trace.add(within, index, frame, undefined);
    if (frame === undefined || role === 'enter') return;

    if (role === 'pass') this.#addScope(scope, { frame, isModule: false, values: new Map() });
    if (role === 'statement') frame.startStatement();
    const returnsToCaller = role === 'exit' && !within.spots[0]!.isAsync;
    if (returnsToCaller) this.handed = [...frame.handedToCaller, ...this.handed];
    else if (role !== 'exit') this.handed = [];
    // The call that has started an initializer still has to enter its body.
    this.#lastCall = returnsToCaller && within.spots[0]!.isInitializer ? frame.startedBy : undefined;
  }

  value(within: ProbedFunction, index: number, id: number, value: unknown, scope: number): void {
    const spot = within.spots[index]!;
    const frame = this.#resume(within, index, id);
    if (frame === undefined) return;
    if (spot.role !== 'parameter') this.newPromise = null;
    if (Object(value) === value) this.#meet(value as object, spot, frame);

    const variable = variableRoles.has(spot.role) ? this.#accessVariable(spot, scope || id, value) : undefined;
    if (spot.role === 'import' && !this.#platform.has(value)) this.#readModules(within.file);
    this.#accessOpenField(frame, index, value);
    this.#lastCall = undefined;
    this.handed = [];
    if (spot.consumer !== undefined) this.#consume(value, spot.consumer, frame, within);
    // An iterator that yields promises gives them to a combinator, whose callbacks count together.
    if (spot.use === 'yielded') this.handed = [value, frame.iterated];
    const row = { file: within.file, spot, start: within.spots[0]!, frame, value, variable };
    const isRandom = this.#chance.noteValue(row);
    this.#times.noteValue(row);
    this.#names.noteValue(row);
    if (this.#footprints.step > 0) this.trace.add(within, index, frame, isRandom ? undefined : value);
    if (spot.role === 'item') this.trace.noteProgress(frame.firstStep);
  }

  missed({ file, spots }: ProbedFunction, index: number): void {
    this.#noteGap(file, spots[index]!.line);
  }

  #enter({ file, spots }: ProbedFunction, id: number): void {
    const startedBy = this.#lastCall?.isProbed ? this.#lastCall : undefined;
    const frame = new Frame(this.#footprints.step, startedBy, this.handed);
    const { name, exportedNames, unseenKeys = [] } = spots[0]!;
    const scope = { frame, isModule: name === topLevelName, exportedNames, values: new Map() };
    this.#addScope(id, scope);
    this.#times.noteUnseenKeys(unseenKeys);
    if (scope.isModule) this.#modules.set(scope, file);
    this.#lastCall = undefined;
    this.handed = [];
  }

  #addScope(id: number, scope: Scope): void {
    this.#scopes.set(id, scope);
    this.#footprints.addOwner(scope);
  }

  /**
   * Returns the frame of a call, and repeats the uses of its statement if that continues in a new step. It is undefined if the call's
   * start was not seen.
   */
  #resume({ file, spots }: ProbedFunction, index: number, id: number): Frame | undefined {
    const { step } = this.#footprints;
    const { gapLine, hasUnseenReads } = spots[0]!;
    const frame = this.#scopes.get(id)?.frame;
    // What runs before the first choice is the same in all orders.
    if (frame === undefined || (gapLine !== undefined && step > 0)) this.#noteGap(file, gapLine ?? spots[index]!.line);
    this.#last = { file, line: spots[index]!.line };
    this.path.add(file, spots[index]!);
    // A random number or a time can differ between runs even before the first choice.
    if (hasUnseenReads) this.#noteUnseenReads();
    if (frame === undefined || frame.step === step) return frame;

    frame.step = step;
    for (const use of frame.uses) use();
    for (const subject of frame.iterated) this.#heap.handOver(subject);
    return frame;
  }

  #noteGap(file: string, line: number): void {
    this.#last = { file, line };
    this.#footprints.giveUp();
    this.#noteUnseenReads();
  }

  #noteUnseenReads(): void {
    this.#chance.noteGap();
    this.#times.noteGap();
    this.#names.noteGap();
  }

  #meet(object: object, { role }: ConsumedSpot, frame: Frame): void {
    if (resultRoles.has(role)) this.#footprints.noteBirth(object);
    if (role === 'literal') this.#footprints.addOwner(object);
    else this.#footprints.numberOf(object);
    if (ArrayBuffer.isView(object)) this.#buffers.add(object.buffer);
    if (typeof object === 'function') this.#heap.noteFunction(object, this.newPromise);
    if (role !== 'call') return;
    this.#heap.noteResult(object, frame.handed);
    // A result of Node.js, such as a stream, can go on working without ever being used.
    this.#heap.handOver(object);
  }

  /** The head of a loop has no scope of its own, and uses the variables of the last pass. */
  #accessVariable(
    { role, key = '', block = 0 }: ConsumedSpot,
    id: number,
    value: unknown,
  ): { readonly scope: Scope; readonly key: string } | undefined {
    const isWrite = role !== 'variable';
    if (id === globalScope) return void this.#footprints.access(globalThis, key, isWrite);
    const scope = this.#scopes.get(id);
    if (scope === undefined) return void this.#footprints.giveUp();
    const name = `${block} ${key}`;
    const isKept = scope.values.has(name) && Object.is(scope.values.get(name), value);
    scope.values.set(name, value);
    this.#footprints.access(scope, name, isWrite, isWrite && !isKept);
    return { scope, key: name };
  }

  /** An import can be any variable of another file. */
  #readModules(importer: string): void {
    for (const [scope, file] of this.#modules) if (file !== importer) this.#footprints.access(scope, undefined, false);
  }

  #consume(value: unknown, consumer: Consumer, frame: Frame, within: ProbedFunction): void {
    switch (consumer.kind) {
      case 'none':
        return;
      case 'field':
        return this.#accessField(value, consumer, frame, within);
      case 'receiver':
        return this.#startMethod(value, consumer.key, frame.startCall(consumer.call), within);
      case 'callee':
        return this.#startCall(value, frame.startCall(consumer.call));
      case 'argument':
        this.#heap.expose(value);
        return this.#passArgument(value, consumer.position, frame.callOf(consumer.call));
      case 'loop':
        frame.iterated.add(value);
        this.#heap.expose(value);
        return this.#handOver(value, frame);
      case 'unknown':
        this.#heap.expose(value);
        return this.#handOver(value, frame);
    }
  }

  #accessField(value: unknown, { key, keySpot, isWrite }: Consumer & { kind: 'field' }, frame: Frame, { file }: ProbedFunction): void {
    if (Object(value) !== value) return;
    const holder = value as object;
    if (types.isModuleNamespaceObject(holder)) this.#readModules(file);
    else if (keySpot !== undefined) frame.openFields.set(keySpot, { holder, isWrite });
    else this.#use(frame, () => (isWrite ? this.#heap.write(holder, key!) : this.#heap.read(holder, key!)));
  }

  #accessOpenField(frame: Frame, spot: number, key: unknown): void {
    const field = frame.openFields.get(spot);
    if (field === undefined) return;
    frame.openFields.delete(spot);
    const { holder, isWrite } = field;
    // An object becomes a key by its own code.
    if (Object(key) === key) return this.#handOver(holder, frame);
    const name = typeof key === 'symbol' ? key : String(key);
    this.#use(frame, () => (isWrite ? this.#heap.write(holder, name) : this.#heap.read(holder, name)));
  }

  #startMethod(receiver: unknown, key: string, call: Call, { file }: ProbedFunction): void {
    if (receiver === null || receiver === undefined) return;
    const isNamespace = types.isModuleNamespaceObject(receiver);
    if (isNamespace) this.#readModules(file);
    this.#startCall(this.#heap.read(Object(receiver), key), call);
    if (!call.isProbed && !isNamespace) this.#passArgument(receiver, 0, call);
  }

  #startCall(callee: unknown, call: Call): void {
    call.callee = callee;
    call.isProbed = typeof callee === 'function' && showsUseOfArguments(callee);
    if (callee === globalEval) this.#noteUnseenReads();
    this.#chance.noteCall(call);
    this.#passArgument(callee, 1, call);
  }

  /** A `position` of 0 stands for a value that opaque code takes apart first, as a spread does. */
  #passArgument(value: unknown, position: number, call: Call): void {
    if (!call.isProbed || position === 0) {
      call.handed.push(value);
      this.#handOver(value, call.caller);
    }
    this.#lastCall = call;
    this.#runningCall = call;
    this.handed = call.handed;
  }

  #handOver(value: unknown, frame: Frame): void {
    this.handed = [value];
    if (Object(value) === value) this.#use(frame, () => this.#heap.handOver(value));
  }

  #use(frame: Frame, use: () => void): void {
    frame.uses.push(use);
    use();
  }
}

function showsUseOfArguments(callee: object): boolean {
  return kindOfFunction(callee) === 'probed' && !isDerivedClass(callee) && !takesArgumentsApart(callee);
}

/** The constructor of a derived class passes its arguments on, perhaps to a constructor without probes. */
function isDerivedClass(callee: object): boolean {
  return typeof Object.getPrototypeOf(callee) === 'function' && Object.getPrototypeOf(callee) !== Function.prototype;
}
