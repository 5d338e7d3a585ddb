// The frames of a recorded call stack, with labels for its awaits, its callbacks, and its request or test.

import { exactNameOf } from '../../analysis/activities/exactName.ts';
import { ownerAt } from '../../analysis/attribution/owners.ts';
import { callersOf, callSiteOf } from '../../analysis/stepping/callStack.ts';
import { positionOfThread } from '../../analysis/stepping/positions.ts';
import type { ValueLog } from '../../analysis/values/valueLog.ts';
import type { SpanIndex } from '../../model/trace/indexes.ts';
import type { ValueIndex } from '../../model/trace/values.ts';
import type { RecordedFrame } from '../../protocol/steppingSource.ts';
import { t } from '../../text/translate.ts';

/** A deep recursion must not make the answer to the debugger large. */
const maxFrames = 200;

/** For another thread than that of `at`: where it has last run. */
export function describeStack(log: ValueLog, at: ValueIndex, thread: number): readonly RecordedFrame[] {
  const top = positionOfThread(log, thread, at);
  if (top < 0) return [];
  const label = (name: string): RecordedFrame => ({ name, row: top, location: null });
  const [frames, owner] = [[frameAt(log, top, top)], activityAt(log, top)];
  for (const caller of callersOf(log, top)) {
    if (frames.length >= maxFrames) return [...frames, label('…')];
    // The code that has started a server is no caller of its requests.
    if (caller.link === 'callback' && owner !== undefined && activityAt(log, caller.row) !== owner) break;
    if (caller.link !== 'call') frames.push(label(caller.link === 'await' ? 'await' : t('scheduled by')));
    frames.push(frameAt(log, caller.row, callSiteOf(log, caller)));
  }
  return owner === undefined ? frames : [...frames, label(exactNameOf(log.trace, owner))];
}

function frameAt(log: ValueLog, row: ValueIndex, site: ValueIndex): RecordedFrame {
  return { name: log.functionOf(log.rows.frame[row]).name, row, location: log.locationOf(site) };
}

function activityAt({ trace, rows }: ValueLog, row: ValueIndex): SpanIndex | undefined {
  const owner = ownerAt(trace, rows.task[row], rows.timeNs.at(row));
  return owner?.basis === 'recorded' ? owner.span : undefined;
}
