// Follows the answer of a service to its command, and to the commands that have changed its rows.

import { countBefore } from '../../../model/columns/binarySearch.ts';
import type { Command } from '../../../model/trace/commands.ts';
import type { ValueIndex } from '../../../model/trace/values.ts';
import { commandsOf, nameOf, sentAt, tableOf, threadOf } from '../../attribution/commandFacts.ts';
import { conflictOfCommands } from '../../databases/conflicts.ts';
import { rowOfTaskAt } from '../../values/flows.ts';
import type { Change } from '../../values/places.ts';
import type { ValueLog } from '../../values/valueLog.ts';
import { inputsOf } from './operands.ts';
import { changeByCall } from './outside.ts';
import type { Criterion, Slicer } from './slicer.ts';

const maxNeighbors = 16;
const maxScannedCommands = 500;

export function followCommand(log: ValueLog, { row }: Criterion, command: Command, isKnown: boolean, slicer: Slicer): true {
  const { trace } = log;
  const [all, own, table] = [commandsOf(trace), rowOfCommand(log, command), tableOf(trace, command)];
  const position = countBefore(all.length, (each) => sentAt(trace, all[each]) < sentAt(trace, command));
  // Another read of the table shows what a call has known.
  const isRelevant = (each: Command): boolean =>
    (each.role === 'read' && command.role === 'read') || conflictOfCommands(trace, each, command) !== 'none';
  const onTable = (from: number, to: number): readonly Command[] =>
    all
      .slice(Math.max(0, from), to)
      .filter((each) => each !== command && each.peer === command.peer && tableOf(trace, each) === table && isRelevant(each));
  // The key of these changes is the name of their command.
  const asChanges = (commands: readonly Command[]): readonly Change[] =>
    commands.flatMap((each) => {
      const call = rowOfCommand(log, each);
      return call < 0 ? [] : { ...changeByCall(log, call), key: nameOf(trace, each) };
    });
  const earlier = asChanges(onTable(position - maxScannedCommands, position).slice(-maxNeighbors));
  const later = asChanges(onTable(position, position + maxScannedCommands).slice(0, maxNeighbors));
  slicer.step({ type: 'command', kind: 'command', from: own < 0 ? row : own, command, isKnown, earlier });
  // A command of the same name only reads as well. Without a table, as in Redis, only the key connects two commands.
  const keyOf = (call: ValueIndex): ValueIndex => (call < 0 ? -1 : log.operandAt(call, log.spotOf(call).keySpot));
  const isWrite = (each: Change): boolean =>
    each.key !== nameOf(trace, command) && (table !== '' || log.isSame(keyOf(each.row), keyOf(own)));
  const source = earlier.findLast(isWrite);
  const changes = [...earlier, ...later].filter((each) => isWrite(each) && log.threadOf(each.row) === threadOf(trace, command));
  const state = `service ${command.peer} ${table || log.previewOf(keyOf(own))}`;
  if (own >= 0) slicer.read({ row: own, of: 'service', state, changes, source: changes.includes(source!) ? source : undefined });
  for (const each of source === undefined ? [] : inputsOf(log, source.row)) slicer.depend(each, 'data', { rank: 8 });
  return true;
}

/** The awaited expression that has caused a command; −1 if unknown. */
function rowOfCommand(log: ValueLog, command: Command): ValueIndex {
  const { task = -1, wait = -1 } = command.answered ?? {};
  const row = wait < 0 ? -1 : rowOfTaskAt(log, task, log.trace.waits.startNs.at(wait));
  return row >= 0 && log.spotOf(row).use === 'awaited' ? row : -1;
}
