// Corrects the source excerpt that Node prints before a fatal error, so that it shows the original line.
//
//   file:///app/main.mjs:3          C++ code prints the excerpt, from the instrumented source. To replace it, the tracer waits
//   await connect();                until no handler of the program will run any more. Then it puts the correct excerpt into
//         ^                         `error.stack`, and marks the error so that Node believes the excerpt is already included.

import { stripTypeScriptTypes } from 'node:module';
import { fileURLToPath } from 'node:url';
import { Script } from 'node:vm';
import { isMainThread } from 'node:worker_threads';
import { attempt } from '../../model/attempt.ts';
import { lineAt } from '../../model/source/lines.ts';
import { bindingWithoutWarning } from '../base/bindingWithoutWarning.ts';
import { util } from '../base/nodeUtil.ts';
import { observe } from '../base/patch.ts';
import type { LoadedFile, LoadedSources, Position } from './loadedSources.ts';
import { readRegularFile } from './sourceMap.ts';
import { findMessageEnd, framesTextOf, parseFrames } from './stackText.ts';
import { withoutWarnings } from './withoutWarnings.ts';

const { inspect, types } = util;

const maxSourceBytes = 64 * 1024 * 1024;

/** Errors that were passed to the program's `unhandledRejection` listeners. If one arrives as an exception, a listener has thrown it. */
export type ReportedRejections = WeakSet<object>;

/** Errors that have left a function which the tracer wraps, such as a native one or the handler of a request. V8's own excerpt would show the wrapper. */
export const thrownInWrappers: WeakSet<object> = new WeakSet();

export function installFatalExcerpt(files: LoadedSources, reportedRejections: ReportedRejections): void {
  // Node prints excerpts only in the main thread.
  if (!isMainThread) return;
  observe('functions', process, '_fatalException', {
    after: (_self, args, isHandled) => isHandled === false && printOriginalExcerpt(args[0], args[1] === true, files, reportedRejections),
  });
}

function printOriginalExcerpt(error: unknown, isRejection: boolean, files: LoadedSources, reportedRejections: ReportedRejections): void {
  if (!types.isNativeError(error) || typeof error.stack !== 'string') return;
  const frames = framesTextOf(error.stack, findMessageEnd(error.stack, error));
  // The stack shows where the error was created, not where it was rethrown. V8's own excerpt shows the latter, and is
  // correct unless that line contains probes.
  if (!isRejection && (reportedRejections.has(error) || isRethrown(frames))) return;
  // If a builtin such as JSON.parse reports a SyntaxError, the excerpt shows the text that it parsed, not a file.
  if (error.stack.startsWith('SyntaxError') && /\n {4}at [^\n]*<anonymous>\)?\n/.test(frames)) return;
  const excerpt = createExcerpt(frames, isRejection || isFromSynchronousModule(frames), files, thrownInWrappers.has(error));
  if (excerpt === undefined) return;
  // Node adds the name of the error's class only to a stack that starts with the error's name, which this one no longer will.
  const heading = lineAt(inspect(error, { colors: false, customInspect: false, depth: 0 }), 1);
  const value = `${excerpt}\n${error.stack.replace(/.*/, () => heading)}`;
  markDecorated(error);
  // V8's setter also works for a frozen error.
  if (!Reflect.defineProperty(error, 'stack', { value, configurable: true, writable: true, enumerable: false })) error.stack = value;
}

/** When an error leaves a `vm` script, Node marks it as having an excerpt in its stack. */
function markDecorated(error: Error): void {
  attempt(() => new Script('throw error').runInNewContext({ error }, { displayErrors: true }));
}

/**
 * An async function that throws after an `await` rejects its promise. So if the error arrives as an exception, it was
 * rethrown elsewhere.
 */
function isRethrown(stack: string): boolean {
  return /^ {4}at async /m.test(stack) && !/^ {4}at ModuleJob\.run /m.test(stack);
}

/** V8 rejects the promise of an ES module that throws. If Node.js has evaluated it synchronously, it throws that reason again. */
function isFromSynchronousModule(stack: string): boolean {
  return /^ {4}at ModuleJobSync\.runSync /m.test(stack);
}

/** @returns undefined if Node's own excerpt is correct, or if the position is unknown */
function createExcerpt(frames: string, isRejection: boolean, files: LoadedSources, isFromWrapper: boolean): string | undefined {
  const location = findFirstLocation(frames);
  if (location === undefined) return undefined;
  const source = findShownSource(location, files) ?? (isFromWrapper ? readUneditedSource(location, files) : undefined);
  if (source === undefined) return undefined;
  const column = isRejection ? location.column : findThrowColumn(lineAt(source.originalText, location.line), location.column);
  if (column === undefined) return undefined;
  return formatExcerpt(location.name, location.line, column, source);
}

/** Creates the excerpt for a position in the instrumented code of a file. */
export function excerptAt(file: LoadedFile, executed: Position, files: LoadedSources): string | undefined {
  const { line, column } = file.originalPosition(executed);
  const source = findShownSource({ name: file.url, line, column }, files) ?? { originalText: '', executed: executedText(file), suffix: '' };
  return formatExcerpt(file.url, line, column, source);
}

function formatExcerpt(name: string, line: number, column: number, { executed, suffix }: ShownSource): string {
  const text = lineAt(executed, line);
  return `${name}:${line}\n${text}\n${createIndentation(text, column - 1)}^\n${suffix}`;
}

interface StackLocation {
  readonly name: string;
  readonly line: number;
  readonly column: number;
}

/** The topmost frame that has a file. Its position is already that of the original source. */
function findFirstLocation(frames: string): StackLocation | undefined {
  const frame = parseFrames(frames)[0];
  return frame === undefined ? undefined : { name: frame.script, line: frame.line, column: frame.column };
}

interface ShownSource {
  readonly originalText: string;
  /** The text that an untraced program would run: without types. */
  readonly executed: string;
  /** What Node prints after the line with the caret. */
  readonly suffix: string;
}

/** @returns undefined if V8's own excerpt of that line is correct */
function findShownSource({ name, line }: StackLocation, files: LoadedSources): ShownSource | undefined {
  if (name.startsWith('node:')) return undefined;
  const file = files.get(name);
  const isMapped = process.sourceMapsEnabled && (file?.hasSourceMap ?? files.isMappedSource(name));
  if (file !== undefined && !isMapped)
    return file.isEdited(line) ? { originalText: file.loaded.source, executed: executedText(file), suffix: '' } : undefined;
  // Node maps the position with the program's source map. For the excerpt, however, it maps the column of the instrumented line.
  if (!isMapped) return undefined;
  const originalText = readRegularFile(name.startsWith('file:') ? fileURLToPath(name) : name, maxSourceBytes);
  // An empty or missing line: the position was probably not mapped, and refers to the compiled text.
  if (lineAt(originalText, line) === '') return undefined;
  return { originalText, executed: originalText, suffix: hasBlankLineAfterCaret() ? '\n' : '' };
}

/** Older releases of Node.js 22 print one below an excerpt from a source map. Only their own source says which do. */
function hasBlankLineAfterCaret(): boolean {
  const source = attempt(() => Reflect.get(bindingWithoutWarning('natives'), 'internal/source_map/prepare_stack_trace'));
  return String(source).includes('^\\n\\n');
}

function readUneditedSource({ name }: StackLocation, files: LoadedSources): ShownSource | undefined {
  const file = files.get(name);
  if (file !== undefined) return { originalText: file.loaded.source, executed: executedText(file), suffix: '' };
  const text = attempt(() => readScript(name));
  return text ? { originalText: text, executed: text, suffix: '' } : undefined;
}

function readScript(name: string): string {
  if (name.startsWith('node:')) return Reflect.get(bindingWithoutWarning('natives'), name.slice('node:'.length));
  return readRegularFile(name.startsWith('file:') ? fileURLToPath(name) : name, maxSourceBytes);
}

/**
 * Returns the column where an error was thrown, given the column where it was created. For a rejection V8 shows the latter,
 * for an exception the former. Both are equal for errors of the runtime. In `throw new Error()` it is the column of `throw`.
 * For an error that was created earlier, the result is undefined.
 */
function findThrowColumn(line: string, column: number): number | undefined {
  const before = line.slice(0, column - 1);
  const keyword = /\bthrow\s+$/.exec(before);
  if (keyword !== null) return keyword.index + 1;
  return /^(?:new\b|\w*Error\()/.test(line.slice(column - 1)) ? undefined : column;
}

function executedText(file: LoadedFile): string {
  const { source, typescript } = file.loaded;
  return typescript ? withoutWarnings(() => stripTypeScriptTypes(source)) : source;
}

/** Indents the caret exactly like Node, which keeps tabs and treats UTF-16 columns as UTF-8 byte offsets. */
function createIndentation(line: string, units: number): string {
  const bytes = Buffer.from(line);
  return Array.from({ length: Math.min(units, bytes.length) }, (_unit, index) => (bytes[index] === 9 ? '\t' : ' ')).join('');
}
