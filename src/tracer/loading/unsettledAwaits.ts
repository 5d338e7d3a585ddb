// Prints Node's warning about unsettled top-level awaits, but with the original source line.
//
// Node prints it in C++, from the instrumented source, when the event loop is empty and no exit code is set. So the tracer
// prints the warning first, and sets the exit code that Node would set.

import { pathToFileURL } from 'node:url';
import { attempt } from '../../model/attempt.ts';
import { runtimeGlobal, unsettledExitCode } from '../../model/contract/launch.ts';
import { callSyntax, debugSyntax } from '../../model/source/probeSyntax.ts';
import { guarded } from '../base/guard.ts';
import { Module } from '../base/nodeModules.ts';
import { realpathSync, writeSync } from '../base/originalFs.ts';
import { observe } from '../base/patch.ts';
import { excerptAt } from './fatalExcerpt.ts';
import type { LoadedFile, LoadedSources } from './loadedSources.ts';
import type { ModuleScope } from './moduleScope.ts';

const nextTick = process.nextTick.bind(process);
/** Without warnings, Node only sets the exit code. */
const areWarningsOn: boolean =
  process.env['NODE_NO_WARNINGS'] !== '1' &&
  ![...process.execArgv, process.env.NODE_OPTIONS].some((argument) => argument?.includes('--no-warnings'));

interface UnsettledAwait {
  readonly file: LoadedFile;
  readonly site: number;
}

export class UnsettledAwaits {
  readonly #files: LoadedSources;
  readonly #scope: ModuleScope;
  readonly #suppressRecording: () => () => void;
  /**
   * For each site where top-level code has suspended, the ordinal of its last suspension. Entries are never deleted: in a
   * small Map, repeated deletion keeps allocating tables, which end up in the old generation of the program's heap.
   */
  readonly #sites = new Map<number, number>();
  #lastSite = 0;
  #changes = 0;
  readonly #urls = new Set<string>();

  /** @param suppressRecording - stops recording until the returned function is called */
  constructor(files: LoadedSources, suppressRecording: () => () => void, scope: ModuleScope) {
    this.#scope = scope;
    this.#files = files;
    this.#suppressRecording = suppressRecording;
  }

  /** Whether the program has registered module hooks. Then Node prints the warning itself. */
  get hasCustomizationHooks(): boolean {
    return this.#areHooksRegistered;
  }

  /** Module hooks would be called for the imports of `findSettled`; asynchronous ones would also delay the result. */
  #areHooksRegistered = process.execArgv.some((argument) => /^--(experimental-)?loader\b/.test(argument));

  /** To be called when the program registers module hooks. */
  customizationHooksRegistered(): void {
    this.#areHooksRegistered = true;
  }

  /** Detects asynchronous module hooks, which are registered by `module.register`. */
  watchHooks(): void {
    observe('functions', Module, 'register', { before: () => this.customizationHooksRegistered() });
  }

  /** To be called when top-level code suspends at this site. */
  suspended(site: number): void {
    if (site === this.#lastSite) return;
    this.#lastSite = site;
    this.#sites.set(site, ++this.#changes);
  }

  beforeLoad(url: string): void {
    this.#urls.add(url);
  }

  /** Whether any top-level code has suspended so far. */
  get hasSuspended(): boolean {
    return this.#sites.size > 0;
  }

  /**
   * To be called when the event loop is empty and no code of the program will run any more, except exit listeners. Prints
   * the warning asynchronously, in the following ticks and microtasks.
   */
  print(): void {
    // `process.mainModule` is set if the entry point is CommonJS, which has no top-level await.
    if (process.exitCode !== undefined || process.mainModule !== undefined || this.#areHooksRegistered || !areWarningsOn) return;
    guarded('functions', () => {
      const entry = attempt(() => pathToFileURL(realpathSync(process.argv[1] ?? '')).href) ?? '';
      if (!this.#urls.has(entry)) return;
      const latest = this.#latestSites();
      const resumeRecording = this.#suppressRecording();
      const settled = findSettled(
        [entry, ...Array.from(latest.keys(), ({ url }) => url)].filter((url) => this.#urls.has(url)),
        this.#scope,
      );
      afterMicrotasks(() => {
        guarded('functions', () => this.#printWarning(findUnsettled(entry, latest, settled)));
        resumeRecording();
      });
    });
  }

  /** For each file, the site where its top-level code suspended last. */
  #latestSites(): ReadonlyMap<LoadedFile, number> {
    const latest = new Map<LoadedFile, number>();
    for (const [site] of Array.from(this.#sites).sort(([, one], [, other]) => one - other)) {
      const file = this.#files.findBySite(site);
      if (file !== undefined) latest.set(file, site);
    }
    return latest;
  }

  #printWarning(unsettled: readonly UnsettledAwait[]): void {
    const texts = unsettled.map((one) => formatWarning(one, this.#files));
    // If one warning can't be formatted, Node prints all of them.
    if (texts.length === 0 || texts.includes(undefined)) return;
    // Node.js prints this through the C library, which ends lines in the way of the platform.
    writeSync(2, texts.join('').replaceAll('\n', process.platform === 'win32' ? '\r\n' : '\n'));
    process.exitCode = unsettledExitCode;
  }
}

/** Returns an empty list if the entry point has settled. */
function findUnsettled(entry: string, latest: ReadonlyMap<LoadedFile, number>, settled: ReadonlySet<string>): readonly UnsettledAwait[] {
  if (settled.has(entry)) return [];
  const unsettled = Array.from(latest, ([file, site]) => ({ file, site })).filter(({ file }) => !settled.has(file.url));
  // If the entry point itself is suspended, all its imports have settled. Other files don't belong to its module graph.
  const ofEntry = unsettled.filter(({ file }) => file.url === entry);
  return ofEntry.length > 0 ? ofEntry : unsettled;
}

/** Runs `action` when the microtask queue is empty. */
function afterMicrotasks(action: () => void): void {
  void Promise.resolve().then(() => nextTick(action));
}

/**
 * Finds the modules that have finished evaluation. They must have been loaded before, so that `import` doesn't run them.
 * @returns a set that is filled in the following microtasks
 */
function findSettled(urls: readonly string[], scope: ModuleScope): ReadonlySet<string> {
  const settled = new Set<string>();
  for (const url of urls) {
    const settle = (): void => void settled.add(url);
    scope.import(waitingImportOf(url)).then(settle, settle);
  }
  return settled;
}

function formatWarning({ file, site }: UnsettledAwait, files: LoadedSources): string | undefined {
  const { code } = file;
  const { open, openLoop } = code.includes(`${runtimeGlobal}.d.`) ? debugSyntax : callSyntax;
  const awaited = `await ${open('s', `${runtimeGlobal}.m`, site)}`;
  const iterated = ` of ${openLoop(`${runtimeGlobal}.m`, site)}`;
  const at = code.includes(awaited) ? code.indexOf(awaited) : findLoopVariable(code, code.indexOf(iterated));
  const excerpt = at < 0 ? undefined : excerptAt(file, positionOf(code, at), files);
  return excerpt === undefined ? undefined : `Warning: Detected unsettled top-level await at ${excerpt}\n\n\n`;
}

/** V8 reports the position of a suspended `for await` as that of its loop variable. */
function findLoopVariable(code: string, of: number): number {
  const head = [...code.slice(0, Math.max(of, 0)).matchAll(/for\s+await\s*\(\s*(?:(?:const|let|var)\s+)?/g)].at(-1);
  return head === undefined ? -1 : head.index + head[0].length;
}

function positionOf(code: string, at: number): { readonly line: number; readonly column: number } {
  const before = code.slice(0, at).split('\n');
  return { line: before.length, column: (before.at(-1) ?? '').length + 1 };
}

const hasEarlyImports = Number.parseInt(process.versions.node, 10) >= 26;

/**
 * Returns a URL whose import settles once the module at `url` has finished. In Node.js 26.15, a direct import resolves too early, so a
 * second module imports it. Earlier versions get `url` itself: to parse a `data:` URL, they call built-ins that the program can replace.
 */
function waitingImportOf(url: string): string {
  return hasEarlyImports ? `data:text/javascript,import ${encodeURIComponent(JSON.stringify(url))}` : url;
}
