// Finds where an error was created or a call was made, without running code of the program or changing what it can observe.

import { dirname, isAbsolute } from 'node:path';
import { fileURLToPath } from 'node:url';
import { lineStarts } from '../../model/source/lines.ts';
import { isInPackage } from '../../model/userCode.ts';
import { isProxy } from '../base/intrinsics.ts';
import { makeRoom } from '../base/refusals.ts';
import { type CallSites, topFrames } from './callSites.ts';
import { type LoadedSources, maxMapLength } from './loadedSources.ts';
import { readSource } from './sourceFiles.ts';
import { parseSourceMap, readSourceMap, type SourceMapLookup } from './sourceMap.ts';
import type { Frame, StackCorrector } from './stackCorrector.ts';
import { findMessageEnd, framesTextOf, parseFrames, parseSyntaxErrorExcerpt } from './stackText.ts';

export interface ErrorPlace {
  /** Absolute path, or the name of a script that has none. */
  readonly file: string;
  /** From 1, like `column`. */
  readonly line: number;
  readonly column: number;
  /** The function that created the error, without its class; empty if it is anonymous. */
  readonly name: string;
  /** The file of a package in which the error was created, if this line has called that. */
  readonly callee?: string;
}

export interface ErrorStack {
  readonly frames: readonly Frame[];
  /** Whether the frames come from a stack that was already formatted. */
  readonly isText: boolean;
}

/** Frames of the user's code on the current stack. */
export interface RunningCode {
  readonly innermost: Frame | undefined;
  /** Only if it has called the innermost one directly. */
  readonly caller: Frame | undefined;
  /** The outermost one, if it is top-level code. */
  readonly module: Frame | undefined;
}

/** V8's getter. The stack of an error from another realm has a different one, which would call that realm's formatter. */
const getStack = Object.getOwnPropertyDescriptor(new Error(), 'stack')?.get;
/** Maximum length of the script and function name of a place, in UTF-16 units. Places stay in memory. */
const maxPlaceLength = 1000;
const excerptLength = 80;
const maxCachedPaths = 2000;

export class ErrorPlaces {
  readonly #files: LoadedSources;
  readonly #callSites: CallSites;
  readonly #pathsByUrl = new Map<string, string>();

  constructor(files: LoadedSources, callSites: CallSites) {
    this.#files = files;
    this.#callSites = callSites;
  }

  /** The topmost frames in user code, or one in a package if there is none. */
  find(error: unknown, recordsMessages: boolean, count: number): readonly ErrorPlace[] {
    return this.placesIn(this.stackOf(error, recordsMessages), count);
  }

  stackOf(error: unknown, recordsMessages: boolean): ErrorStack {
    if (typeof error !== 'object' || error === null || isProxy(error)) return { frames: [], isText: false };
    const stack = this.#readStack(error);
    const isText = typeof stack === 'string';
    const frames = isText
      ? parseSyntaxErrorExcerpt(stack).concat(this.#parseStack(stack, error, recordsMessages))
      : stack.flatMap((site) => this.#callSites.corrector.locate(site) ?? []);
    return { frames, isText };
  }

  /** As {@link find}, for a stack that has been read. */
  placesIn({ frames, isText }: ErrorStack, count: number): readonly ErrorPlace[] {
    let inPackage: ErrorPlace | undefined;
    const places: ErrorPlace[] = [];
    for (let index = 0; index < frames.length && places.length < count; index++) {
      if (places.length > 0 && isInPackage(frames[index]!.script)) continue;
      const place = this.#placeOf(frames[index]!, isText, isText && places.length === 0);
      if (place !== undefined && !isInPackage(place.file))
        places.push(places.length === 0 && inPackage ? { ...place, callee: inPackage.file } : place);
      else inPackage ??= place;
    }
    return places.length > 0 || inPackage === undefined ? places : [inPackage];
  }

  /** The topmost frames of the current stack that are in user code. Reads no source maps. */
  callers(count: number): readonly Frame[] {
    const top = this.#callSites.top();
    const frames = this.#inUserCode(top, count);
    const mayBeDeeper = frames.length < count && top.length === topFrames;
    return mayBeDeeper ? this.#inUserCode(this.#callSites.current(), count) : frames;
  }

  /** Undefined if no file of the user runs. Reads no source maps. */
  runningCode(): RunningCode | undefined {
    const { corrector } = this.#callSites;
    const sites = this.#callSites.current();
    let first = 0;
    while (first < sites.length && !corrector.runsUserFile(sites[first]!)) first++;
    if (first === sites.length) return undefined;
    let last = sites.length - 1;
    while (!corrector.runsUserFile(sites[last]!)) last--;
    // With `--deep`, it can be in a package.
    const innermost = corrector.locateInUserCode(sites[first]!);
    const hasCaller = innermost !== undefined && first < last && corrector.runsUserFile(sites[first + 1]!);
    return {
      innermost,
      caller: hasCaller ? corrector.locateInUserCode(sites[first + 1]!) : undefined,
      module: corrector.isTopLevelCode(sites[last]!) ? corrector.locateInUserCode(sites[last]!) : undefined,
    };
  }

  /** With the name of the outermost function, such as the callback of Node.js that has started it all. */
  callersAndEntry(count: number): { readonly frames: readonly Frame[]; readonly entry: string } {
    const sites = this.#callSites.current();
    let entry = '';
    // With an async hook, a trampoline is below it.
    for (let at = sites.length - 1; at >= 0 && at >= sites.length - 3 && (entry === '' || entry === 'callbackTrampoline'); at--)
      entry = this.#callSites.corrector.functionNameOf(sites[at]!);
    return { frames: this.#inUserCode(sites, count), entry };
  }

  /** The text to which the positions of {@link callers} refer; undefined if it can't be read. */
  sourceOf(script: string): string | undefined {
    if (!this.#files.has(script)) return undefined;
    return this.#files.get(script)?.loaded.source ?? readSource(this.#pathOf(script));
  }

  /** All frames outside of the tracer, at their positions in the instrumented text. */
  runningFrames(): readonly Frame[] {
    return this.#callSites.current().flatMap((site) => this.#callSites.corrector.locateRunning(site) ?? []);
  }

  /** A part of the line of one of the {@link runningFrames}; empty if it can't be read. O(file). */
  textAround({ script, line, column }: Frame): { readonly before: string; readonly after: string } {
    const file = this.#pathOf(script);
    const code = this.#files.get(script)?.code ?? (isAbsolute(file) ? readSource(file) : undefined) ?? '';
    const start = lineStarts(code)[line - 1] ?? code.length;
    const at = start + column - 1;
    return { before: code.slice(Math.max(start, at - excerptLength), at), after: code.slice(at, at + excerptLength) };
  }

  #inUserCode(sites: readonly object[], count: number): readonly Frame[] {
    const frames: Frame[] = [];
    for (let index = 0; index < sites.length && frames.length < count; index++) {
      if (frames.length > 0 && this.#callSites.corrector.isPromiseAll(sites[index]!)) break;
      const frame = this.#callSites.corrector.locateInUserCode(sites[index]!, index > 0 ? sites[index - 1] : undefined);
      if (frame !== undefined) frames[frames.length] = frame;
    }
    return frames;
  }

  /** The topmost frame in user code, and the frames above it, without those of the tracer. */
  callerAndCallees(): { readonly frame: Frame | undefined; readonly through: readonly Frame[] } {
    const { corrector } = this.#callSites;
    const sites = this.#callSites.current();
    const through: Frame[] = [];
    for (let index = 0; index < sites.length; index++) {
      const frame = corrector.locateInUserCode(sites[index]!, index > 0 ? sites[index - 1] : undefined);
      if (frame !== undefined) return { frame, through };
      const callee = corrector.locate(sites[index]!);
      if (callee !== undefined) through[through.length] = callee;
    }
    return { frame: undefined, through };
  }

  /** Whether a script has a frame anywhere on the stack. */
  isCalledFrom(script: string): boolean {
    const { corrector } = this.#callSites;
    const sites = this.#callSites.current();
    for (let index = 0; index < sites.length; index++) if (corrector.locate(sites[index]!)?.script === script) return true;
    return false;
  }

  /** See `StackCorrector.packageCallersIn`. */
  packageCallers(count: number): ReturnType<StackCorrector['packageCallersIn']> {
    return this.#callSites.corrector.packageCallersIn(this.#callSites.current(), count);
  }

  /** The script of the package whose code has called Node.js; empty if user code has. */
  runningPackageScript(): string {
    return this.#callSites.corrector.topmostPackageScript(this.#callSites.current());
  }

  /** The frame that has called the tracer or a hook of V8, if it is in user code. */
  directCaller(): Frame | undefined {
    return this.#callSites.corrector.directCallerIn(this.#callSites.current());
  }

  /** `isInstrumented`: whether the position is that in the running script, unlike those of {@link callers}. */
  placeOfFrame(frame: Frame, isInstrumented: boolean): ErrorPlace | undefined {
    return this.#placeOf(isInstrumented ? { ...frame, ...this.#files.get(frame.script)?.originalPosition(frame) } : frame, false);
  }

  /**
   * Returns the frames of a stack that V8 has not formatted yet, else its text. V8 stores the text that a formatter returns, but not if it
   * throws. So the program can still change the error's message, which becomes a part of the text.
   */
  #readStack(error: object): string | readonly object[] {
    const property = Object.getOwnPropertyDescriptor(error, 'stack');
    let stack: unknown = property?.value;
    let frames: readonly object[] = [];
    const capture = (_error: unknown, captured: readonly unknown[]): never => {
      frames = captured as readonly object[];
      throw capture;
    };
    if (property?.get !== undefined && property.get === getStack) {
      try {
        stack = this.#callSites.readWith(capture, () => Reflect.apply(getStack, error, []));
      } catch {
        return frames;
      }
    }
    // Other values are objects of the program, whose methods must not run.
    return typeof stack === 'string' ? stack : [];
  }

  /** A line of the message can look like a frame. It can even follow the apparent end of a message that the program has shortened. */
  #parseStack(stack: string, error: object, recordsMessages: boolean): readonly Frame[] {
    const messageEnd = findMessageEnd(stack, error);
    const frames = parseFrames(framesTextOf(stack, messageEnd));
    if (recordsMessages && messageEnd !== undefined) return frames;
    return frames.filter(({ script }) => this.#files.has(script)).map((frame) => (recordsMessages ? frame : { ...frame, name: '' }));
  }

  /** `isFormatted`: whether the frame comes from the text of a stack. `isFirst`: whether no frame of user code is above it in that text. */
  #placeOf({ script, line, column, name: qualifiedName }: Frame, isFormatted: boolean, isFirst = false): ErrorPlace | undefined {
    if (script.length + qualifiedName.length > maxPlaceLength || this.#callSites.corrector.isOwnScript(script)) return undefined;
    const file = this.#pathOf(script);
    if (!isAbsolute(file) && this.#files.get(script) === undefined) return undefined;
    const name = simpleName(qualifiedName);
    const map = this.#mapOf(script, file, isFormatted);
    const original = map?.find(line, column);
    // A position that is already mapped can look unmapped. The anonymous function of a helper only calls others, so it is never first.
    const isUnmapped = original === undefined && !(isFirst && qualifiedName === '');
    if (map !== undefined && isHelperFrame(qualifiedName, isUnmapped)) return undefined;
    // Compilers that replace a file while it is loaded also map the positions in the text.
    return original === undefined || (isFormatted && original.file === file) ? { file, line, column, name } : { ...original, name };
  }

  #pathOf(script: string): string {
    if (!script.startsWith('file:')) return script;
    const known = this.#pathsByUrl.get(script);
    if (known !== undefined) return known;
    const path = fileURLToPath(script);
    makeRoom(this.#pathsByUrl, maxCachedPaths, null);
    this.#pathsByUrl.set(script, path);
    return path;
  }

  #mapOf(script: string, file: string, isFormatted: boolean): SourceMapLookup | undefined {
    const maps = this.#files.parsedMaps;
    const separate = this.#files.separateMapOf(script);
    const comment = this.#files.mapCommentOf(script);
    // The tool that keeps a map apart applies it to the text of each stack.
    if (separate !== undefined && isFormatted) return undefined;
    if (separate !== undefined && separate.length <= maxMapLength && !maps.has(file))
      maps.set(file, parseSourceMap(separate, dirname(file)));
    if (comment !== undefined && !maps.has(file)) maps.set(file, readSourceMap(comment, file, maxMapLength));
    return maps.get(file);
  }
}

/** The frames of `__awaiter` and `__generator`, which TypeScript puts before the first line of a file. Their lines are not in the source. */
function isHelperFrame(name: string, isUnmapped: boolean): boolean {
  return name === '__awaiter' || (isUnmapped && /^(?:|step|fulfilled|rejected|Object\.(?:next|throw))$/.test(name));
}

/** `run` for `async Pool.run` and `Pool.execute [as run]`. */
function simpleName(name: string): string {
  const own = name.split(' [as ', 1)[0]!;
  const last = own.slice(Math.max(own.lastIndexOf(' '), own.lastIndexOf('.')) + 1);
  return last === '<anonymous>' ? '' : last;
}
