// The sentences for a race in a database: what has happened, and what fits its kind and its server.

import { type TranslatableText, translatableText } from '../../../model/texts/translatableText.ts';
import type { RowRace } from '../../databases/races/rowRace.ts';

/** `read` and `write`: the names of the statements. */
export function messageOf(race: RowRace, read: string, write: string): TranslatableText {
  const { table } = race.read.statement;
  const subject = table === '' ? translatableText('a value in Redis') : `${table}.${race.column}`;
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
    case 'takenTwice':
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
        'Write skew: two calls passed the check of {0} at once, and then each changed another row that it covers.',
        read,
      );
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

export function adviceFor({ kind, read, write }: RowRace): TranslatableText {
  const { service } = write.command;
  const hasRowLocks = service === 'Postgres' || service === 'MySQL';
  if (kind === 'staleCache' && service === 'Redis')
    return translatableText('Let writers set the new value, and let readers fill the cache with SET NX.');
  if (kind === 'filledTwice') return translatableText('If only one call should do that work, let it claim a key with SET NX first.');
  if (kind === 'lostUpdate' && service === 'Redis')
    return translatableText('Change it with one atomic command, such as INCR, HSET or RPUSH. Otherwise use WATCH or a script.');
  if (kind === 'usedTwice' || kind === 'takenTwice')
    return translatableText('Make this change first, and go on only if it has had an effect.');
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
      : translatableText('Repeat the condition in the update, and go on only if that has changed a row.');
  return hasRowLocks ? translatableText('{0} Or read with FOR UPDATE in a transaction.', atomic) : atomic;
}
