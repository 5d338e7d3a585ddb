// Instruments one source file: gets its edits, records its sites, and keeps the original source for stacks and function texts.

import { dirname } from 'node:path';
import { runtimeGlobal } from '../../model/contract/launch.ts';
import type { Site } from '../../model/facts/sites.ts';
import { innermostPackageOf } from '../../model/packageName.ts';
import { columnEditsOf } from '../../model/source/columnEdits.ts';
import type { SourceFormat } from '../../model/source/edits.ts';
import { applyEdits, type Edit, type Instrumentation } from '../../model/source/edits.ts';
import { findIgnoreComments } from '../../model/source/ignoreComments.ts';
import { needsTransform } from '../../model/source/needsTransform.ts';
import { debugSyntax } from '../../model/source/probeSyntax.ts';
import { isTypeScriptFile } from '../../model/source/typeScript.ts';
import { isInPackage, isInPackageFolder } from '../../model/userCode.ts';
import { editBundlerFile, isLibrarySource } from './bundles.ts';
import { EditedSource } from './editedSource.ts';
import type { LoadedSources } from './loadedSources.ts';
import { matchSites } from './matchSites.ts';
import { shiftSourceMap } from './shiftSourceMap.ts';
import { groupSitesBySource } from './sitesBySource.ts';
import { skipFiles } from './skipFiles.ts';
import { readSource } from './sourceFiles.ts';
import { onlyExistingSources, parseSourceMap, readRegularFile, readSourceMap, type SourceMapLookup } from './sourceMap.ts';
import type { Transform } from './transformCache.ts';
import type { NoteUninstrumented } from './uninstrumented.ts';
import type { VariableFiles } from './variableFiles.ts';

export interface InstrumentRequest {
  readonly source: string;
  readonly path: string;
  /** The script's name in V8; by default the URL of `path`. */
  readonly url?: string;
  readonly format: SourceFormat;
  /** Whether Node will strip the file's types. */
  readonly typescript: boolean;
  /** Whether syntax that Node can't strip is left as it is. */
  readonly keepsSyntax?: boolean;
  /** Whether an import is removed if none of its names is used as a value, as compilers do. */
  readonly removesUnusedImports?: boolean | undefined;
  /** Whether a loader may have changed the source. */
  readonly isCompiled?: boolean;
  /** JSON, if the source has a map but doesn't refer to it. */
  readonly sourceMap?: string | undefined;
}

export interface InstrumentDependencies {
  readonly transform: Transform;
  readonly files: LoadedSources;
  readonly isDebugged?: boolean;
  readonly stateFields?: readonly string[] | undefined;
  readonly findsStates?: boolean | undefined;
  readonly instances?: readonly string[] | undefined;
  readonly variables?: VariableFiles | undefined;
  defineSourceFile(path: string, sites: readonly Site[]): number;
  readonly noteUninstrumented: NoteUninstrumented;
  note(text: string): void;
}

/**
 * @returns undefined if the file needs no changes
 * @throws SyntaxError if the source does not parse
 */
export function instrument(request: InstrumentRequest, dependencies: InstrumentDependencies): string | undefined {
  const { files, defineSourceFile, noteUninstrumented, isDebugged } = dependencies;
  const { source, path, url, format, typescript } = request;
  const previous = files.findUnchanged(url ?? path, source);
  if (previous !== undefined) return previous.code;
  const map = createLazyMap(request);
  const transformed = findEdits(request, dependencies, map);
  const wholeMap = transformed?.sites.length ? (map() ?? matchOriginal(request, transformed.sites, dependencies)) : undefined;
  // A package is often published with its maps but without its sources, and its values are shown beside the code.
  const usedMap = wholeMap && dependencies.variables && isInPackageFolder(path) ? onlyExistingSources(wholeMap) : wholeMap;
  if (usedMap === undefined) recordIgnoredRules(path, source, defineSourceFile);
  // A top-level `await` in CommonJS is a syntax error, which must show the original line.
  if (transformed === undefined || (format === 'commonjs' && hasTopLevelAwait(source, transformed.edits))) return undefined;
  for (const { name, line, column, reason } of transformed.skipped ?? []) {
    const place = map()?.find(line, column) ?? { file: path, line };
    if (!isInPackage(path)) noteUninstrumented(`${name} at ${place.file}:${place.line}`, reason);
  }
  const { sources, edits: ownEdits } = groupSitesBySource(path, transformed, usedMap);
  if (usedMap !== undefined) sources.forEach(({ path: file }) => void recordIgnoredRules(file, undefined, defineSourceFile));
  const codeEdits = format === 'unambiguous' ? keepDetectable(source, ownEdits) : ownEdits;
  let firstSite = 0;
  sources.forEach(({ path: file, sites }, index) => {
    const first = sites.length === 0 ? 0 : defineSourceFile(file, sites);
    if (index === 0) firstSite = first;
    dependencies.variables?.add(file, first, sites, usedMap);
  });
  const mapEdit = isDebugged && codeEdits.length > 0 ? shiftSourceMap(source, columnEditsOf(source, codeEdits, firstSite)) : undefined;
  const edits = codeEdits.concat(mapEdit ?? []);
  if (edits.length === 0) return undefined;
  const edited = new EditedSource(source, edits, firstSite);
  const loaded = { source, edited, firstSite, sites: transformed.sites.length, typescript, hasShiftedMap: mapEdit !== undefined };
  files.add(path, url, loaded, map);
  return edited.code;
}

type LazyMap = () => SourceMapLookup | undefined;

/** Returns undefined if the file needs no edits. */
function findEdits(
  request: InstrumentRequest,
  { transform, stateFields, instances, variables, isDebugged, findsStates: inOwnCode }: InstrumentDependencies,
  map: LazyMap,
): Instrumentation | undefined {
  const { source, path, format, typescript, removesUnusedImports } = request;
  const edits = editBundlerFile(source, path);
  if (edits !== undefined) return { sites: [], edits };
  const recordsVariables = variables?.isChosen(path, map);
  const probesHandlers = getsHandlerProbes(path, isDebugged);
  const findsStates = inOwnCode && !isInPackage(path);
  if (!instances && !recordsVariables && !probesHandlers && !needsTransform(source, typescript, stateFields, findsStates)) return undefined;
  const isLibraryAt = (line: number, column: number): boolean =>
    map() !== undefined && isLibrarySource(map()?.find(line, column)?.file ?? path);
  // The extension selects the syntax, and a compiler has removed the types.
  const fileName = typescript ? path : 'compiled.js';
  return (
    transform({
      source,
      fileName,
      isOfPackage: isInPackageFolder(path),
      packageName: innermostPackageOf(path),
      format,
      typescript: typescript && request.keepsSyntax !== true,
      removesUnusedImports,
      findsStates,
      isLibraryAt: isInPackage(path) ? undefined : isLibraryAt,
      recordsVariables,
      probesHandlers,
    }) ?? undefined
  );
}

/** A debugger would stop in these probes. */
function getsHandlerProbes(path: string, isDebugged = false): boolean {
  return skipFiles.mayHaveHandlers(path) && !isDebugged;
}

/** For the output of a loader that has no source map. */
function matchOriginal(
  { source, path, isCompiled }: InstrumentRequest,
  sites: readonly Site[],
  { transform, note, isDebugged }: InstrumentDependencies,
): SourceMapLookup | undefined {
  const original = isCompiled === true ? readSource(path) : undefined;
  if (original === undefined || original === source) return undefined;
  const recordsVariables = sites.some(({ spots }) => spots !== undefined);
  const probesHandlers = getsHandlerProbes(path, isDebugged);
  let originalSites: readonly Site[] = [];
  try {
    originalSites =
      transform({
        source: original,
        fileName: path,
        format: 'unambiguous',
        typescript: isTypeScriptFile(path),
        recordsVariables,
        probesHandlers,
      })?.sites ?? [];
  } catch {
    // The loader compiles another language.
  }
  const match = matchSites(sites, originalSites, path);
  if (match.hasMovedLines)
    note("The program's loader makes no source maps, so some lines may be wrong. Enable sourceMap in its configuration.");
  return match;
}

function createLazyMap(request: InstrumentRequest): LazyMap {
  let loaded: { readonly map: SourceMapLookup | undefined } | undefined;
  return () => {
    loaded ??= { map: sourceMapOf(request) };
    return loaded.map;
  };
}

function sourceMapOf({ source, path, sourceMap }: InstrumentRequest): SourceMapLookup | undefined {
  return sourceMap === undefined ? readSourceMap(source, path) : parseSourceMap(sourceMap, dirname(path));
}

export type SelectEdits = (all: Instrumentation) => readonly Edit[];

export function selectEdits(transform: Transform, select: SelectEdits): Transform {
  return (request) => {
    const all = transform({ ...request, probesHandlers: false });
    return all === null ? null : { ...all, edits: select(all) };
  };
}

/** The start of the probe at which top-level code resumes, in each of its spellings. */
const topLevelAwait = [`.r(${runtimeGlobal}.m,`, `.r)(${runtimeGlobal}.m,`, debugSyntax.open('r', `${runtimeGlobal}.m`)];

function hasTopLevelAwait(source: string, edits: readonly Edit[]): boolean {
  return source.includes('await') && edits.some(({ text }) => topLevelAwait.some((probe) => text.includes(probe)));
}

/**
 * Node first compiles a file without a declared format as CommonJS, and recognizes a module by the resulting error. A top-level
 * `await` statement causes such an error, but an `await` in the arguments of a probe doesn't. Inserting `export{}` does.
 */
function keepDetectable(source: string, edits: readonly Edit[]): readonly Edit[] {
  if (!hasTopLevelAwait(source, edits)) return edits;
  const at = /^#!.*(?:\r\n|[\n\r\u2028\u2029])/.exec(source)?.[0].length ?? 0;
  const first = edits[0]!;
  const joined = first.at === at ? { ...first, text: `export{};${first.text}` } : { at, remove: 0, text: 'export{};' };
  return first.at === at ? [joined, ...edits.slice(1)] : [joined, ...edits];
}

/** Instrumented source that another thread will evaluate, with its sites and edits. */
export interface Handover {
  readonly code: string;
  /** JSON, for {@link acceptHandover} in that thread. */
  readonly handover: string;
}

/** The script name that Node gives to source passed to `new Worker(source, { eval: true })`. */
const workerEvalName = '[worker eval]';

/**
 * Numbers the sites from 1, so they must be the first sites of the thread that runs the code.
 * @throws SyntaxError if the source does not parse
 */
export function instrumentForThread(source: string, { transform }: Pick<InstrumentDependencies, 'transform'>): Handover | undefined {
  if (!needsTransform(source, false)) return undefined;
  const transformed = transform({ source, fileName: `${workerEvalName}.cjs`, format: 'commonjs', typescript: false });
  if (transformed === null || transformed.edits.length === 0) return undefined;
  const { sites, edits } = transformed;
  return { code: applyEdits(source, edits, 1), handover: JSON.stringify({ source, sites, edits }) };
}

/** Registers source that the creator of this thread has instrumented. To be called before any file of the thread is loaded. */
export function acceptHandover(
  handover: string,
  { files, defineSourceFile }: Pick<InstrumentDependencies, 'files' | 'defineSourceFile'>,
): void {
  const { source, sites, edits } = JSON.parse(handover) as { readonly source: string } & Instrumentation;
  const firstSite = defineSourceFile(workerEvalName, sites);
  const edited = new EditedSource(source, edits, firstSite);
  files.add(workerEvalName, workerEvalName, { source, edited, firstSite, sites: sites.length, typescript: false });
}

const maxSourceBytes = 2e6;

/**
 * Records the comments of a source file that silence rules.
 * `source`: undefined if the file was compiled. It is then read again, because compilers remove comments.
 */
function recordIgnoredRules(path: string, source: string | undefined, define: (path: string, sites: readonly Site[]) => void): void {
  const sites = findIgnoreComments(source ?? readOriginal(path));
  if (sites.length > 0) define(path, sites);
}

function readOriginal(path: string): string {
  try {
    return readRegularFile(path, maxSourceBytes);
  } catch {
    return '';
  }
}
