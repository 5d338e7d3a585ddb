// The histories of the things of a line. It is also the format of `history --json`.

import { historiesAtLine } from '../../analysis/left/describeHistory.ts';
import type { Histories } from '../../analysis/left/history.ts';
import { historyOfTable } from '../../analysis/left/tableHistory.ts';
import { runsOfLine } from '../../analysis/origins/findRows.ts';
import { historyOfObject } from '../../analysis/origins/objectHistory.ts';
import { commandsByTable } from '../../analysis/services/tables.ts';
import { valueLogOf } from '../../analysis/values/valueLog.ts';
import { writersOf } from '../../analysis/values/writers.ts';
import { UsageError } from '../../host/options/usageError.ts';
import type { SourceLocation } from '../../model/trace/sourceLocation.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { translateText } from '../../text/translate.ts';
import { endsWithPath, parseLine } from '../arguments/lineArgument.ts';
import { printable } from '../terminal/printable.ts';

/** Fields may be added, but not removed or changed, without a new version. */
export interface HistoryReport {
  readonly version: 1;
  /** Includes the things that are not listed. */
  readonly count: number;
  readonly things: readonly {
    readonly kind: History['kind'] | 'object';
    readonly title: string;
    readonly steps: readonly { readonly timeNs: number; readonly message: string; readonly place: SourceLocation | null }[];
  }[];
}

/** `target`: the name of a table, or `FILE:LINE`, where the end of the path is enough. @throws UsageError if it has no history */
export function reportHistory(trace: Trace, target: string): HistoryReport {
  const table = historyOfTable(trace, target);
  const { things, count } = table === null ? historiesOfLine(trace, target) : { things: [table], count: 1 };
  return {
    version: 1,
    count,
    things: things.map(({ kind, title, steps }) => ({
      kind,
      title: translateText(title),
      steps: steps.map(({ timeNs, message, location }) => ({
        timeNs: Math.round(timeNs),
        message: translateText(message),
        place: location,
      })),
    })),
  };
}

const maxListedTables = 10;
const maxListedObjects = 10;

type History = Histories['things'][number];

interface Listed {
  readonly count: number;
  readonly things: readonly {
    readonly kind: History['kind'] | 'object';
    readonly title: History['title'];
    readonly steps: readonly Pick<History['steps'][number], 'timeNs' | 'message' | 'location'>[];
  }[];
}

/** With `--variables`. Those that were changed most come first. */
function objectsOfLine(trace: Trace, name: string, line: number): Listed {
  const log = valueLogOf(trace);
  if (log === null) return { things: [], count: 0 };
  const files = log.files.filter((file) => endsWithPath(file, name));
  const rows = files.flatMap((file) => runsOfLine(log, file, line)).flatMap((run) => log.rowsOfStatement(run));
  const isData = (row: number): boolean => ['object', 'array', 'map', 'set'].includes(log.shapeOf(row));
  const changes = (row: number): number => writersOf(log).changesOf(log.objectOf(row)).length;
  const objects = [...new Map(rows.filter(isData).map((row) => [log.objectOf(row), row])).values()].sort((a, b) => changes(b) - changes(a));
  const things = objects.slice(0, maxListedObjects).map((row) => {
    const { title, steps } = historyOfObject(log, row)!;
    return { kind: 'object' as const, title, steps: steps.map((step) => ({ ...step, timeNs: log.rows.timeNs.at(step.row) })) };
  });
  return { things, count: objects.length };
}

function historiesOfLine(trace: Trace, target: string): Listed {
  const { name, line = 0 } = parseLine(target) ?? {};
  if (name === undefined) {
    const tables = [...commandsByTable(trace).keys()].slice(0, maxListedTables);
    const orTable = tables.length === 0 ? '' : `, or a table, such as ${tables.join(', ')}`;
    throw new UsageError(printable(`expected FILE:LINE, such as app.ts:12${orTable}, found ${JSON.stringify(target)}`));
  }
  const histories = historiesAtLine(trace, (at) => at.line === line && endsWithPath(at.file, name));
  const objects = objectsOfLine(trace, name, line);
  if (histories.count + objects.count > 0)
    return { things: [...histories.things, ...objects.things], count: histories.count + objects.count };
  const kinds = 'a timer, stream, file, child process, lock, table or shared field';
  throw new UsageError(printable(`found no resource at ${target}; expected a line that created or used ${kinds}, at level full`));
}
