// Corrects the call sites of a stack: maps them to the original source and removes those that exist only because of the tracer.

import { dirname, sep } from 'node:path';
import { packageNameOf } from '../../model/packageName.ts';
import { lineStarts } from '../../model/source/lines.ts';
import { isInPackage } from '../../model/userCode.ts';
import { makeRoom } from '../base/refusals.ts';
import { exceedsProgramLimit } from '../base/stackTraceLimit.ts';
import { define, isBodyName, nameBody } from './heldBodies.ts';
import type { HookFrames } from './hookFrames.ts';
import type { LoadedFile, LoadedSources, Position } from './loadedSources.ts';

type Native = (...args: never[]) => unknown;
const methodNames = [
  'getFileName',
  'getScriptNameOrSourceURL',
  'getFunctionName',
  'getMethodName',
  'getTypeName',
  'getLineNumber',
  'getColumnNumber',
  'getEnclosingLineNumber',
  'getEnclosingColumnNumber',
  'getPosition',
  'getEvalOrigin',
  'isAsync',
  'isPromiseAll',
  'toString',
] as const;
type CallSiteMethods = Readonly<Record<(typeof methodNames)[number], Native | undefined>>;

const maxCachedScripts = 2000;
/** The classes of receivers that say nothing about a function. */
const plainTypes: ReadonlySet<string> = new Set(['', 'Object', 'Function', 'Proxy', 'Module']);

export interface Frame extends Position {
  /** Path or URL, as V8 names the script. */
  readonly script: string;
  /** As V8 or the text of a stack names the function, for example `Pool.load`; empty if unknown. */
  readonly name: string;
  /** Of a frame of the user: the script of the function that it has called, unless that is the tracer. */
  readonly callee?: string | undefined;
}

export class StackCorrector {
  readonly #files: LoadedSources;
  readonly #hookFrames: HookFrames;
  /** The prototype's own methods. They return the real values, even for a call site that has been corrected. */
  readonly #native: CallSiteMethods;
  /** The file name in the tracer's own frames. */
  readonly tracerFile: unknown;
  readonly #ownFolder: string;
  readonly #isOfProgram = new Map<string, boolean>();

  /** @param sample - a call site in the tracer */
  constructor(sample: object, files: LoadedSources, hookFrames: HookFrames) {
    this.#files = files;
    this.#hookFrames = hookFrames;
    const prototype = Object.getPrototypeOf(sample) as object;
    this.#native = Object.fromEntries(methodNames.map((name) => [name, Reflect.get(prototype, name)])) as CallSiteMethods;
    this.tracerFile = this.#call('getFileName', sample);
    this.#ownFolder = dirname(String(this.tracerFile)) + sep;
  }

  /** Whether it is the tracer or a bundle beside it, such as the scheduler, which calls all callbacks in a replay. */
  isOwnScript(script: unknown): boolean {
    return script === this.tracerFile || (typeof script === 'string' && script.startsWith(this.#ownFolder));
  }

  /**
   * Corrects the call sites of the program and removes all others.
   * @param frames - as captured by V8, at most `limit`
   * @param captureStack - returns the complete current stack. It is called if removed frames leave room for frames beyond the limit.
   */
  correct(frames: readonly object[], limit: number, captureStack: () => readonly object[]): readonly object[] {
    const isHidden = this.#findHidden(frames);
    const firstHidden = isHidden.indexOf(true);
    const kept = this.#keep(frames, isHidden);
    if (exceedsProgramLimit(frames.length, limit)) return kept.slice(0, limit);
    if (firstHidden < 0) return frames;
    return frames.length < limit
      ? kept
      : kept.concat(this.#findTruncated(frames, firstHidden, captureStack()).slice(0, Math.max(0, limit - kept.length)));
  }

  /** Returns the original position of a call site; undefined if it has none, or is in the tracer. */
  locate(site: object): Frame | undefined {
    const script = this.#scriptOf(site);
    return typeof script === 'string' && !this.isOwnScript(script) ? this.#frameOf(site, script, undefined) : undefined;
  }

  #frameOf(site: object, script: string, callee: string | undefined): Frame | undefined {
    const line = this.#call('getLineNumber', site);
    const column = this.#call('getColumnNumber', site);
    if (typeof line !== 'number' || typeof column !== 'number') return undefined;
    const original = this.#files.get(script)?.originalPosition({ line, column }) ?? { line, column };
    return { script, name: this.functionNameOf(site), line: original.line, column: original.column, callee };
  }

  /** Returns the position in the running script, which is empty for a built-in function; undefined in the tracer. */
  locateRunning(site: object): Frame | undefined {
    const script = this.#scriptOf(site) ?? '';
    if (this.isOwnScript(script)) return undefined;
    const [line, column] = [this.#call('getLineNumber', site), this.#call('getColumnNumber', site)];
    return { script: `${script}`, name: this.functionNameOf(site), line: Number(line), column: Number(column) };
  }

  directCallerIn(sites: readonly object[]): Frame | undefined {
    for (let at = 0; at < sites.length; at++) {
      const script = this.#scriptOf(sites[at]!);
      if (script !== this.tracerFile && script !== 'node:internal/promise_hooks') return this.locateInUserCode(sites[at]!);
    }
    return undefined;
  }

  /** The frames below it only await the result of `Promise.all`. They have not called those above. */
  isPromiseAll(site: object): boolean {
    return this.#call('isPromiseAll', site) === true;
  }

  /** Whether it runs now, in a loaded file of the user. The other frames of such files only await the running code. */
  runsUserFile(site: object): boolean {
    const script = this.#scriptOf(site);
    return typeof script === 'string' && this.#files.has(script) && this.#call('isAsync', site) !== true;
  }

  /** V8 runs a module as a function without a name that starts where its file does. */
  isTopLevelCode(site: object): boolean {
    const startsFile = this.#call('getEnclosingLineNumber', site) === 1 && this.#call('getEnclosingColumnNumber', site) === 1;
    return startsFile && this.functionNameOf(site) === '';
  }

  /** Empty if it is anonymous. */
  functionNameOf(site: object): string {
    const name = this.#call('getFunctionName', site);
    return typeof name === 'string' && !isBodyName(name) ? name : '';
  }

  /** The script of the topmost call site in the program's code, if that is in a package; otherwise empty. */
  topmostPackageScript(sites: readonly object[]): string {
    for (let at = 0; at < sites.length; at++) {
      const script = this.#scriptOf(sites[at]!);
      if (typeof script === 'string' && this.#isProgramScript(script)) return isInPackage(script) ? script : '';
    }
    return '';
  }

  /**
   * The innermost call site of each package, up to the first one in user code. A named function is preferred to the callbacks above it.
   * The names have their classes.
   */
  packageCallersIn(sites: readonly object[], count: number): { readonly frames: readonly Frame[]; readonly hasUserCode: boolean } {
    const byPackage = new Map<string, object>();
    let at = 0;
    for (; at < sites.length && byPackage.size <= count; at++) {
      const script = this.#scriptOf(sites[at]!);
      if (typeof script !== 'string' || !this.#isProgramScript(script)) continue;
      const name = packageNameOf(script);
      if (name === undefined) break;
      const known = byPackage.get(name);
      const isBetter = known === undefined || (this.functionNameOf(known) === '' && this.functionNameOf(sites[at]!) !== '');
      if (isBetter) byPackage.set(name, sites[at]!);
    }
    const frames = [...byPackage.values()].slice(0, count).flatMap((site) => this.#withClass(site) ?? []);
    return { frames, hasUserCode: at < sites.length && byPackage.size <= count };
  }

  #withClass(site: object): Frame | undefined {
    const frame = this.locate(site);
    if (frame === undefined || frame.name === '' || frame.name.includes('.')) return frame;
    const type = this.#call('getTypeName', site);
    return typeof type === 'string' && !plainTypes.has(type) ? { ...frame, name: `${type}.${frame.name}` } : frame;
  }

  /** Like {@link locate}, but only for user code. Cheap for other call sites, whose positions V8 need not compute. */
  locateInUserCode(site: object, above?: object): Frame | undefined {
    const script = this.#scriptOf(site);
    if (typeof script !== 'string' || !this.#isProgramScript(script) || isInPackage(script)) return undefined;
    const callee = above && this.#scriptOf(above);
    return this.#frameOf(site, script, typeof callee === 'string' && !this.isOwnScript(callee) ? callee : undefined);
  }

  /** Whether it belongs neither to Node.js nor to the tracer. */
  #isProgramScript(script: string): boolean {
    const known = this.#isOfProgram.get(script);
    if (known !== undefined) return known;
    const isOfProgram = !script.startsWith('node:') && !this.isOwnScript(script);
    makeRoom(this.#isOfProgram, maxCachedScripts, null);
    this.#isOfProgram.set(script, isOfProgram);
    return isOfProgram;
  }

  /** Returns the frames that are not hidden, corrected. */
  #keep(frames: readonly object[], isHidden: readonly boolean[]): readonly object[] {
    return frames.filter((site, index) => {
      if (isHidden[index]) return false;
      const outer = frames[index + 1] as NodeJS.CallSite | undefined;
      this.#correctCallSite(site, isHidden[index + 1] ? outer : undefined);
      if (isBodyName(this.#call('getFunctionName', site)))
        nameBody(site as NodeJS.CallSite, outer && this.#scriptOf(outer) === this.#scriptOf(site) ? outer : undefined);
      return true;
    });
  }

  #findHidden(frames: readonly object[]): readonly boolean[] {
    const named = frames.map((site) => ({ file: this.#call('getFileName', site), name: this.#call('getFunctionName', site) }));
    return this.#hookFrames
      .findHidden(named, this.tracerFile)
      .map((isHidden, at) => isHidden || this.isOwnScript(named[at]!.file) || isBodyName(named[at - 1]?.name));
  }

  /**
   * Returns the frames that V8 cut off after `frames`. They are known only if `currentStack` is the same stack, that is,
   * contains the same frames from the first hidden one on.
   */
  #findTruncated(frames: readonly object[], firstHidden: number, currentStack: readonly object[]): readonly object[] {
    const positions = frames.slice(firstHidden).map((site) => this.#describePosition(site));
    const currentPositions = currentStack.map((site) => this.#describePosition(site));
    for (let start = currentPositions.length - positions.length; start >= 0; start--) {
      if (!positions.every((position, index) => currentPositions[start + index] === position)) continue;
      const rest = currentStack.slice(start + positions.length);
      return this.#keep(rest, this.#findHidden(currentStack).slice(start + positions.length));
    }
    return [];
  }

  /** Code from `eval` or a function constructor has no file name, but may have a `sourceURL` comment. */
  #scriptOf(site: object): unknown {
    return this.#call('getFileName', site) ?? this.#call('getScriptNameOrSourceURL', site);
  }

  #describePosition(site: object): string {
    return `${this.#call('getFileName', site)}:${this.#call('getLineNumber', site)}:${this.#call('getColumnNumber', site)}`;
  }

  /** `wrapper`: the hidden frame that called it, if there is one. */
  #correctCallSite(site: object, wrapper: object | undefined): void {
    const file = this.#scriptOf(site);
    const name = typeof file === 'string' ? file : '';
    const loaded = this.#files.get(name);
    if (loaded !== undefined) this.#correctPosition(site, loaded);
    else if (wrapper !== undefined && name.startsWith('node:')) this.#correctMethod(site, wrapper);
    const origin = this.#call('getEvalOrigin', site);
    if (typeof origin === 'string') this.#correctOrigin(site, origin);
  }

  #correctPosition(site: object, loaded: LoadedFile): void {
    const line = this.#call('getLineNumber', site);
    const column = this.#call('getColumnNumber', site);
    if (typeof line !== 'number' || typeof column !== 'number' || loaded.isMappedByNode) return;
    const original = loaded.originalPosition({ line, column });
    const enclosingLine = this.#call('getEnclosingLineNumber', site);
    const enclosingColumn = this.#call('getEnclosingColumnNumber', site);
    if (typeof enclosingLine === 'number' && typeof enclosingColumn === 'number') {
      const enclosing = loaded.originalPosition({ line: enclosingLine, column: enclosingColumn });
      define(site, 'getEnclosingLineNumber', () => enclosing.line);
      define(site, 'getEnclosingColumnNumber', () => enclosing.column);
    }
    define(site, 'getPosition', () => (lineStarts(loaded.loaded.source)[original.line - 1] ?? 0) + original.column - 1);
    if (original.line === line && original.column === column) return;
    define(site, 'getLineNumber', () => original.line);
    define(site, 'getColumnNumber', () => original.column);
    this.#correctText(site, `:${line}:${column}`, `:${original.line}:${original.column}`);
  }

  /** V8 gets a method's name from the receiver's properties. It finds the wrapper there, and not the function that the tracer has replaced. */
  #correctMethod(site: object, wrapper: object): void {
    const type = this.#call('getTypeName', site);
    if (type === 'process') return this.#correctProcessMethod(site);
    if (this.#call('getFunctionName', site) !== null || this.#call('getMethodName', site) !== null) return;
    const method = this.#call('getMethodName', wrapper);
    if (method === null || this.#scriptOf(wrapper) !== this.tracerFile) return;
    define(site, 'getMethodName', () => method);
    this.#correctText(site, `${type}.<anonymous>`, `${type}.${method}`);
  }

  #correctProcessMethod(site: object): void {
    const name = this.#call('getFunctionName', site);
    if (name !== null && name !== 'workerOnGlobalUncaughtException') return;
    const method = String(this.#call('getFileName', site)).endsWith('/does_own_process_state') ? 'setuid' : '_fatalException';
    define(site, 'getMethodName', () => method);
    if (name === null) this.#correctText(site, 'process.<anonymous>', `process.${method}`);
    else this.#correctText(site, `process.${name}`, `process.${name} [as _fatalException]`);
  }

  /** Corrects positions such as `eval at f (file:///app/main.mjs:9:64)`; nested calls of `eval` have several. */
  #correctOrigin(site: object, origin: string): void {
    const corrected = origin.replace(/([^\s(]+):(\d+):(\d+)\)/g, (position, name: string, line: string, column: string) => {
      const original = this.#files.get(name)?.originalPosition({ line: Number(line), column: Number(column) });
      return original === undefined ? position : `${name}:${original.line}:${original.column})`;
    });
    if (corrected === origin) return;
    define(site, 'getEvalOrigin', () => corrected);
    this.#correctText(site, origin, corrected);
  }

  #correctText(site: object, from: string, to: string): void {
    const text = String(this.#call('toString', site));
    const at = text.lastIndexOf(from);
    if (at >= 0) define(site, 'toString', () => text.slice(0, at) + to + text.slice(at + from.length));
  }

  #call(method: (typeof methodNames)[number], site: object): unknown {
    const native = this.#native[method];
    return native === undefined ? undefined : Reflect.apply(native, site, []);
  }
}
