// The parts of the tracer for a process that was already running: instruments loaded code, notes what is missing, and detaches.

import type { Debugger, Session } from 'node:inspector';
import { basename, dirname } from 'node:path';
import { clearInterval, setInterval } from 'node:timers';
import { fileURLToPath } from 'node:url';
import { detachFileName, runtimeGlobal } from '../../../model/contract/launch.ts';
import type { Edit, Instrumentation } from '../../../model/source/edits.ts';
import { applyEdits } from '../../../model/source/edits.ts';
import { isInPackage } from '../../../model/userCode.ts';
import { guarded } from '../../base/guard.ts';
import { join } from '../../base/joinPath.ts';
import { existsSync } from '../../base/originalFs.ts';
import type { Loading } from '../../loading/installLoading.ts';
import type { Recorder } from '../../recording/recorder.ts';
import type { Feature, Tracer } from '../../sources/feature.ts';
import type { RecordedResources } from '../../tasks/asyncResources.ts';

/** A rare duration, like that of the flush timer. */
const checkIntervalMs = 97;
const maxNames = 10;

/** V8 searches the whole heap for each attempt, while the program waits. */
const maxCpuMicroseconds = 3e6;
/** For a large bundle, a single attempt takes seconds. */
const maxSourceLength = 100_000;

interface LiveEditing {
  readonly session: Session;
  readonly loading: Loading;
  hasTime(): boolean;
}

export const attachedProcess: Feature = {
  name: 'an attached process',
  level: 'watch',
  start: (tracer) => ({ ready: () => installAttached(tracer) }),
};

/** Does nothing unless the run was started by attaching. */
function installAttached({ contract, recorder, resources, loading }: Tracer): void {
  const { attached, folder, preload } = contract;
  if (attached === undefined) return;
  const isDetached = (): boolean =>
    existsSync(join(folder, detachFileName)) || !existsSync(folder) || !existsSync(`/proc/${attached.launcher}`);
  detachWhen(isDetached, recorder, resources);
  if (attached.program !== process.pid) return;
  recorder.note(
    'The tracer was attached to a running process. Its workers are missing, and so are earlier calls, connections and child processes.',
  );
  if (!attached.usesLiveEdit || loading === undefined)
    return recorder.note('Functions that were loaded before attaching are only recorded with --live-edit.');
  const missing = recorder.withoutRecording(() => editLoadedFunctions(loading, dirname(preload)));
  if (missing.length === 0) return;
  const more = missing.length > maxNames ? ` and ${missing.length - maxNames} more` : '';
  recorder.note(`Not recorded, because V8 could not replace the loaded code: ${missing.slice(0, maxNames).join(', ')}${more}.`);
}

/** Polls, so that the inspector can stay closed, and recording also ends if the launcher is killed. */
function detachWhen(isDetached: () => boolean, recorder: Recorder, resources: RecordedResources): void {
  const check = (): void => {
    if (!isDetached()) return;
    clearInterval(timer);
    recorder.end(0);
    resources.disable();
    // Keeps the tracer out of new processes and workers.
    recorder.suppressRecording();
  };
  const timer = recorder.withoutRecording(() => setInterval(() => guarded('an attached process', check), checkIntervalMs).unref());
}

/**
 * Adds probes to the async functions that were loaded before the tracer, with V8's live edit.
 * @param bundles - the folder of the tracer
 * @returns the names of the functions and files that have no probes
 */
function editLoadedFunctions(loading: Loading, bundles: string): readonly string[] {
  const session = new (process.getBuiltinModule('node:inspector').Session)();
  const before = process.cpuUsage();
  const editing = { session, loading, hasTime: () => process.cpuUsage(before).user < maxCpuMicroseconds };
  session.connect();
  try {
    return listScripts(session).flatMap((script) => {
      const path = script.url.startsWith('file:///') ? fileURLToPath(script.url) : script.url;
      return path.startsWith('/') && !isInPackage(path) && dirname(path) !== bundles ? editScript(script, path, editing) : [];
    });
  } finally {
    session.disconnect();
  }
}

/** The names of the scripts that were loaded before the tracer. Only the inspector knows the ES modules among them. */
export function findEarlierScripts(): readonly string[] {
  const session = new (process.getBuiltinModule('node:inspector').Session)();
  session.connect();
  try {
    return listScripts(session).map(({ url }) => url);
  } finally {
    session.disconnect();
  }
}

function listScripts(session: Session): readonly Debugger.ScriptParsedEventDataType[] {
  const scripts: Debugger.ScriptParsedEventDataType[] = [];
  session.on('Debugger.scriptParsed', ({ params }) => scripts.push(params));
  post(session, 'Debugger.enable', {});
  return scripts;
}

function editScript(script: Debugger.ScriptParsedEventDataType, path: string, { session, loading, hasTime }: LiveEditing): string[] {
  const { scriptId, url, isModule } = script;
  const source = post(session, 'Debugger.getScriptSource', { scriptId }).scriptSource ?? '';
  if (!source.includes('async')) return [];
  if (!hasTime() || source.length > maxSourceLength) return [basename(path)];
  const replace = (scriptSource: string, dryRun: boolean): boolean =>
    post(session, 'Debugger.setScriptSource', { scriptId, scriptSource, dryRun }).status === 'Ok';
  const editsOf = (functions: readonly FunctionEdits[]): FunctionEdits['edits'] => functions.flatMap(({ edits }) => edits);
  let missing: string[] = [];
  try {
    const format = isModule ? 'module' : 'commonjs';
    const code = loading.instrumentPart({ source, path, url, format, typescript: false }, (instrumentation) => {
      const all = splitByFunction(source, instrumentation);
      const candidates = all.filter(({ edits }) => edits.length > 0);
      const accepted = bisect(candidates, (some) => hasTime() && replace(applyEdits(source, editsOf(some), 1), true));
      missing = all.filter((each) => !accepted.includes(each)).map(({ name }) => `${name} (${basename(path)})`);
      return editsOf(accepted);
    });
    return code === undefined || replace(code, false) ? missing : [basename(path)];
  } catch {
    // The source does not parse.
    return [basename(path)];
  }
}

/** V8 rejects an edit if a call of one of its functions is waiting, and doesn't say which one. */
function bisect<Item>(items: readonly Item[], isAccepted: (items: readonly Item[]) => boolean): readonly Item[] {
  if (items.length === 0 || isAccepted(items)) return items;
  const half = items.length >> 1;
  return half === 0 ? [] : [...bisect(items.slice(0, half), isAccepted), ...bisect(items.slice(half), isAccepted)];
}

/** A session of the same thread answers synchronously. The result is empty after an error. */
function post(session: Session, method: string, parameters: object): { readonly status?: string; readonly scriptSource?: string } {
  let answer = {};
  session.post(method, parameters, (_error, result) => {
    answer = result ?? {};
  });
  return answer;
}

interface FunctionEdits {
  readonly name: string;
  /** Includes those of nested functions. Empty if the function can't be replaced. */
  readonly edits: readonly Edit[];
}

const taskStart = `const ${runtimeGlobal}c=`;
const taskEnd = `${runtimeGlobal}.x(`;

/**
 * Splits the edits of a file by async function, in the form that V8's live edit needs.
 * Returns the outermost async functions. Edits outside of them are dropped.
 */
function splitByFunction(source: string, { edits, sites }: Instrumentation): readonly FunctionEdits[] {
  const functions: FunctionEdits[] = [];
  let depth = 0;
  let first = 0;
  edits.forEach(({ text }, index) => {
    if (depth === 0) first = index;
    depth += text.split(taskStart).length - text.split(taskEnd).length;
    if (depth > 0 || !text.includes(taskEnd)) return;
    const start = edits[first]!;
    const earlierSites = start.text.split(taskStart)[0]!.split('\0').length - 1;
    functions.push({ name: sites[start.sites![earlierSites]!]!.name, edits: moveInward(source, edits.slice(first, index + 1)) });
  });
  return functions;
}

/**
 * Moves the first and the last edit away from the lines with the braces of the function. V8 compares lines, and silently keeps the
 * old code if it doesn't find the start and the end of a function again.
 */
function moveInward(source: string, edits: readonly Edit[]): readonly Edit[] {
  const [first, last] = [edits[0]!, edits.at(-1)!];
  const body = source.slice(first.at, last.at);
  const lines = body.split(/(?=\r\n|(?<!\r)\n)/);
  const opening = /^[ \t]*\r?\n/.exec(body)?.[0];
  const closing = lines.at(-1)!;
  if (opening === undefined || body.trim() === '' || closing.trim() !== '' || lines.at(-2)!.includes('//')) return [];
  return [{ ...first, at: first.at + opening.length }, ...edits.slice(1, -1), { ...last, at: last.at - closing.length }];
}
