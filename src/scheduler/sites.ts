// Finds the site of an operation in the current stack, and logs each new site.

import { basename, dirname, isAbsolute } from 'node:path';
import { runtimeGlobal } from '../model/contract/launch.ts';
import { hashText } from '../model/schedule/random.ts';
import type { OperationSite } from '../model/schedule/schedule.ts';
import type { FindOriginalColumn } from '../model/source/columnEdits.ts';
import type { SourceLocation } from '../model/trace/sourceLocation.ts';
import { isInPackage } from '../model/userCode.ts';
import { isWrapperName } from '../tracer/base/patch.ts';
import type { Internals } from './internals.ts';
import { isTestRunner, type Project } from './project.ts';
import type { Scripts } from './scripts.ts';
import type { ThreadLog } from './threadLog.ts';

export interface Site extends OperationSite {
  readonly key: string;
  /** The key of the site whose code has called Node.js. It differs from `key` for the operations that Node.js continues with. */
  readonly origin: string;
  /** The line of `userCode` in the running script, which may differ from that in its source. */
  readonly userLine: string | undefined;
  /** Set for the timer of a timeout of `node:test`, if {@link Sites.ordersTestTimers} is. */
  readonly isDeadline?: boolean | undefined;
  /** The number of operations so far. */
  count: number;
}

type ScriptKind = 'ignored' | 'node' | 'moduleLoader' | 'runner' | 'package' | 'user';

interface Caller {
  /** The outermost function of Node.js. */
  api?: NodeJS.CallSite;
  call?: NodeJS.CallSite;
  userCode?: NodeJS.CallSite;
  isBackground: boolean;
}

const maxFrames = 40;
/** Frames that only run callbacks don't count. */
const runsCallbacks = /^node:(internal\/(timers|process\/task_queues|async_hooks)|async_hooks)$/;
/** These modules call only the functions that they were given. */
const passesCallsOn = /^node:(internal\/(timers|process\/task_queues|util)|events|util)$/;
const addsReaction = /^(?:then|catch|finally)$/;
/** The timers of this module are the timeouts of tests, hooks, `t.plan` and `t.waitFor`, and the pause that `poller` makes for the last. */
const testModule = 'node:internal/test_runner/test';
const { captureStackTrace } = Error;
const unknownSite: OperationSite = { api: '', call: null, userCode: null, isIndirect: false, isBackground: true };

/** Whether its line was on the stack, instead of being taken from the step before. */
export function hasOwnLine({ call, key, origin }: Site): boolean {
  return call !== null && key === origin;
}

export class Sites {
  /** Whether the timers that a test of `node:test` asks for belong to the program, as in a chosen order. */
  ordersTestTimers = false;
  readonly #internals: Internals;
  readonly #project: Project;
  readonly #log: ThreadLog;
  readonly #sourceMaps: Scripts;
  /** The folder of the scheduler and the tracer, whose frames don't count. */
  readonly #ownFolder: string;
  readonly #sites = new Map<string, Site>();
  readonly #scripts = new Map<string, { readonly path: string; readonly kind: ScriptKind }>();

  constructor(internals: Internals, project: Project, log: ThreadLog, sourceMaps: Scripts) {
    this.#internals = internals;
    this.#project = project;
    this.#log = log;
    this.#sourceMaps = sourceMaps;
    this.#ownFolder = dirname(this.#captureFrames()[0]!.getFileName()!);
  }

  /** For the next run of a warm process, whose log has no sites yet. */
  restart(): void {
    this.#sites.clear();
  }

  /** @param running - the site of the running step, which applies if the stack has only frames of Node.js */
  current(type: string, running: Site | undefined): Site {
    const { api, call, userCode, isBackground } = this.#findCaller();
    if (call === undefined && running === undefined && !isBackground && type !== 'Timeout' && type !== 'Immediate') {
      // Between steps, Node.js continues what user code has started. It only starts timers for itself.
      return this.derive(`${type} of the program`, undefined, false);
    }
    if (call === undefined) return this.derive(type, isBackground ? undefined : running);
    const userLine = userCode === undefined ? undefined : this.#lineOf(userCode);
    // Packages with callbacks call Node.js without user code on the stack.
    const cause = userLine === undefined && running?.isBackground === false ? running : undefined;
    const name = `${type} ${this.#lineOf(call)} ${userLine ?? `after ${cause?.userLine}`}`;
    const known = this.#sites.get(name);
    if (known !== undefined) return known;
    const location = this.#locate(call)!;
    // After its first `await`, a function of Node.js may continue in an internal one.
    const isContinued = call.isAsync() && running?.call?.file === location.file && running.call.line === location.line;
    const apiName = isContinued ? running.api : (nameOf(api) ?? type);
    const ofUser =
      cause === undefined ? { userCode: this.#locate(userCode), isIndirect: false } : { userCode: cause.userCode, isIndirect: true };
    const facts = { userLine: userLine ?? cause?.userLine };
    const isOfTest = this.ordersTestTimers && type === 'Timeout' && call.getFileName() === testModule;
    if (!isOfTest) return this.#add(name, facts, { api: apiName, call: location, ...ofUser, isBackground });
    const isDeadline = !call.getFunctionName()?.endsWith('poller');
    const description = { api: isDeadline ? 'timeout' : 'waitFor', call: location, ...ofUser, isBackground: false };
    return this.#add(name, { ...facts, isDeadline }, description);
  }

  /** A site for what Node.js starts on behalf of `parent`. */
  derive(type: string, parent: Site | undefined, isBackground: boolean = parent?.isBackground ?? true): Site {
    const name = `${type} ${parent?.origin ?? ''}`;
    const { api, call, userCode, isIndirect } = parent ?? unknownSite;
    return (
      this.#sites.get(name) ??
      this.#add(name, { ...parent, isDeadline: undefined }, { api: api || type, call, userCode, isIndirect, isBackground })
    );
  }

  /** Whether the running code works for the loader of modules, and not for a file of the user. */
  isLoadingModule(): boolean {
    const scripts = this.#captureFrames().flatMap((frame) => this.#scriptOf(frame) ?? []);
    return scripts.find(({ kind, path }) => kind === 'user' || path.startsWith('node:internal/modules/'))?.kind === 'node';
  }

  /** The line of the user's code that is `depth` calls above the innermost one, or else the outermost. */
  findUserCode(depth: number, frameCount: number = maxFrames, above?: CallableFunction): SourceLocation | null {
    const frames = this.#captureFrames(frameCount, above).filter((frame) => this.#scriptOf(frame)?.kind === 'user');
    return this.#locate(frames[depth] ?? frames.at(-1));
  }

  /** Like {@link findUserCode}, but without source maps, and the same in all runs: `bank.js:12`. */
  findUserLine(frameCount: number, above: CallableFunction): string | undefined {
    const frame = this.#captureFrames(frameCount, above).find((each) => this.#scriptOf(each)?.kind === 'user');
    return frame && this.#lineOf(frame);
  }

  /** As {@link findUserLine}, for the whole stack and the functions that await the running one. */
  findUserLines(): readonly string[] {
    return this.#userLinesIn(this.#captureFrames());
  }

  /** As {@link findUserLines}, if the user's code adds a reaction to a promise, also through `Promise.all` or a package's `catch`. */
  findLinesOfReaction(): readonly string[] | undefined {
    const frames = this.#captureFrames();
    const isCaller = (frame: NodeJS.CallSite): boolean => {
      const kind = this.#scriptOf(frame)?.kind ?? 'ignored';
      return kind === 'user' || (kind !== 'ignored' && !addsReaction.test(nameOf(frame) ?? ''));
    };
    const caller = frames.find(isCaller);
    return caller !== undefined && !caller.isAsync() && this.#scriptOf(caller)!.kind === 'user' ? this.#userLinesIn(frames) : undefined;
  }

  /** Up to our own code that has called the user's, because the frames beyond it differ between a first and a later call. */
  #userLinesIn(frames: readonly NodeJS.CallSite[]): readonly string[] {
    const lines: string[] = [];
    for (const frame of frames) {
      if (lines.length > 0 && dirname(frame.getFileName() ?? '') === this.#ownFolder) break;
      if (this.#scriptOf(frame)?.kind === 'user') lines.push(this.#lineOf(frame));
    }
    return lines;
  }

  /** The line of the user that has called the running function of Node.js or of the scheduler itself; null if a package has. */
  findDirectUserCode(): SourceLocation | null {
    const { api, call, userCode } = this.#findCaller();
    return api === undefined && call === userCode ? this.#locate(userCode) : null;
  }

  /**
   * For whom the running call reads a clock. `user`: code of the user is on the stack. `tool`: a test runner, the loader of modules or the
   * map of Yarn's Plug'n'Play has made the call for itself.
   */
  findReader(): 'user' | 'package' | 'tool' | 'node' {
    const { call, userCode, isBackground } = this.#findCaller();
    if (call === undefined) return isBackground ? 'tool' : 'node';
    const { path } = this.#scriptOf(call)!;
    // A spy passes the reading on to the program.
    const isOfRunner = isBackground && !path.startsWith('node:internal/test_runner/mock/');
    if (isOfRunner || basename(path) === '.pnp.cjs') return 'tool';
    return userCode === undefined ? 'package' : 'user';
  }

  /** Whether no package is between the user's code and the running call of Node.js. `running`: as for {@link current}. */
  isCalledByUserCode(running: Site | undefined): boolean {
    const { call, userCode, isBackground } = this.#findCaller();
    if (call !== undefined) return call === userCode;
    if (isBackground || !running?.userCode) return false;
    return running.call?.file === running.userCode.file;
  }

  /** Whether the program has called `running`, or has passed it as a callback. Node.js and the tracer also call functions for themselves. */
  isCallerProgram(running: CallableFunction): boolean {
    const isOwn = (frame: NodeJS.CallSite): boolean => dirname(frame.getFileName()!) === this.#ownFolder;
    const scripts = this.#captureFrames(maxFrames, running).filter((frame) => frame.getFileName());
    const caller = scripts.find((frame) => !isOwn(frame) || !isWrapperName(nameOf(frame) ?? ''));
    if (caller === undefined) return true;
    const { path, kind } = this.#scriptOf(caller)!;
    return kind === 'user' || kind === 'package' || passesCallsOn.test(path);
  }

  hasUserCodeOnStack(): boolean {
    return this.#findCaller().userCode !== undefined;
  }

  #add(name: string, { origin, userLine, isDeadline }: Partial<Site>, description: OperationSite): Site {
    const key = hashText(name).toString(36);
    const site = { ...description, key, origin: origin ?? key, userLine, isDeadline, count: 0 };
    this.#sites.set(name, site);
    this.#log.write(['site', key, description]);
    return site;
  }

  #findCaller(): Caller {
    const caller: Caller = { isBackground: false };
    for (const frame of this.#captureFrames()) {
      const kind = this.#scriptOf(frame)?.kind ?? 'ignored';
      if (kind === 'ignored') continue;
      if (caller.call === undefined) {
        if (kind === 'moduleLoader') return { isBackground: true };
        caller[kind === 'node' ? 'api' : 'call'] = frame;
        caller.isBackground = kind === 'runner';
      }
      if (kind !== 'user') continue;
      caller.userCode = frame;
      break;
    }
    return caller;
  }

  #captureFrames(count = maxFrames, above?: CallableFunction): readonly NodeJS.CallSite[] {
    const holder: { stack?: unknown } = {};
    const limit = Error.stackTraceLimit;
    this.#internals.errors.overrideStackTrace.set(holder, (_holder, frames) => frames);
    Reflect.set(Error, 'stackTraceLimit', count);
    captureStackTrace(holder, above);
    const frames = holder.stack;
    Reflect.set(Error, 'stackTraceLimit', limit);
    return Array.isArray(frames) ? frames : [];
  }

  /** Returns undefined for native functions and `eval`. */
  #scriptOf(frame: NodeJS.CallSite): { readonly path: string; readonly kind: ScriptKind } | undefined {
    const name = frame.getFileName();
    if (!name) return undefined;
    let script = this.#scripts.get(name);
    if (script === undefined) {
      const path = this.#project.pathOf(name);
      script = { path, kind: dirname(name) === this.#ownFolder ? 'ignored' : kindOf(path) };
      this.#scripts.set(name, script);
    }
    return script;
  }

  /** Without what differs between runs and machines: the column in a traced run, and the folders of packages and temporary files. */
  #lineOf(frame: NodeJS.CallSite): string {
    const path = this.#scriptOf(frame)!.path.replace(/^.*\/node_modules\//, '');
    return `${isAbsolute(path) ? basename(path) : path}:${frame.getLineNumber()}`;
  }

  #locate(frame: NodeJS.CallSite | undefined): SourceLocation | null {
    if (frame === undefined) return null;
    return this.#sourceMaps.findOriginal({
      file: this.#scriptOf(frame)!.path,
      line: frame.getLineNumber() ?? 1,
      column: columnWithoutProbes(frame),
    });
  }
}

/** In a traced run, the probes have moved the code of a line. */
function columnWithoutProbes(frame: NodeJS.CallSite): number {
  const column = frame.getColumnNumber() ?? 1;
  const probes = Reflect.get(globalThis, runtimeGlobal) as { readonly originalColumn?: FindOriginalColumn } | undefined;
  return probes?.originalColumn?.(frame.getFileName()!, frame.getLineNumber() ?? 1, column) ?? column;
}

function kindOf(path: string): ScriptKind {
  if (runsCallbacks.test(path)) return 'ignored';
  if (isTestRunner(path)) return 'runner';
  if (path === 'node:internal/modules/esm/load') return 'moduleLoader';
  if (path.startsWith('node:')) return 'node';
  return isInPackage(path) ? 'package' : 'user';
}

/** `Object.readFile` is `readFile`. */
function nameOf(frame: NodeJS.CallSite | undefined): string | undefined {
  const name = frame?.getMethodName() ?? frame?.getFunctionName();
  return name?.slice(name.lastIndexOf('.') + 1);
}
