// The sentences for a race in a database: what has happened, and what fits its kind and its server.

import { type TranslatableText, translatableText } from '../../../model/texts/translatableText.ts';
import type { Trace } from '../../../model/trace/trace.ts';
import { statementName } from '../../databases/describeCommands.ts';
import type { RowRace } from '../../databases/races/rowRace.ts';
import { isWrite } from '../../databases/rowAccesses.ts';

/** What has happened, and then what is not certain about it. */
export function messageOf(trace: Trace, race: RowRace, isCauseOfFailure: boolean): TranslatableText {
  let message = describeKind(trace, race);
  if (race.rows === 'perhaps')
    return translatableText(
      '{0} It is unknown whether that did harm, because the trace has only hashes of values, which don’t show whether the condition matches those rows.',
      describeOverlap(trace, race),
    );
  if (race.rows === 'presumed') message = translatableText('{0} The check’s condition is assumed to match those rows.', message);
  if (race.presumedLevel !== undefined)
    message = translatableText('{0} The isolation level is presumed to be {1}.', message, race.presumedLevel.toUpperCase());
  if (race.mayBeConstrained) message = translatableText('{0} That does harm unless a CHECK constraint enforces the same limit.', message);
  if (isCauseOfFailure) return translatableText('{0} This probably made a request fail.', message);
  return race.isHarmful ? message : translatableText('{0} This order may be intentional.', message);
}

function describeOverlap(trace: Trace, { read, write, other, before }: RowRace): TranslatableText {
  const names = [read, write, other, before[0]].map(({ command }) => statementName(trace, command));
  if (before.includes(other)) return translatableText('{2} of another call came between this call’s {0} and {1}.', ...names.slice(0, 3));
  if (!isWrite(read) && !isWrite(before[0]))
    return translatableText('Two calls each read too early to see the other’s write: {0} missed {2}, and {3} missed this {1}.', ...names);
  return translatableText('This call’s {0} came before {2} of another call, but its {1} came after that call’s {3}.', ...names);
}

export function describeKind(trace: Trace, race: RowRace): TranslatableText {
  const read = statementName(trace, race.read.command);
  const write = statementName(trace, race.write.command);
  const { table } = race.read.statement;
  const subject =
    table === ''
      ? translatableText('a value in Redis')
      : `${table}.${spellColumn(
          race.column,
          [race.write, race.other, race.read].map(({ content }) => content.shape),
        )}`;
  switch (race.kind) {
    case 'lostUpdate':
      return translatableText('An update of {0} was lost: another call changed it between this call’s {1} and {2}.', subject, read, write);
    case 'staleCheck':
      return translatableText(
        'A check of {0} was out of date: another call changed it between this call’s {1} and {2}.',
        subject,
        read,
        write,
      );
    case 'filledTwice':
      return translatableText('Several calls found the same key missing with {0}, and each then did the work and set it.', read);
    case 'usedTwice':
      return translatableText('Two calls acted on the same result of {0}, although only one {1} had an effect.', read, write);
    case 'insertedTwice':
      return translatableText('Two calls passed the check of {0} before either had inserted its row, and both rows were inserted.', read);
    case 'refusedInsert':
      return translatableText(
        'Two calls passed the check of {0} before either had inserted its row. One insert was refused, and its request failed.',
        read,
      );
    case 'nextNumber':
      return translatableText('Two calls computed a new row from the same result of {0}, and inserted the same value.', read);
    case 'writeSkew':
      return translatableText(
        'Write skew: two concurrent calls passed the check of {0}, and then each changed a different row that the check depends on.',
        read,
      );
    case 'readSkew':
      return translatableText(
        'Read skew: {1} stored a value computed from two inconsistent reads: {0} ran before another call’s changes, and a second read ran after them.',
        read,
        write,
      );
    case 'overlap':
      return describeOverlap(trace, race);
    case 'staleCache':
      if (race.write.command.service !== 'Redis')
        return translatableText(
          '{1} stored a stale result of {0}: another call had changed those rows, and had stored its newer result.',
          read,
          write,
        );
      return translatableText(
        'A stale value was put into the cache: after this call’s {0}, another call changed the row and cleared the key.',
        read,
      );
  }
}

export function adviceFor({ kind, read, write }: RowRace): TranslatableText | null {
  const { service } = write.command;
  const hasRowLocks = service === 'Postgres' || service === 'MySQL';
  if (kind === 'overlap') return null;
  if (kind === 'readSkew') return translatableText('Read both values in one statement, or in a transaction with a snapshot.');
  if (kind === 'staleCache' && service === 'Redis')
    return translatableText(
      'Let the code that changes the row also store the new value in the cache, and let readers fill the cache with SET NX.',
    );
  if (kind === 'filledTwice') return translatableText('If only one call should do that work, let it claim a key with SET NX first.');
  if (kind === 'lostUpdate' && service === 'Redis')
    return translatableText('Change it with one atomic command, such as INCR, HSET or RPUSH. Otherwise use WATCH or a script.');
  if (kind === 'usedTwice') return translatableText('Run the write first, and continue only if it changed a row.');
  if (service === 'Redis')
    return translatableText('Use one atomic command, such as INCR or SET NX, and check its reply. Otherwise use WATCH or a script.');
  if (kind === 'nextNumber')
    return translatableText('Take the value from a sequence or an atomic counter, or add a unique index and retry.');
  if (kind === 'refusedInsert') return translatableText('Use an upsert, or handle the error of the unique index.');
  if (kind === 'insertedTwice' && read.content.count === 0)
    return translatableText('Add a unique index, and handle its error or use an upsert.');
  if (kind === 'insertedTwice' || kind === 'writeSkew')
    return hasRowLocks
      ? translatableText('Lock a common row with FOR UPDATE before the check, or use a serializable transaction.')
      : translatableText('Check and write in one atomic statement.');
  const atomic =
    kind === 'lostUpdate' || kind === 'staleCache'
      ? translatableText('Let one atomic statement compute the new value, and write only the columns that change.')
      : translatableText('Repeat the condition in the update, and continue only if it changed a row.');
  return hasRowLocks ? translatableText('{0} Or read with FOR UPDATE in a transaction.', atomic) : atomic;
}

/** Columns are compared in lower case. The fields of MongoDB, and quoted names of SQL, are shown as the first of the shapes spells them. */
export function spellColumn(column: string, shapes: readonly string[]): string {
  const quotedNames = shapes.flatMap((shape) => Array.from(shape.matchAll(/["`]([^"`]*)["`]/g), ([, name]) => name));
  return quotedNames.find((name) => name.toLowerCase() === column) ?? column;
}
