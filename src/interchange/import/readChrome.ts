// Imports the Trace Event Format of Chrome: slices and async events become spans, instant events marks, and flows messages.

import { activityCode } from '../../model/codes.ts';
import { entryOf } from '../../model/entryOf.ts';
import { outlineCommand } from '../../model/texts/commandOutline.ts';
import { isSecret } from '../../model/texts/secretNames.ts';
import { mask } from '../../model/texts/secrets.ts';
import { formatCount } from '../../text/format.ts';
import { checkCount, ImportError, importLimits, leftOut, quote } from './importError.ts';
import { type JsonObject, objectIn, textIn, visitObjects } from './jsonObjects.ts';
import type { Imported, SpanEnd } from './threadWriter.ts';
import { type Moment, TimedDraft } from './timedDraft.ts';

type Role = 'slice' | 'begin' | 'end' | 'mark' | 'flowStart' | 'flowStep' | 'flowEnd';

const roles: ReadonlyMap<unknown, Role> = new Map(
  Object.entries({ slice: 'X', begin: 'BbS', end: 'EeF', mark: 'iInRTp', flowStart: 's', flowStep: 't', flowEnd: 'f' }).flatMap(
    ([role, phases]) => [...phases].map((phase) => [phase, role as Role] as const),
  ),
);

interface Entry extends Moment {
  readonly role: Role;
  readonly name: string;
  /** Connects a begin with its end, or the steps of a flow. */
  readonly key: string;
  readonly durationNs: number;
  /** Its short arguments, one on each line: `path: big.ts`. */
  readonly detail: string;
}

const maxArgumentLength = 120;
const maxArguments = 8;

/** The array may lack its end. @throws ImportError */
export function readChrome(text: string, runId: string): Imported {
  const start = /^\s*\[|"traceEvents"\s*:\s*\[/.exec(text);
  const draft = new TimedDraft();
  const [entries, names] = [[] as Entry[], new Map<string, string>()];
  let [others, originUs] = [0, Number.NaN];
  const notes = visitObjects(text, start === null ? 0 : start.index + start[0].length, (event, place) => {
    const [role, pid, tid] = [roles.get(event.ph), textIn(event.pid), textIn(event.tid)];
    if (typeof event.ph !== 'string') throw new ImportError(place(), 'an event with the field "ph"', quote(event));
    if (event.ph === 'M' && event.name === 'process_name') names.set(pid, textIn(objectIn(event.args).name));
    if (event.ph === 'M' && event.name === 'thread_name') names.set(`${pid} ${tid}`, textIn(objectIn(event.args).name));
    if (role === undefined && event.ph !== 'M') others++;
    if (role === undefined) return;
    const [us, durationUs] = [Number(textIn(event.ts) || Number.NaN), Number(textIn(event.dur) || Number.NaN)];
    if (!Number.isFinite(us)) throw new ImportError(place(), 'microseconds in the field "ts"', quote(event.ts));
    if (Number.isNaN(originUs)) originUs = Math.floor(us);
    const [thread, timeNs, durationNs] = [draft.threadOf(pid, tid), Math.round((us - originUs) * 1000), Math.round(durationUs * 1000)];
    const detail = role === 'slice' || role === 'begin' || role === 'end' ? shortArguments(event.args).join('\n') : '';
    const entry = { thread, timeNs, durationNs, detail, role, name: textIn(event.name), key: keyOf(event, role) };
    checkCount(entries.push(entry), 2 * importLimits.events, 'entries');
    // The second form of flows is a field of a slice.
    if (event.bind_id !== undefined && (event.flow_in || event.flow_out))
      entries.push({ ...entry, key: `bound ${textIn(event.bind_id)}`, role: event.flow_in ? 'flowStep' : 'flowStart' });
  });
  const unpaired = addEntries(draft, entries);
  for (const entry of unpaired) draft.mark(entry, entry.role === 'end' ? `end of ${entry.name || 'a slice'}` : entry.name);
  const imported = draft.finish(runId, (pid, tid) =>
    tid === undefined ? names.get(pid) || `process ${pid}` : names.get(`${pid} ${tid}`) || `thread ${tid}`,
  );
  return {
    ...imported,
    notes: [
      ...notes,
      ...imported.notes,
      ...(unpaired.length === 0
        ? []
        : [`The import added a mark for each event whose other end is not in the file (${formatCount(unpaired.length)}).`]),
      ...leftOut(others, 'event', 'of other kinds, such as counters and samples'),
    ],
  };
}

/** Also those one level down, where Chrome puts most of them. */
function shortArguments(args: unknown, isNested = false): readonly string[] {
  if (Array.isArray(args)) return [];
  const texts = Object.entries(objectIn(args)).flatMap(([name, value]) => {
    if (typeof value === 'object') return isNested ? [] : shortArguments(value, true);
    return value === '' ? [] : [`${name}: ${isSecret(name) ? mask : outlineIfCommand(String(value))}`];
  });
  return texts.filter((text) => text.length <= maxArgumentLength && !text.includes('\n')).slice(0, maxArguments);
}

/** A text with an option is taken for a command line, in which any value can be a secret. A long text is dropped in any case. */
function outlineIfCommand(text: string): string {
  return text.length <= maxArgumentLength && /\s--?[a-z]/.test(text) ? outlineCommand(['sh', '-c', text])[2] : text;
}

function endOf(...entries: readonly Entry[]): SpanEnd {
  const details = entries.flatMap(({ detail }) => detail.split('\n')).filter(Boolean);
  return { outcome: activityCode.unknown, detail: details, traceId: '' };
}

function keyOf({ ph, pid, tid, cat, name, id, id2, scope }: JsonObject, role: Role): string {
  if (role === 'slice' || role === 'mark') return '';
  if (ph === 'B' || ph === 'E') return `stack ${textIn(pid)} ${textIn(tid)}`;
  const { local, global } = objectIn(id2);
  const isLocal = local !== undefined || (global === undefined && (role === 'begin' || role === 'end'));
  return [isLocal ? pid : '', cat, name, scope, id ?? local ?? global].map(textIn).join('\n');
}

/** Returns the ends and the events of flows that have no partner. A begin without an end is a span that stays open. */
function addEntries(draft: TimedDraft, entries: Entry[]): readonly Entry[] {
  const open = new Map<string, Entry[]>();
  const flows = new Map<string, Entry>();
  const unpaired: Entry[] = [];
  for (const entry of entries.sort((a, b) => a.timeNs - b.timeNs)) {
    const { role, key, name, timeNs } = entry;
    if (role === 'slice') draft.span(entry, timeNs + entry.durationNs, name, endOf(entry));
    else if (role === 'mark') draft.mark(entry, name);
    else if (role === 'begin') entryOf(open, key, () => []).push(entry);
    else if (role === 'end') {
      const begin = open.get(key)?.pop();
      if (begin === undefined) unpaired.push(entry);
      else draft.span(begin, timeNs, begin.name, endOf(begin, entry));
    } else {
      const before = flows.get(key);
      if (role !== 'flowStart' && before !== undefined) draft.message(before, entry, before.name);
      else if (role !== 'flowStart') unpaired.push(entry);
      else if (before?.role === 'flowStart') unpaired.push(before);
      if (role === 'flowEnd') flows.delete(key);
      else flows.set(key, entry);
    }
  }
  for (const begins of open.values()) for (const begin of begins) draft.span(begin, Number.NaN, begin.name);
  const starts = [...flows.values()].filter(({ role }) => role === 'flowStart');
  // A slice that is bound to a flow has been imported as a span.
  return [...unpaired, ...starts].filter(({ key }) => !key.startsWith('bound '));
}
