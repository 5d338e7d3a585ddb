// Takes a step or runs to a breakpoint, and says what the recording lacks on the way.

import { type Breakpoints, type LineBreakpoint, runToBreakpoint, spotsOfBreakpoint } from '../../analysis/stepping/breakpoints.ts';
import { parseCondition } from '../../analysis/stepping/conditions.ts';
import { type Direction, positionOfThread } from '../../analysis/stepping/positions.ts';
import { stepBack, stepInto, stepOut, stepOver } from '../../analysis/stepping/steps.ts';
import type { ValueLog } from '../../analysis/values/valueLog.ts';
import type { ValueIndex } from '../../model/trace/values.ts';
import type { CheckedBreakpoint, Motion, RecordedStop } from '../../protocol/steppingSource.ts';
import { formatCount } from '../../text/format.ts';
import { t } from '../../text/translate.ts';

const steps = { next: stepOver, stepIn: stepInto, stepOut, stepBack };

export function stopAt(log: ValueLog, row: ValueIndex, kind: RecordedStop['kind'] = 'step', notes: readonly string[] = []): RecordedStop {
  return { row, kind, notes, thread: log.threadOf(row), file: log.spotOf(row).file };
}

export function move(log: ValueLog, at: ValueIndex, thread: number, motion: Motion, breakpoints: Breakpoints): RecordedStop {
  if (motion === 'continue' || motion === 'reverseContinue') return run(log, at, motion === 'continue' ? 1 : -1, breakpoints);
  const from = positionOfThread(log, thread, at);
  const row = from < 0 ? -1 : steps[motion](log, from);
  if (row < 0) return stopAt(log, at, 'end', [t('The recording has no further step of this call.')]);
  const isSkipped = skipsCode(log, Math.min(from, row), Math.max(from, row), motion === 'stepIn');
  return stopAt(log, row, 'step', isSkipped ? [t('The debugger stepped over code that was not recorded.')] : []);
}

/** A gap, passes of a loop in the same call, or calls that the step would have entered. */
function skipsCode(log: ValueLog, from: ValueIndex, to: ValueIndex, entersCalls: boolean): boolean {
  const [{ frame, timeNs }, { siblings }] = [log.rows, log.spotOf(from)];
  for (let row = from; row < to; row++)
    if (frame[row] === frame[from] && log.shapeOf(row) === 'missed' && (entersCalls || log.spotOf(row).siblings === siblings)) return true;
  return log.trace.threads[log.threadOf(from)].gaps.some(({ fromNs, toNs }) => fromNs < timeNs.at(to) && toNs > timeNs.at(from));
}

function run(log: ValueLog, at: ValueIndex, direction: Direction, breakpoints: Breakpoints): RecordedStop {
  const { row, kind, undecided, mayHaveMissed } = runToBreakpoint(log, at, direction, breakpoints);
  const end = direction > 0 ? t('End of the recording.') : t('Start of the recording.');
  const notes = [
    kind === 'end' && (log.trace.header.excerpt === null ? end : t('The loaded part of the recording ends here.')),
    undecided > 0 &&
      t('Breakpoint hits that were skipped because the values in their condition were not recorded: {0}.', formatCount(undecided)),
    mayHaveMissed && t('A breakpoint may have been passed in code that was not recorded.'),
  ].filter((note) => note !== false);
  return stopAt(log, row, kind, notes);
}

export function checkBreakpoint(log: ValueLog, breakpoint: LineBreakpoint): CheckedBreakpoint {
  const [{ line, column, condition }, [spot]] = [breakpoint, spotsOfBreakpoint(log, breakpoint)];
  if (spot === undefined) return { line, column, problem: t('The recording has no statement on this line.') };
  if (condition !== '' && parseCondition(condition) === null)
    return { line, column, problem: t('In a recording, a condition can only compare names, paths and literals, as in order.id === 12.') };
  return { line: log.recorded.spots[spot].line, column: log.recorded.spots[spot].column, problem: null };
}
