// Finds two commands on one table that have changed places between two runs.

import { type TranslatableText, translatableText } from '../../model/texts/translatableText.ts';
import type { Command } from '../../model/trace/commands.ts';
import { shortLocation, sourceLocation } from '../../model/trace/sourceLocation.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { callsOf, sourceOfCommand } from '../attribution/commandCalls.ts';
import { endedAt, nameOf, sentAt, tableOf } from '../attribution/commandFacts.ts';
import { traceHas } from '../coverage.ts';
import { conflictOfCommands } from '../databases/conflicts.ts';
import { transactionsByCommand } from '../databases/describeCommands.ts';
import { commandsByTable } from '../services/tables.ts';
import type { Difference, Place, RunName } from './difference.ts';

export interface NamedTrace {
  readonly name: RunName;
  readonly trace: Trace;
}

/** In one run, `first` had ended when `second` was sent. In the other, it had not. */
export interface CommandSwap {
  readonly ordered: NamedTrace;
  readonly other: NamedTrace;
  readonly first: NumberedCommand;
  readonly second: NumberedCommand;
  readonly firstTwin: Command;
  readonly secondTwin: Command;
  /** Whether `second` had even ended there before `first` was sent. Otherwise they overlapped, which is common. */
  readonly isReversed: boolean;
}

interface NumberedCommand {
  readonly command: Command;
  /** Among the commands on its table with the same name and function, from 1. */
  readonly ordinal: number;
  /** Pairs the commands of two runs, but only if both have equally many of the kind. */
  readonly key: string;
}

/** A command that came late is compared with so many of those that followed it. */
const maxDistance = 32;

/** One swap for each pair of names, the reversed ones first. Only commands that conflict count. O(commands × maxDistance). */
export function findCommandSwaps(ordered: NamedTrace, other: NamedTrace): readonly CommandSwap[] {
  if (![ordered, other].every(({ trace }) => trace.commands !== undefined && traceHas(trace, 'all records'))) return [];
  const found = new Map<string, CommandSwap>();
  for (const table of commandsByTable(ordered.trace).keys()) {
    const own = numberCommands(ordered.trace, table);
    const twins = new Map(numberCommands(other.trace, table).map(({ key, command }) => [key, command]));
    for (const [at, first] of own.entries())
      for (const second of own.slice(at + 1, at + 1 + maxDistance)) {
        const [firstTwin, secondTwin] = [twins.get(first.key), twins.get(second.key)];
        if (!firstTwin || !secondTwin || endedAt(ordered.trace, first.command) > sentAt(ordered.trace, second.command)) continue;
        const names = [first, second].map(({ command }) => nameOf(ordered.trace, command));
        if (names[0] === names[1] || endedAt(other.trace, firstTwin) <= sentAt(other.trace, secondTwin)) continue;
        const canDiffer = mayConflict(ordered.trace, first.command, second.command) || mayConflict(other.trace, firstTwin, secondTwin);
        if (!canDiffer) continue;
        const isReversed = endedAt(other.trace, secondTwin) <= sentAt(other.trace, firstTwin);
        const key = `${table} ${names.toSorted()}`;
        // The last command that has overtaken the first one is nearest to the place at which the runs agree again.
        if (!found.has(key) || found.get(key)!.first === first)
          found.set(key, {
            ordered,
            other,
            first,
            second,
            firstTwin,
            secondTwin,
            isReversed: isReversed || found.get(key)?.isReversed === true,
          });
      }
  }
  return [...found.values()].sort((a, b) => Number(b.isReversed) - Number(a.isReversed));
}

/** The start and the end of a transaction stand for its commands. */
function mayConflict(trace: Trace, a: Command, b: Command): boolean {
  const commandsBehind = (command: Command): readonly Command[] =>
    tableOf(trace, command) === '' ? (transactionsByCommand(trace).get(command)?.commands ?? []) : [command];
  return commandsBehind(a).some((each) => commandsBehind(b).some((other) => conflictOfCommands(trace, each, other) !== 'none'));
}

function numberCommands(trace: Trace, table: string): readonly NumberedCommand[] {
  const commands = commandsByTable(trace).get(table) ?? [];
  const callerOf = (command: Command): string => trace.strings[trace.tasks.name[callsOf(trace).byCommand.get(command)?.task ?? -1] ?? 0];
  const numbered = new Map<Command, NumberedCommand>();
  for (const [kind, alike] of Map.groupBy(commands, (command) => `${nameOf(trace, command)} ${callerOf(command)}`))
    for (const [at, command] of alike.entries())
      numbered.set(command, { command, ordinal: at + 1, key: `${kind} ${at} of ${alike.length}` });
  return commands.map((command) => numbered.get(command)!);
}

/** `MongoDB insert members (call 2) at a.test.mjs:19` */
function describeCommand(trace: Trace, { command, ordinal }: NumberedCommand): TranslatableText {
  const location = sourceLocation(trace, sourceOfCommand(trace, command));
  const plain = translatableText('{0}', nameOf(trace, command));
  const name = ordinal === 1 || tableOf(trace, command) === '' ? plain : translatableText('{0} (call {1})', plain, { count: ordinal });
  return location === null ? name : translatableText('{0} at {1}', name, shortLocation(location));
}

/** What has happened in the run `other`: `X was sent before Y had ended` */
function describeOvertaking({ ordered: { trace }, first, second }: CommandSwap): TranslatableText {
  return translatableText('{0} was sent before {1} had ended', describeCommand(trace, second), describeCommand(trace, first));
}

export function describeFailingOrder(swap: CommandSwap): TranslatableText {
  return translatableText('Only in the failing run, {0}.', describeOvertaking(swap));
}

export function differenceOf(swap: CommandSwap): Difference {
  const { ordered, other, first, second } = swap;
  const placeOf = ({ name, trace }: NamedTrace, command: Command, numbered: NumberedCommand): Place => ({
    run: name,
    message: describeCommand(trace, { ...numbered, command }),
    location: sourceLocation(trace, sourceOfCommand(trace, command)),
    evidence: { kind: 'span', index: command.span },
  });
  return {
    kind: 'order',
    message: translatableText('In {0}, {1}. In {2}, it was sent afterwards.', other.name, describeOvertaking(swap), ordered.name),
    count: 1,
    places: [
      placeOf(ordered, first.command, first),
      placeOf(ordered, second.command, second),
      placeOf(other, swap.secondTwin, second),
      placeOf(other, swap.firstTwin, first),
    ],
  };
}
