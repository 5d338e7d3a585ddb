// Says what else was in progress when a call or a test failed: a write of a file that it has read, or the rest of its `Promise.all`.
//
//     bundle.mjs    open dist/tool.mjs ─────────────────────────── close
//     types.mjs                    import dist/tool.mjs, SyntaxError
//
// These are facts about time. Whether they have caused the error is for the user to judge.

import { outcomeCode } from '../../model/codes.ts';
import { countBefore } from '../../model/columns/binarySearch.ts';
import { translatableText } from '../../model/texts/translatableText.ts';
import type { TaskIndex, ThreadIndex } from '../../model/trace/indexes.ts';
import { machineOf } from '../../model/trace/runs.ts';
import { baseName } from '../../model/trace/sourceLocation.ts';
import { waitsOf } from '../../model/trace/taskHistory.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { isUserCall } from '../../model/userCode.ts';
import { aggregateModes } from '../../model/vocabulary.ts';
import { descendsFrom } from '../ancestors.ts';
import { ownerAt } from '../attribution/owners.ts';
import { threadOfEvidence, timeOfEvidence } from '../findings/evidenceTime.ts';
import { type Evidence, type Finding, relatedAt } from '../findings/finding.ts';
import { capitalizedFunctionName, type Found } from '../findings/rule.ts';
import { observationsOf } from '../observations.ts';
import { filesOf, lineOfStep } from '../things/files.ts';
import type { HistoryEntry } from '../things/thing.ts';

/** The life of the call or test that has failed, up to its error. */
interface Failed {
  readonly row: Evidence;
  readonly thread: ThreadIndex;
  readonly fromNs: number;
  readonly toNs: number;
}

/** Each search reads all files and all combinations of promises. */
const maxErrors = 20;
const maxMembers = 3;

/** For findings whose evidence starts with a failed test, or with a failed task and its error. */
export function withWorkInProgress<Each extends Pick<Found, 'evidence' | 'related'>>(
  trace: Trace,
  errors: readonly Each[],
): readonly Each[] {
  return errors.map((error, position) => {
    if (position >= maxErrors) return error;
    const [row, next = row] = error.evidence;
    const fromNs = row.kind === 'event' ? 0 : timeOfEvidence(trace, row)[0];
    const toNs = timeOfEvidence(trace, row.kind === 'task' ? next : row)[1];
    const failed = { row, thread: threadOfEvidence(trace, row), fromNs, toNs };
    return { ...error, related: [...unfinishedWrite(trace, failed), ...error.related, ...restOfAll(trace, failed)] };
  });
}

/** Of the last file that was read while it was open to be replaced. */
function unfinishedWrite(trace: Trace, { thread, fromNs, toNs }: Failed): Finding['related'] {
  const written = filesOf(trace).filter(
    (file) => machineOf(trace, file.thread) === machineOf(trace, thread) && file.steps.some(isReplacing),
  );
  if (written.length === 0) return [];
  const modules = Map.groupBy(observationsOf(trace, 'moduleRead'), ({ path }) => path);
  const overlaps = written.flatMap((file) => {
    const reads = [...file.steps.filter(({ detail }) => detail === 'read'), ...(modules.get(file.name) ?? [])];
    const own = reads.filter(({ task, timeNs }) => trace.tasks.thread[task] === thread && timeNs >= fromNs && timeNs <= toNs);
    // The last read has an opening and a closing.
    return own.slice(-2).flatMap(({ timeNs }) => {
      const last = file.steps.findLast((step) => step.timeNs < timeNs && step.detail !== 'read');
      return last !== undefined && isReplacing(last) ? [{ file, open: last, timeNs }] : [];
    });
  });
  const last = overlaps.sort((a, b) => a.timeNs - b.timeNs).at(-1);
  if (last === undefined) return [];
  const location = lineOfStep(trace, last.open);
  const message = translatableText('{0} was read before this write of it had ended', baseName(last.file.name));
  return location === null ? [] : [{ location, message }];
}

function isReplacing({ step, detail }: HistoryEntry): boolean {
  return step === 'open' && detail === 'replace';
}

/** `Promise.all` rejects at once, and its other members go on. */
function restOfAll(trace: Trace, { row, thread, fromNs, toNs }: Failed): Finding['related'] {
  const { aggregates, waits, tasks } = trace;
  for (let aggregate = aggregates.count - 1; aggregate >= 0; aggregate--) {
    const wait = aggregates.wait[aggregate];
    const waiter = waits.task[wait];
    const isElsewhere = tasks.thread[waiter] !== thread || waits.startNs.at(wait) > toNs || waits.endNs.at(wait) < fromNs;
    if (isElsewhere || aggregateModes[aggregates.mode[aggregate]] !== 'all') continue;
    const first = aggregates.firstMember[aggregate];
    const members = Array.from({ length: aggregates.firstMember[aggregate + 1] - first }, (_, at) => aggregates.memberTask[first + at]);
    const hasFailed = (task: TaskIndex): boolean => tasks.outcome[task] === outcomeCode.rejected && descendsFrom(trace, row.index, task);
    const isOfTest =
      row.kind === 'span' && waits.endNs.at(wait) <= toNs && ownerAt(trace, waiter, waits.startNs.at(wait))?.span === row.index;
    const rejected = row.kind === 'task' ? members.find(hasFailed) : undefined;
    const isLastWait = row.kind === 'task' && tasks.lastWait[row.index] === wait;
    if (!isOfTest && !isLastWait && rejected === undefined) continue;
    // Top-level code does not resume after its error.
    const atNs = waits.endNs.at(wait) || toNs;
    const pending = members.filter((task) => task >= 0 && isUserCall(trace, task) && !(tasks.settledNs.at(task) <= atNs));
    if (pending.length > 0) return pending.slice(0, maxMembers).flatMap((task) => describeMember(trace, task, atNs));
  }
  return [];
}

function describeMember(trace: Trace, task: TaskIndex, atNs: number): Finding['related'] {
  const { waits, tasks, strings } = trace;
  const own = waitsOf(trace, task);
  const wait = own[countBefore(own.length, (at) => waits.startNs.at(own[at]) <= atNs) - 1];
  const name = capitalizedFunctionName(strings[tasks.name[task]]);
  const message = translatableText('{0} was still in progress when its Promise.all was rejected', name);
  return relatedAt(trace, waits.source[wait] || tasks.source[task], message);
}
