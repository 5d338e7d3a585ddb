// Describes commands for a finding: their lines, their calls, and the accesses that its picture shows.

import { type TextValue, type TranslatableText, translatableText } from '../../model/texts/translatableText.ts';
import type { Command, UserCall } from '../../model/trace/commands.ts';
import type { WaitIndex } from '../../model/trace/indexes.ts';
import { type SourceLocation, sourceLocation } from '../../model/trace/sourceLocation.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { exactNameOf } from '../activities/exactName.ts';
import { callsOf, sourceOfCommand } from '../attribution/commandCalls.ts';
import { nameOf, sentAt } from '../attribution/commandFacts.ts';
import { senderWithoutLine } from '../attribution/commandSenders.ts';
import { ownerAt } from '../attribution/owners.ts';
import { startsOf } from '../attribution/startedSpans.ts';
import type { Access } from '../findings/finding.ts';
import { functionName } from '../findings/rule.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import { callerOf, type Transaction, transactionsOf } from '../services/transactions.ts';
import { nameOfTask } from '../waitGraph/describeWaits.ts';

/** By each of its commands. */
export const transactionsByCommand: (trace: Trace) => ReadonlyMap<Command, Transaction> = oncePerTrace(
  (trace) => new Map(transactionsOf(trace).flatMap((each) => [each.begin, ...each.commands].map((command) => [command, each] as const))),
);

/** `UPDATE stock` */
export function statementName(trace: Trace, command: Command): string {
  return nameOf(trace, command).slice(command.service.length + 1);
}

/** The line of the user, or else that of the package which has sent it. */
export function lineOfCommand(trace: Trace, command: Command): SourceLocation | null {
  return senderWithoutLine(trace, command)?.location ?? sourceLocation(trace, sourceOfCommand(trace, command));
}

/** Adds the package that has sent a command to a message, unless the command has a line of the user. */
export function withSender(trace: Trace, message: TranslatableText, command: Command): TranslatableText {
  const sender = senderWithoutLine(trace, command);
  if (sender === null) return message;
  return sender.method === ''
    ? translatableText('{0} The package {1} sent it.', message, sender.package)
    : translatableText('{0} {1} in the package {2} sent it.', message, sender.method, sender.package);
}

/** The name of its request or test; null if it has none. */
export function activityOfCommand(trace: Trace, command: Command): string | null {
  const task = callerOf(trace, command);
  const { owner: ofStart, isDoubted } = startsOf(trace).get(command.span)!;
  const owner = task < 0 || isDoubted ? ofStart : ownerAt(trace, task, sentAt(trace, command));
  return owner && exactNameOf(trace, owner.span);
}

/** Its function, or else its statement. */
export function senderOf(trace: Trace, command: Command): TextValue {
  const task = callerOf(trace, command);
  return task < 0 ? statementName(trace, command) : functionName(nameOfTask(trace, task));
}

export function accessOfCommand(
  trace: Trace,
  command: Command,
  call: UserCall | undefined = callsOf(trace).byCommand.get(command),
): Access {
  const atNs = call === undefined || call.wait < 0 ? sentAt(trace, command) : timeInCall(trace, command, call.wait);
  return { task: call?.task ?? -1, atNs, location: lineOfCommand(trace, command), deed: statementName(trace, command) };
}

/** A library sends while the call waits. The step before the wait gets its first command and its reads, and the step after it the rest. */
function timeInCall(trace: Trace, command: Command, wait: WaitIndex): number {
  const { startNs, endNs } = trace.waits;
  if (sentAt(trace, command) <= startNs.at(wait)) return sentAt(trace, command);
  const first =
    callsOf(trace)
      .byWait.get(wait)
      ?.find(({ role }) => role !== 'connect') ?? command;
  const isEarly = command === first || command.role === 'read' || command.role === 'begin' || Number.isNaN(endNs.at(wait));
  return isEarly ? startNs.at(wait) - 1 : endNs.at(wait);
}

/** The commands that begin and end the transactions of these. */
export function transactionLimitsOf(trace: Trace, commands: readonly Command[]): readonly Command[] {
  const transactions = new Set(commands.flatMap((command) => transactionsByCommand(trace).get(command) ?? []));
  const limits = [...transactions].flatMap(({ begin, commands: later, ending }) =>
    ending === 'command' ? [begin, later.at(-1)!] : [begin],
  );
  const isAwaited = (each: Command): boolean => each.service === 'SQLite' || (callsOf(trace).byCommand.get(each)?.wait ?? -1) >= 0;
  return limits.filter((each) => !commands.includes(each) && isAwaited(each));
}
