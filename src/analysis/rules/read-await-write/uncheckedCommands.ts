// Says which commands of databases were not checked for races, and why.

import { forAudience } from '../../../model/texts/audience.ts';
import { isQueueScript } from '../../../model/trace/commandEffects.ts';
import type { Command } from '../../../model/trace/commands.ts';
import { shortLocation } from '../../../model/trace/sourceLocation.ts';
import type { Trace } from '../../../model/trace/trace.ts';
import { commandsOf, nameOf } from '../../attribution/commandFacts.ts';
import { noteUnchecked } from '../../cutSearches.ts';
import { lineOfCommand } from '../../databases/describeCommands.ts';
import { findRowRaces } from '../../databases/races/findRowRaces.ts';
import { foldersToInclude, includeArgumentsFor } from '../../databases/races/includeOption.ts';
import type { RowRace } from '../../databases/races/rowRace.ts';
import { unitsOf } from '../../databases/races/units.ts';
import { hasChanged, isWrite, rowAccessesOf } from '../../databases/rowAccesses.ts';
import { readingOf } from '../../databases/statements/readings.ts';
import { observationsOf } from '../../observations.ts';
import { trialsOf } from '../../trials/trials.ts';

const maxNamed = 3;

/**
 * Whether two updates are only perhaps about one row. A finding would then point at code that is most likely correct. It is otherwise if
 * two calls have each checked for rows such as those of the other, so that stays information.
 */
export function isOnlyNoted({ rows, column }: RowRace): boolean {
  return rows === 'perhaps' && column !== '';
}

/** These run SQLite in an addon whose statements the tracer does not record. */
const unrecordedDrivers: ReadonlySet<string> = new Set(['sqlite3', 'libsql']);

export function noteUnrecordedDrivers(trace: Trace): void {
  for (const { name, isPackage } of observationsOf(trace, 'loading'))
    if (isPackage && unrecordedDrivers.has(name))
      noteUnchecked(trace, `The statements of the package ${name} are not recorded, and so not checked for races.`);
}

export function noteUncheckedCommands(trace: Trace): void {
  const unread = commandsOf(trace).filter((command) => readingOf(trace, command) === 'not understood');
  // Redis runs a script as one step, and the keys of a queue are no data of the program.
  const ofProgram = unread.filter(({ content }) => !isQueueScript(content!.shape));
  note(trace, 'These statements were not understood, and so not checked for races', ofProgram);

  const withUnknownKey = findRowRaces(trace).flatMap((race) => (isOnlyNoted(race) ? race.write.command : []));
  note(
    trace,
    'These writes were not checked for races, because their sessions differ, or their schema or a part of their key is unknown',
    withUnknownKey,
  );

  // A read of a table that nothing changes is in no race.
  const accesses = rowAccessesOf(trace);
  const changedTables = new Set(accesses.filter(hasChanged).map(({ table }) => table));
  const relevant = accesses.filter((each) => (isWrite(each) ? hasChanged(each) : changedTables.has(each.table)));
  const checked = new Set(unitsOf(trace).accesses.map(({ command }) => command));
  const withoutCall = relevant.map(({ command }) => command).filter((command) => !checked.has(command));
  note(trace, 'These statements belong to no known call or request, and were not checked for races', withoutCall);
  if (trialsOf(trace).length > 0) notePackages(trace);
}

/** Two copies of a request that write after a read are judged by what their code does with that read. */
function notePackages(trace: Trace): void {
  const folders = foldersToInclude(trace, unitsOf(trace).accesses.filter(hasChanged));
  if (folders.length === 0) return;
  const advice = forAudience({
    terminal: `add --include ${includeArgumentsFor(folders)}`,
    editor: `add ${folders.join(', ')} to the setting traceConcurrency.include.`,
  });
  noteUnchecked(trace, `A package has sent writes, and what it does with its reads is unknown. To check that, ${advice}`);
}

function note(trace: Trace, reason: string, commands: readonly Command[]): void {
  if (commands.length === 0) return;
  const names = commands.map((command) => {
    const location = lineOfCommand(trace, command);
    return nameOf(trace, command) + (location === null ? '' : ` at ${shortLocation(location)}`);
  });
  const distinct = [...new Set(names)];
  const rest = distinct.length > maxNamed ? `, and ${distinct.length - maxNamed} more` : '';
  noteUnchecked(trace, `${reason}: ${distinct.slice(0, maxNamed).join(', ')}${rest}.`);
}
