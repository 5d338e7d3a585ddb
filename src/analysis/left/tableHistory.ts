// Tells which commands have used a table, a key, a channel or a connection, in their order and with their outcomes.

import { type TranslatableText, translatableText } from '../../model/texts/translatableText.ts';
import type { Command } from '../../model/trace/commands.ts';
import type { SourceLocation } from '../../model/trace/sourceLocation.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { callsOf } from '../attribution/commandCalls.ts';
import { commandsOf, endedAt, hasFailed, nameOf, sentAt, tableOf, threadOf } from '../attribution/commandFacts.ts';
import { functionName } from '../findings/rule.ts';
import { commandsByTable, transactionNumbersOf } from '../services/tables.ts';
import { connectionNumberOf, connectionResourcesOf, dataResourcesOf, useOf } from '../shared/commandResources.ts';
import { lineOfUse } from '../shared/describeUses.ts';
import { outcomeOf } from '../shared/outcomes.ts';
import type { Resource } from '../shared/resource.ts';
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

/** For each table that the commands of a line have used. One without a table leads to its key or channel, or else to its connection. O(commands). */
export function commandHistoriesAtLine(trace: Trace, isLine: (location: SourceLocation) => boolean, max: number): Histories {
  const atLine = new Set(
    commandsOf(trace).filter((command) => {
      const location = command.role === 'connect' ? null : lineOfUse(trace, useOf(trace, command));
      return location !== null && isLine(location);
    }),
  );
  const tables = [...new Set(Array.from(atLine, (command) => tableOf(trace, command)))].filter((table) => table !== '');
  if (tables.length > 0) return { count: tables.length, things: tables.slice(0, max).map((table) => historyOfTable(trace, table)!) };
  if (atLine.size === 0) return { count: 0, things: [] };

  const isUsed = ({ uses }: Resource): boolean => uses.some(({ command }) => atLine.has(command!));
  const ofRedis = dataResourcesOf(trace).filter((resource) => resource.kind !== 'table' && isUsed(resource));
  const resources = ofRedis.length > 0 ? ofRedis : connectionResourcesOf(trace).filter(isUsed);
  const historyOf = (resource: Resource): History =>
    historyOfCommands(
      trace,
      titleOf(resource),
      resource.uses.map(({ command }) => command!),
    );
  return { count: resources.length, things: resources.slice(0, max).map(historyOf) };
}

function titleOf({ kind, name }: Resource): TranslatableText {
  if (kind === 'key') return translatableText('A key of Redis');
  return kind === 'channel' ? translatableText('A channel of Redis') : translatableText('A connection to {0}', name);
}

/** `Postgres INSERT purchase took 2 ms, on connection 1, in transaction 3, in placeOrder (rows affected: 1)` */
function describeCommand(trace: Trace, command: Command, hasThreads: boolean): HistoryStep {
  const [name, ns] = [nameOf(trace, command), endedAt(trace, command) - sentAt(trace, command)];
  const [task, transaction] = [callsOf(trace).byCommand.get(command)?.task ?? -1, transactionNumbersOf(trace).get(command)];
  const connection = translatableText('on connection {0}', connectionNumberOf(trace, command));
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
  const withCaller = task < 0 ? text : translatableText('{0}, in {1}', text, functionName(nameOfTask(trace, task)));
  const outcome = outcomeOf(trace, command);
  return {
    timeNs: sentAt(trace, command),
    message: outcome === null ? withCaller : translatableText('{0} ({1})', withCaller, outcome),
    location: lineOfUse(trace, useOf(trace, command)),
    task,
  };
}
