// The rule `read-await-write`: a call relied on shared state across an `await`, while another call changed it.

import type { AccessKind } from '../../../model/kinds/accessKinds.ts';
import { type TranslatableText, translatableText } from '../../../model/texts/translatableText.ts';
import type { StringIndex } from '../../../model/trace/indexes.ts';
import { machineOf, runOf } from '../../../model/trace/runs.ts';
import { baseName, nameOfSource } from '../../../model/trace/sourceLocation.ts';
import { countEventsBefore, eventAt } from '../../../model/trace/threadEvents.ts';
import type { Trace } from '../../../model/trace/trace.ts';
import { eventKinds, markKinds } from '../../../model/vocabulary.ts';
import { descendsFrom } from '../../ancestors.ts';
import { limited } from '../../cutSearches.ts';
import { isJudgedByStatements } from '../../databases/races/findRowRaces.ts';
import { runLengthOfFinding } from '../../findings/evidenceTime.ts';
import type { Rule } from '../../findings/rule.ts';
import { observationsOf } from '../../observations.ts';
import { accessFindings, type Occurrence } from '../../races/accessFindings.ts';
import { type AccessPair, accessPairOf, type Conflict, conflictsOf } from '../../races/accessPairs.ts';
import { isSameLine, raceFindings } from '../../races/raceFindings.ts';
import { racesInDatabases } from './inDatabases.ts';
import { racesInValues } from './inValues.ts';
import { type Texts, textsByKind } from './texts.ts';

interface FileUpdate {
  readonly pair: AccessPair;
  readonly file: StringIndex;
  readonly readNs: number;
  readonly writtenNs: number;
}

/** How far the search for the marks of an update goes back. */
const maxEvents = 500;
const maxUpdates = 1000;

export const readAwaitWrite: Rule = {
  name: 'read-await-write',
  isAboutOrder: true,
  question: 'Who changed this between my read and my write?',
  help: [
    'Other code runs at every `await`, so what a function has read before it can be out of date after it. This causes lost updates (`total += await price()`), checks that several calls pass (double spending, double initialization, a cache stampede), and calls that continue with the data of another call (a module-level `currentUser`). The rule covers variables, fields, entries of maps and sets, pairs of calls such as `get` and `set`, and files, also between processes.',
    'Read and write without an `await` in between, or hold a lock around both. In a cache, store the promise instead of its result.',
    'The rule reports only calls that overlapped in this run. The overlap may have done no harm this time, as when the other call has added 1 and subtracted it again. The rule is silent if the function checks shared state again after the `await`. In a plain run, it needs both accesses in one function, its callbacks, or a short helper or middleware of the same file. It does not see objects behind getters and proxies.',
    'In Postgres, MySQL, SQLite, MongoDB and Redis, the rule [compares the statements themselves](../reference/databases.md).',
    'With `--variables`, the rule also follows the values themselves, through any helpers and files.',
    'In a plain run, names matter in two cases. The methods of a store are recognized by their verbs, such as `find`, `save` and `insert`. And a call may continue with the value of another call if a name such as `lastError`, `nextId` or `update` says that the newest one counts.',
  ].join('\n\n'),
  severity: 'warning',
  headlines: { result: (finding, trace) => translatableText('Ran for {0}, with a race condition', runLengthOfFinding(trace, finding)) },
  suggestion: translatableText('Read and write without waiting in between, or hold a lock around both.'),
  find: (trace) => {
    const probed = accessFindings(trace, 'readAwaitWrite', betweenThreads(trace), withinThreads(trace));
    const inDatabases = raceFindings(racesInDatabases(trace));
    const others = probed.filter(({ location }) => location === null || !inDatabases.some((each) => isSameLine(location, each.location)));
    return [...inDatabases, ...others, ...raceFindings(racesInValues(trace, probed))];
  },
};

function* withinThreads(trace: Trace): Generator<Occurrence, void> {
  for (const conflict of conflictsOf(trace, ...(Object.keys(textsByKind) as AccessKind[])))
    if (!isOwnWrite(trace, conflict) && !isInDatabase(trace, conflict))
      yield occurrenceOf(conflict, textsByKind[conflict.kind]!(nameOfSource(trace, conflict.second.source)));
}

function isInDatabase(trace: Trace, { kind, second }: Conflict): boolean {
  const isOfStore = kind === 'storeUpdate' || (kind === 'act' && nameOfSource(trace, second.source).endsWith(')'));
  return isOfStore && isJudgedByStatements(trace, second.task, second.source);
}

function betweenThreads(trace: Trace): readonly Occurrence[] {
  const messageOf = (file: string): TranslatableText =>
    translatableText('Updates of {0} can be lost: another process or thread wrote it between this read and write.', baseName(file));
  const suggestion = translatableText('Lock the file, or let only one process write it.');
  return findFileConflicts(trace).map((each) => occurrenceOf(each, { message: messageOf(trace.strings[each.file]), suggestion }));
}

function occurrenceOf({ kind, first, second, other }: Conflict, texts: Texts): Occurrence {
  const [write, read] = kind === 'use' ? [other, second] : [second, first];
  const related: Occurrence['related'] = [
    [read.source, translatableText('It is read here.')],
    [kind === 'use' ? 0 : other.source, translatableText('The other write is here.')],
  ];
  return { severity: 'warning', source: write.source, tasks: [second.task, other.task], related, ...texts };
}

/** A function can expect the changes of the functions that it calls. But a recursive call of the same update is lost like any other. */
function isOwnWrite(trace: Trace, { kind, second, other }: Conflict): boolean {
  if (kind === 'update' && other.source === second.source) return other.task === second.task;
  return descendsFrom(trace, other.task, second.task);
}

/** Finds updates of a file that overlap with an update by another thread or process. */
function findFileConflicts(trace: Trace): readonly (Conflict & Pick<FileUpdate, 'file'>)[] {
  const rows = observationsOf(trace, 'secondAccess').filter(({ access }) => access === 'storeUpdate');
  if (rows.every(({ task }) => trace.tasks.thread[task] === trace.tasks.thread[rows[0].task])) return [];
  const earliest = limited(
    trace,
    rows.sort((a, b) => a.timeNs - b.timeNs),
    maxUpdates,
    'updates of files',
  );
  const updates = earliest.flatMap((row) => fileUpdateOf(trace, accessPairOf(trace, row)) ?? []).sort((a, b) => a.writtenNs - b.writtenNs);
  const lastByFile = new Map<string, FileUpdate>();
  return updates.flatMap((update) => {
    const { pair, file, readNs } = update;
    // On another machine, the same path is usually another file.
    const key = `${machineOf(trace, pair.thread)} ${file}`;
    const last = lastByFile.get(key);
    lastByFile.set(key, update);
    const overlaps =
      last !== undefined && last.pair.thread !== pair.thread && last.writtenNs > readNs + runOf(trace, pair.thread).clockErrorNs;
    return overlaps ? [{ ...pair, file, other: last.pair.second }] : [];
  });
}

/** The last file that the thread wrote between the two accesses, if it also read that file there. */
function fileUpdateOf(trace: Trace, pair: AccessPair): FileUpdate | undefined {
  const { events } = trace;
  const thread = trace.threads[pair.thread];
  const last = countEventsBefore(trace, thread, pair.second.timeNs);
  const first = Math.max(countEventsBefore(trace, thread, pair.first.timeNs), last - maxEvents);
  let write = -1;
  for (let sequence = last; sequence > first; sequence--) {
    const event = eventAt(thread, sequence);
    const mark = eventKinds[events.kind[event]] === 'mark' ? markKinds[events.detail[event]] : undefined;
    if (mark === 'fs.write' && write < 0) write = event;
    if (mark === 'fs.read' && write >= 0 && events.name[event] === events.name[write]) {
      return { pair, file: events.name[write], readNs: events.timeNs.at(event), writtenNs: events.timeNs.at(write) };
    }
  }
  return undefined;
}
