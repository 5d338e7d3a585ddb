// Tells which commands have used a table, a key or a connection, in their order.

import { type TranslatableText, translatableText } from '../../model/texts/translatableText.ts';
import type { Command } from '../../model/trace/commands.ts';
import { type SourceLocation, sourceLocation } from '../../model/trace/sourceLocation.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { callsOf, sourceOfCommand } from '../attribution/commandCalls.ts';
import { commandsOf, endedAt, hasFailed, nameOf, sentAt, tableOf, threadOf } from '../attribution/commandFacts.ts';
import { functionName } from '../findings/rule.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import { connectionKey } from '../services/openings.ts';
import { commandsByTable, transactionNumbersOf } from '../services/tables.ts';
import { threadName } from '../threadNames.ts';
import { nameOfTask } from '../waitGraph/describeWaits.ts';
import { type Histories, type History, type HistoryStep, withoutMiddle } from './history.ts';

/** Null if no command has used the table. */
export function historyOfTable(trace: Trace, table: string): History | null {
  const commands = commandsByTable(trace).get(table);
  return commands === undefined ? null : historyOfCommands(trace, translatableText('The table {0}', table), commands);
}

function historyOfCommands(trace: Trace, title: TranslatableText, commands: readonly Command[]): History {
  const hasThreads = commands.some((command) => threadOf(trace, command) !== threadOf(trace, commands[0]));
  const steps = withoutMiddle(
    commands,
    (command) => sentAt(trace, command),
    (command) => describeCommand(trace, command, hasThreads),
  );
  return { kind: 'table', title, steps };
}

/** For each table that the commands of a line have used. One without a table leads to its key in Redis, or to its connection. O(commands). */
export function commandHistoriesAtLine(trace: Trace, isLine: (location: SourceLocation) => boolean, max: number): Histories {
  const atLine = commandsOf(trace).filter((command) => {
    const location = sourceLocation(trace, sourceOfCommand(trace, command));
    return command.role !== 'connect' && location !== null && isLine(location);
  });
  const tables = [...new Set(atLine.map((command) => tableOf(trace, command)))].filter((table) => table !== '');
  if (tables.length > 0) return { count: tables.length, things: tables.slice(0, max).map((table) => historyOfTable(trace, table)!) };
  const keyOf = ({ service, content }: Command): number | undefined => (service === 'Redis' ? content?.inputs[0] : undefined);
  const subjectOf = (command: Command): unknown => keyOf(command) || connectionKey(trace, command);
  const bySubject = Map.groupBy(commandsOf(trace), subjectOf);
  const groups = [...new Set(atLine.map(subjectOf))].map((subject) => bySubject.get(subject)!);
  const titleOf = ([first]: readonly Command[]): TranslatableText =>
    keyOf(first) ? translatableText('A key of Redis') : translatableText('A connection to {0}', first.service);
  return { count: groups.length, things: groups.slice(0, max).map((commands) => historyOfCommands(trace, titleOf(commands), commands)) };
}

/** From 1 within each thread, in the order of their first commands. The recorded ids only tell connections apart. */
const connectionNumbersOf = oncePerTrace((trace) => {
  const byThread = Map.groupBy(commandsOf(trace), (command) => threadOf(trace, command));
  const numbered = Array.from(byThread.values()).flatMap((commands) =>
    Array.from(new Set(commands.map((command) => connectionKey(trace, command))), (connection, at) => [connection, at + 1] as const),
  );
  return new Map(numbered);
});

/** `Postgres INSERT purchase took 2 ms, on connection 1, in transaction 3, in placeOrder` */
function describeCommand(trace: Trace, command: Command, hasThreads: boolean): HistoryStep {
  const [name, ns] = [nameOf(trace, command), endedAt(trace, command) - sentAt(trace, command)];
  const [task, transaction] = [callsOf(trace).byCommand.get(command)?.task ?? -1, transactionNumbersOf(trace).get(command)];
  const connection = translatableText('on connection {0}', String(connectionNumbersOf(trace).get(connectionKey(trace, command))));
  const parts: readonly TranslatableText[] = [
    !Number.isFinite(ns)
      ? translatableText('{0} has no response', name)
      : hasFailed(trace, command)
        ? translatableText('{0} failed after {1}', name, { ns })
        : translatableText('{0} took {1}', name, { ns }),
    hasThreads ? translatableText('{0} of {1}', connection, threadName(trace, threadOf(trace, command))) : connection,
    ...(transaction === undefined ? [] : [translatableText('in transaction {0}', String(transaction))]),
  ];
  const text = parts.reduce((a, b) => translatableText('{0}, {1}', a, b));
  return {
    timeNs: sentAt(trace, command),
    message: task < 0 ? text : translatableText('{0}, in {1}', text, functionName(nameOfTask(trace, task))),
    location: sourceLocation(trace, sourceOfCommand(trace, command)),
    task,
  };
}
