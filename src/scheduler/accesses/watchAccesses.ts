// Computes the footprint of each step for `explore --all`, from the tracer's values, the hooks of promises and callbacks, and file calls.
//
// The files of this folder share these terms:
//
// - A *step* is one callback of the event loop with the microtasks after it. The search chooses the order of steps.
// - An *owner* is an object or a scope of variables. A *location* is one key of an owner, or the whole owner.
// - The *footprint* of a step is the locations that it reads and writes. Two steps *conflict* if one writes a location that the other uses.
//   The search tries both orders only for steps that conflict.
// - A *spot* is an expression with a probe. Code without probes, such as a built-in, is opaque, and the values that it gets are *handed over*.
// - A step is *not understood* if it ran code whose effects are unknown. It then conflicts with every step, and so do all later steps.
//
//     setTimeout(() => { cart.total += 5; });          reads `cart`, and writes the field `total`
//     setTimeout(() => { log.push('paid'); });         reads `log`, and hands the array over, which turns out to be a write
//     setTimeout(() => { console.log(cart); });        hands `cart` over, which reads all of its fields, and writes the output
//
// The first and the third step conflict, and the second is independent. So the search needs two runs instead of six.

import { tmpdir } from 'node:os';
import { basename } from 'node:path';
import { type ValueListener, valueListenerGlobal } from '../../model/facts/consumers.ts';
import { innermostPackageOf } from '../../model/packageName.ts';
import type { FileChange } from '../../model/schedule/lockstep.ts';
import { isFileEffect, type StepKind } from '../../model/schedule/stepKinds.ts';
import { isInPackage } from '../../model/userCode.ts';
import { intercept } from '../../tracer/base/patch.ts';
import { whenDone, whenOpened } from '../../tracer/base/whenOpened.ts';
import { type FileLookup, isInside } from '../files/fileLookup.ts';
import type { Internals, Methods } from '../internals.ts';
import type { LogLimit } from '../limitLog.ts';
import type { Operation, Operations } from '../operations.ts';
import type { Sites } from '../sites.ts';
import type { ThreadLog } from '../threadLog.ts';
import { Chance } from './chance.ts';
import { FileAccesses } from './fileAccesses.ts';
import { FileOverlaps } from './fileOverlaps.ts';
import { takesEffectAtOnce } from './fileSteps.ts';
import { followCallbacks, type RunParts } from './followCallbacks.ts';
import { Footprints } from './footprints.ts';
import { Heap } from './heap.ts';
import { Joins } from './joins.ts';
import { describePlatform, type Effect } from './platform.ts';
import { hidePrintedTimes } from './printedTimes.ts';
import { RandomNames } from './randomNames.ts';
import { StepTrace } from './stepTrace.ts';
import { describeTimeBuiltIns } from './timeBuiltIns.ts';
import { Times } from './times.ts';
import { ValueAccesses } from './valueAccesses.ts';

interface AccessParts {
  readonly operations: Operations;
  readonly sites: Sites;
  readonly lookup: FileLookup;
  /** The folder of the project. */
  readonly root: string;
  /** The folders of the scheduler and the tracer. */
  readonly ownFolders: readonly string[];
  readonly log: ThreadLog;
  readonly logLimit: LogLimit;
}

interface Run extends RunParts {
  readonly chance: Chance;
  readonly times: Times;
  readonly names: RandomNames;
  readonly fileOverlaps: FileOverlaps;
}

export class Accesses {
  /** Listeners that are called before the first code of each run. */
  readonly onFirstCode: (() => void)[] = [];
  readonly #internals: Internals;
  readonly #parts: AccessParts;
  readonly #files: FileAccesses;
  #platform = new Map<unknown, Effect>();
  #timeBuiltIns = describeTimeBuiltIns();
  #run: Run;
  #runCount = 1;
  #statementsAtExit: number | undefined;
  #varyingSleep: string | undefined;

  /** Create it before file operations are held, so that it sees them when they take place, but after the other observers of files. */
  constructor(internals: Internals, parts: AccessParts) {
    this.#internals = internals;
    this.#parts = parts;
    this.#files = new FileAccesses(parts.lookup, [parts.root, tmpdir()], () => this.#run.footprints);
    this.#run = this.#createRun();
    this.#watchFiles();
  }

  get run(): RunParts {
    return this.#run;
  }

  get hasCodeRun(): boolean {
    return this.#run.values.line !== undefined;
  }

  /** Whether the program has called `process.exit`, and has started no statement since. */
  get hasStoppedAtExit(): boolean {
    return this.#statementsAtExit === this.#run.values.statements;
  }

  /** The last line of the program that ran, such as `bank.js:12`. */
  get line(): string {
    const last = this.#run.values.line;
    return last === undefined ? 'an unknown line' : `${basename(last.file)}:${last.line}`;
  }

  /** Call this when all built-ins are patched. */
  start(): void {
    hidePrintedTimes(() => this.#run.times.printed.textsOf(this.#run.values.runningCall));
    this.#platform = describePlatform();
    this.#timeBuiltIns = describeTimeBuiltIns();
    this.#run = this.#createRun();
    const runCount = (): number => this.#runCount;
    const listener: ValueListener = {
      get run() {
        return runCount();
      },
      step: (within, spot, id, scope) => {
        if (!this.hasCodeRun) for (const notify of this.onFirstCode) notify();
        this.#run.values.step(within, spot, id, scope);
      },
      value: (within, spot, id, value, scope) => this.#run.values.value(within, spot, id, value, scope),
      missed: (within, spot) => this.#run.values.missed(within, spot),
    };
    Object.defineProperty(globalThis, valueListenerGlobal, { configurable: true, value: listener });
    followCallbacks(
      () => this.#run,
      () => this.#noteSharedBuffer(),
    );
  }

  /** Resets the state for the next run in a warm process. */
  restart(): void {
    this.#runCount++;
    this.#statementsAtExit = undefined;
    this.#varyingSleep = undefined;
    this.#run = this.#createRun();
  }

  /** Call this after {@link start}, with the functions and prototypes of `node:sqlite`. */
  addDatabaseParts(parts: readonly unknown[]): void {
    for (const part of parts) this.#platform.set(part, 'usesDatabase');
  }

  /** Call this with the times in each result of `stat`. */
  noteFileTimes(timesMs: readonly number[]): void {
    if (this.hasCodeRun) this.#run.times.ofFiles.noteTimes(timesMs);
  }

  /** Returns the line of a sleep since the last call whose duration has come from a random number or a clock. */
  takeVaryingSleep(): string | undefined {
    const line = this.#varyingSleep;
    this.#varyingSleep = undefined;
    return line;
  }

  /** Whether the next step of this file operation takes effect at one moment. */
  isAtomic({ fileCall }: Operation): boolean {
    return fileCall !== undefined && takesEffectAtOnce(fileCall, this.#parts.lookup);
  }

  noteDraw(): void {
    this.#run.chance.noteDraw();
  }

  /** Call this for each reading of a clock. */
  noteReading(): void {
    const { times, values } = this.#run;
    // As in `promise.then(Date.now)`, which has no caller on the stack.
    const isCallback = values.handed.some((each) => times.isClock(each));
    const reader = this.#parts.sites.findReader();
    if (reader === 'tool') return;
    const isOfProgram = reader === 'user' || isCallback || (reader === 'package' && this.hasCodeRun);
    if (isOfProgram) times.noteReading(values.runningCall, this.#describeReader());
  }

  /** Such as `bank.js:12`, or `p-queue (index.js:373)`. */
  #describeReader(): string {
    const file = this.#run.values.line?.file ?? '';
    const name = isInPackage(file) ? innermostPackageOf(file) : undefined;
    return name === undefined ? this.line : `${name} (${this.line})`;
  }

  noteExit(): void {
    this.#statementsAtExit = this.#run.values.statements;
    this.#run.fileOverlaps.noteExit();
  }

  noteFileChange(change: FileChange): void {
    this.#run.fileOverlaps.noteChange(this.line, this.#files.noteChange(change));
  }

  startStep(operation: Operation, kind: StepKind): void {
    const { footprints, fileOverlaps, values } = this.#run;
    footprints.startStep();
    fileOverlaps.startStep(operation, kind);
    values.trace = new StepTrace();
    // A job, such as the copy of a folder, calls no native function that is watched.
    const { name = '', file } = operation.fileCall ?? {};
    if (isFileEffect(kind) && name.endsWith('Job')) this.#files.noteCall(name, file);
  }

  /** Completes the footprint of the step. Without the tracer, or in a file without probes, nothing is known. */
  endStep(): void {
    const { footprints, heap, values } = this.#run;
    if (!this.hasCodeRun && footprints.step > 0) footprints.giveUp();
    heap.flush();
    values.startJob([]);
  }

  #createRun(): Run {
    const { operations, log, logLimit } = this.#parts;
    const footprints = new Footprints(() => {
      log.write(['notUnderstood', this.line]);
      times.noteNotUnderstood();
    });
    const heap = new Heap(footprints, this.#platform);
    const onSleep = (): void => {
      this.#varyingSleep = this.line;
    };
    const chance = new Chance(() => logLimit('chance', this.line), onSleep);
    const times: Times = new Times(heap, this.#platform, this.#timeBuiltIns, (origin) => logLimit('clock', origin), onSleep);
    const names = new RandomNames(() => logLimit('randomName', this.line));
    return {
      names,
      footprints,
      heap,
      chance,
      times,
      joins: new Joins(footprints, heap, this.#internals.stateOf),
      values: new ValueAccesses(footprints, heap, chance, times, names, this.#platform),
      fileOverlaps: new FileOverlaps(operations, this.#files, (line) => logLimit('overlappingFiles', line)),
    };
  }

  #watchFiles(): void {
    const files = this.#internals.binding('fs');
    const folders = this.#internals.binding('fs_dir');
    for (const owner of [files, folders, (folders.DirHandle as Methods).prototype as Methods])
      for (const name of Object.getOwnPropertyNames(owner).filter((each) => /^[a-z]/.test(each) && each !== 'constructor'))
        intercept(owner, name, (call, self, args) => {
          // An open folder has a position.
          if (owner !== files) this.#run.footprints.accessWorld('folders', true);
          this.#noteFileCall(owner === files ? name : 'folder', args);
          const result = Reflect.apply(call, self, args);
          if (owner === files && /^open(?:FileHandle)?$/.test(name))
            whenOpened(args[3], result, (descriptor) => this.#files.noteOpened(descriptor, args[0]));
          if (this.hasCodeRun) this.#noteNames(name, args, result);
          return result;
        });
  }

  #noteNames(call: string, args: readonly unknown[], result: unknown): void {
    const { names } = this.#run;
    if (/^(?:readdir|opendir)/.test(call)) names.noteListing(args[0]);
    if (/^mk[ds]temp$/.test(call)) whenDone(args[2], result, (created) => names.noteCreated(created));
  }

  #noteSharedBuffer(): void {
    this.#parts.logLimit('sharedBuffer', this.line);
  }

  #noteFileCall(call: string, args: readonly unknown[]): void {
    const { footprints, fileOverlaps, values } = this.#run;
    const [file] = args;
    if (!this.hasCodeRun || (typeof file === 'string' && isInside(file, this.#parts.ownFolders))) return;
    if (fileOverlaps.isPoolActing && args.flat().some((each) => values.hasSeenBytesOf(each))) this.#noteSharedBuffer();
    if (file === 1 || file === 2) return footprints.accessWorld('output', true);
    const name = this.#files.noteCall(call, file);
    // The tracer uses files too, at any moment. The program does so within a function without probes, or by loading a module.
    if (values.handed.length > 0 || this.#parts.sites.isLoadingModule()) fileOverlaps.noteCall(this.line, name);
  }
}
