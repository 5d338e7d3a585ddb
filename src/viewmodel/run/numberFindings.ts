// Numbers the findings of a run and places their flags.

import { timeOfEvidence } from '../../analysis/findings/evidenceTime.ts';
import type { Evidence, Finding } from '../../analysis/findings/finding.ts';
import { ruleOf } from '../../analysis/rules/allRules.ts';
import { itemKey, rowKey } from '../../layout/rows/rowKey.ts';
import type { TimeRange } from '../../model/trace/excerpt.ts';
import type { Column, LaneIndex, ThreadIndex } from '../../model/trace/indexes.ts';
import { runOf } from '../../model/trace/runs.ts';
import { threadOfEvent } from '../../model/trace/threadEvents.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { outcomes } from '../../model/vocabulary.ts';
import type { RangeStory, StoryItem } from '../../protocol/runStory.ts';
import { lanesOfThreads } from '../causes/lanePoint.ts';
import { hasPicture, subjectOfFinding, taskOfEvidence } from '../own/subjectOfFinding.ts';

/** A flag has room for two digits. */
const maxFindings = 99;

/** Keeps only the evidence in the range. A finding has the same number in every range. O(evidence). */
export function numberFindings(
  trace: Trace,
  all: readonly Finding[],
  range: TimeRange,
  lanes?: ReadonlySet<LaneIndex>,
): Pick<RangeStory, 'findings' | 'findingCount'> {
  const overlaps = ({ fromNs, toNs }: TimeRange): boolean => fromNs <= range.toNs && toNs >= range.fromNs;
  const isShown = (row: Evidence): boolean => overlaps(rangeOf(trace, row)) && isOnLanes(trace, row, lanes);
  const inRange = [...all.keys()].filter((at) => all[at].evidence.some(isShown));
  const findings = inRange.slice(0, maxFindings).map((at) => {
    const evidence = all[at].evidence.filter(isShown);
    const flagged = ruleOf(all[at]).timedRow?.(evidence) ?? evidence[0];
    const flagOf = (row: Evidence, timed = row) => ({ ...flaggedTime(trace, timed), rowKeys: rowKeysOf(trace, row) });
    const others = ruleOf(all[at]).flagsAllEvidence && { otherFlags: evidence.slice(1).map((row) => flagOf(row)) };
    const subject = hasPicture(trace, all[at]) && subjectOfFinding(trace, all[at]);
    const involved = subject && { subject, involved: subject.calls!.flatMap(({ tasks }) => tasks) };
    const { isAboutTime } = ruleOf(all[at]);
    return {
      ...all[at],
      ...involved,
      ...(isAboutTime && { isAboutTime }),
      evidence,
      number: at + 1,
      flag: flagOf(evidence[0], flagged),
      ...others,
    };
  });
  return { findings, findingCount: inRange.length };
}

/** The problem of a rejected task is at its end. */
function flaggedTime(trace: Trace, row: Evidence): TimeRange {
  const range = rangeOf(trace, row);
  return row.kind === 'task' && outcomes[trace.tasks.outcome[row.index]] === 'rejected' ? { ...range, fromNs: range.toNs } : range;
}

function rangeOf(trace: Trace, row: Evidence): TimeRange {
  const [fromNs, toNs] = timeOfEvidence(trace, row);
  const startNs = fromNs || 0;
  return { fromNs: startNs, toNs: Number.isNaN(toNs) ? Math.max(startNs, endOfThread(trace, ownerOf(trace, row).thread)) : toNs };
}

/** A thread that was killed, or still runs, may have lived long after its last record. */
function endOfThread({ threads, header }: Trace, thread: ThreadIndex): Nanoseconds {
  return threads[thread].exitCode === null ? runOf({ header }, thread).durationNs : threads[thread].endNs;
}

function rowKeysOf(trace: Trace, row: Evidence): number[] {
  const { lane, thread } = ownerOf(trace, row);
  const own = [lane, trace.threads[thread].lane].filter((each) => each >= 0).map((each) => rowKey('own', each));
  const task = taskOfEvidence(trace, row);
  return [...(task < 0 ? [] : [itemKey({ kind: 'task', index: task })]), ...own, rowKey('band', lanesOfThreads(trace)[thread].band)];
}

/** `lane` is −1 for what is drawn on the thread itself. */
function ownerOf(trace: Trace, { kind, index }: Evidence): { readonly lane: LaneIndex; readonly thread: ThreadIndex } {
  const { tasks, waits, spans } = trace;
  if (kind === 'event') return { lane: -1, thread: threadOfEvent(trace, index) };
  if (kind === 'span') return { lane: spans.lane[index], thread: spans.thread[index] };
  const task = kind === 'task' ? index : waits.task[index];
  return { lane: tasks.lane[task], thread: tasks.thread[task] };
}

/** Whether the item's function or thread is one of `lanes`. Without them, it always is. */
export function isOnLanes(trace: Trace, { kind, index }: Evidence | StoryItem, lanes?: ReadonlySet<LaneIndex>): boolean {
  if (lanes === undefined) return true;
  const row: number = index;
  if (kind === 'lane') return lanes.has(row);
  const task = kind === 'task' ? row : (trace[`${kind}s`].task as Column<number>)[row];
  return (
    lanes.has(trace.tasks.lane[task]) || (kind !== 'slice' && lanes.has(trace.threads[ownerOf(trace, { kind, index: row }).thread].lane))
  );
}
