// Words the races that the values of `--variables` prove.

import { entryOf } from '../../../model/entryOf.ts';
import { translatableText } from '../../../model/texts/translatableText.ts';
import type { Trace } from '../../../model/trace/trace.ts';
import type { ValueIndex } from '../../../model/trace/values.ts';
import type { Access } from '../../findings/finding.ts';
import { counterpartOf, pairOf } from '../../origins/anomalies/rivals.ts';
import { findValueRaces, type ValueRace } from '../../origins/races/findValueRaces.ts';
import type { Race } from '../../races/raceFindings.ts';
import { commonCallOf, stackOf } from '../../values/callTree.ts';
import { type ValueLog, valueLogOf } from '../../values/valueLog.ts';
import { type Texts, textsByKind } from './texts.ts';

export function* racesInValues(trace: Trace): Generator<Race, void> {
  const log = valueLogOf(trace);
  if (log === null) return;
  const bySpots = new Map<string, Race>();
  for (const race of findValueRaces(log)) {
    const stack = stackOf(log, race.end);
    // The fault is in the call that joins the read and the write, and not in a helper that only stores a value.
    const call = commonCallOf(log, race.read, race.end);
    const depth = Math.max(
      0,
      stack.findIndex((row) => log.rows.frame[row] === call),
    );
    const thread = trace.tasks.thread[log.rows.task[race.end]];
    const spots = `${thread} ${log.rows.spot[stack[depth]]} ${log.rows.spot[race.end]}`;
    yield entryOf(bySpots, spots, () => describe(log, race, stack[depth], stack.slice(0, depth)));
  }
}

function describe(log: ValueLog, race: ValueRace, guilty: ValueIndex, inHelpers: readonly ValueIndex[]): Race {
  const { read, other, own, end } = race;
  const subject = log.spotOf(read).name;
  const accessAt = (row: ValueIndex, deed: Access['deed']): Access => ({
    task: log.rows.task[row],
    atNs: log.rows.timeNs.at(row),
    location: log.locationOf(row),
    deed,
  });
  const reads = translatableText('reads {0}', subject);
  const writes = translatableText('writes {0}', nameOfWrite(log, other.row));
  const pair = pairOf(log, other.row, read);
  const otherRead = pair === null ? -1 : counterpartOf(log, read, other.row, pair.isOwn);
  const rival = stackOf(log, other.row).find((row) => log.spotOf(row).siblings === log.spotOf(guilty).siblings) ?? other.row;
  return {
    ...textsOf(race, subject),
    subject,
    location: log.locationOf(guilty),
    inHelpers: inHelpers.map((row) => log.locationOf(row)),
    name: log.functionOf(log.rows.frame[guilty]).name,
    calls: [guilty, rival].map((row) => log.rows.task[row]),
    read: accessAt(read, reads),
    write: accessAt(end, own === null ? translatableText('throws') : writes),
    otherWrite: accessAt(other.row, writes),
    context: otherRead < 0 ? [] : [accessAt(otherRead, reads)],
  };
}

/** The change by a method, such as `set`, is recorded at its argument. */
function nameOfWrite(log: ValueLog, row: ValueIndex): string {
  const { method, receiver, siblings, name } = log.spotOf(row);
  return method === '' ? name : siblings[receiver].name;
}

function textsOf({ type, own, mayBeIntended, isHarmful }: ValueRace, subject: string): Texts {
  if (type === 'lostUpdate') return textsByKind.update!(subject);
  if (type === 'overwritten')
    return {
      severity: 'warning',
      message: translatableText('Several calls share {0}, because no file declares it.', subject),
      suggestion: translatableText('Declare it with let.'),
    };
  const texts = textsByKind.act!(subject);
  if (isHarmful) return { ...texts, severity: 'error' };
  if (!mayBeIntended) return texts;
  const message = own === null ? translatableText('{0} One of them then threw an error.', texts.message) : texts.message;
  return { severity: 'information', message: translatableText('{0} This order may be intentional.', message) };
}
