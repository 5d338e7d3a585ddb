// Explains a deadlock that the database has reported, with the transactions of its cycle.
//
// The server only names the *victim*: the statement that it aborted. Each *member* of the cycle is a transaction that holds one row and
// wants another.
//
//     transaction 1: UPDATE a, UPDATE b      the second statement is the victim, and wants b
//     transaction 2: UPDATE b, UPDATE a      holds b. Its second statement has no response, and wants a, which transaction 1 holds
//
// The search follows the holders from the victim until it returns to the victim's transaction. If the keys show no holder, as with a foreign
// key, the other member is presumed to be the statement that waited longest beside the victim.

import { translatableText } from '../../../model/texts/translatableText.ts';
import type { Command } from '../../../model/trace/commands.ts';
import type { Trace } from '../../../model/trace/trace.ts';
import { callsOf, sourceOfCommand } from '../../attribution/commandCalls.ts';
import { commandsOf, endedAt, sentAt, threadOf } from '../../attribution/commandFacts.ts';
import { limited } from '../../cutSearches.ts';
import { type Evidence, findingId, type LockCall, type Party } from '../../findings/finding.ts';
import type { Found } from '../../findings/rule.ts';
import { callerOf } from '../../services/transactions.ts';
import { nameOfTask } from '../../waitGraph/describeWaits.ts';
import {
  accessOfCommand,
  activityOfCommand,
  lineOfCommand,
  senderOf,
  statementName,
  transactionLimitsOf,
  transactionsByCommand,
} from '../describeCommands.ts';
import { callersOf } from '../races/callers.ts';
import { wasRetried } from './retriedCommands.ts';
import { blockersOf } from './rowLocks.ts';

interface Member {
  /** The statement that locked the row which the previous member wants. It is undefined if that is unknown. */
  readonly holds: Command | undefined;
  readonly wants: Command;
}

const deadlockErrors: Partial<Record<Command['service'], string>> = { Postgres: '40P01', MySQL: 'error 1213' };
const sameOrder = translatableText('Lock rows and tables in the same order in every transaction, for example by sorting their keys.');
const maxLines = 10;
const maxMembers = 8;

/** Returns one finding for each source line whose statements were aborted. Each finding takes O(commands). */
export function findServerDeadlocks(trace: Trace): readonly Found[] {
  const victims = commandsOf(trace).filter(({ service, span }) => trace.strings[trace.spans.detail[span]] === deadlockErrors[service]);
  const byLine = Map.groupBy(victims, (victim) => sourceOfCommand(trace, victim));
  return limited(trace, [...byLine.values()], maxLines, 'deadlocks of databases').map((alike) => describe(trace, alike));
}

/** Returns the members of the cycle, starting with the victim, or undefined if the locks do not lead back to the victim. */
function cycleOf(trace: Trace, victim: Command): readonly Member[] | undefined {
  const transactions = transactionsByCommand(trace);
  const others: Member[] = [];
  for (let wants: Command | undefined = victim; wants !== undefined && others.length < maxMembers;) {
    const holders: readonly Command[] = blockersOf(trace, wants).map(({ held }) => held.command);
    const ofVictim = holders.find((each) => transactions.get(each) === transactions.get(victim));
    if (ofVictim !== undefined) return [{ holds: ofVictim, wants: victim }, ...others];
    const [holds] = holders;
    const later = transactions.get(holds)?.commands.filter((each) => sentAt(trace, each) > sentAt(trace, holds)) ?? [];
    wants = longestBeside(trace, victim, later);
    if (wants !== undefined) others.push({ holds, wants });
  }
  return undefined;
}

function presumedCycleOf(trace: Trace, victim: Command): readonly Member[] {
  const isElsewhere = (each: Command): boolean =>
    each.connection !== victim.connection || threadOf(trace, each) !== threadOf(trace, victim);
  const candidates = commandsOf(trace).filter((each) => each.service === victim.service && each.peer === victim.peer && isElsewhere(each));
  const other = longestBeside(trace, victim, candidates);
  const hasWaitedToo = other !== undefined && 2 * overlapOf(trace, victim, other) > overlapOf(trace, victim, victim);
  return (hasWaitedToo ? [victim, other] : [victim]).map((wants) => ({ holds: undefined, wants }));
}

function longestBeside(trace: Trace, victim: Command, commands: readonly Command[]): Command | undefined {
  const beside = commands.filter((each) => overlapOf(trace, victim, each) > 0);
  return beside.sort((a, b) => overlapOf(trace, victim, b) - overlapOf(trace, victim, a)).at(0);
}

function overlapOf(trace: Trace, a: Command, b: Command): number {
  return Math.min(endedAt(trace, a), endedAt(trace, b)) - Math.max(sentAt(trace, a), sentAt(trace, b));
}

function describe(trace: Trace, victims: readonly Command[]): Found {
  const [victim] = victims;
  const proven = cycleOf(trace, victim);
  const members = proven ?? presumedCycleOf(trace, victim);
  const commands = members.flatMap(({ holds, wants }) => [...(holds === undefined ? earlierOf(trace, wants) : [holds]), wants]);
  const location = lineOfCommand(trace, victim);
  const task = callerOf(trace, victim);
  const evidence = members.map(({ wants }) => evidenceOf(trace, wants));
  return {
    id: findingId('serverDeadlock', location, victim.service),
    // The server has ended the deadlock, so it need not fail the run.
    severity: victims.length <= maxLines && victims.every((each) => wasRetried(trace, each)) ? 'information' : 'warning',
    name: task < 0 ? '' : nameOfTask(trace, task),
    location,
    count: victims.length,
    message: messageOf(trace, members, proven !== undefined),
    suggestion: proven === undefined ? translatableText('{0} A foreign key also locks the row that it refers to.', sameOrder) : sameOrder,
    ...(members.length > 1 && { cycle: members.map((_, at) => partyOf(trace, members, at)) }),
    related: [],
    evidence,
    explains: members.flatMap(({ wants }) => waitsFor(trace, wants)),
    accesses: [...commands, ...transactionLimitsOf(trace, commands)].map((each) => accessOfCommand(trace, each)),
  };
}

/** Returns the last statements before this one in its transaction. Any of them can have taken the lock. */
function earlierOf(trace: Trace, command: Command): readonly Command[] {
  const all = transactionsByCommand(trace).get(command)?.commands ?? [];
  return all.slice(0, Math.max(0, all.indexOf(command))).slice(-maxMembers);
}

function messageOf(trace: Trace, members: readonly Member[], isProven: boolean): Found['message'] {
  const [victim, other] = members.map(({ wants }) => wants);
  const aborted = translatableText('Deadlock in {0}: the server aborted {1}.', victim.service, statementName(trace, victim));
  if (isProven) return translatableText('{0} It was in a cycle of {1} transactions.', aborted, { count: members.length });
  if (other === undefined) return translatableText('{0} The other transaction is unknown.', aborted);
  return translatableText('{0} The other statement was probably {1}.', aborted, statementName(trace, other));
}

function partyOf(trace: Trace, members: readonly Member[], position: number): Party {
  const { holds, wants } = members[position];
  const lockOf = (command: Command, holder: number): LockCall => ({
    lock: (holder % members.length) + 1,
    call: statementName(trace, command),
    location: lineOfCommand(trace, command),
  });
  return {
    name: senderOf(trace, wants),
    activity: activityOfCommand(trace, wants),
    holds: holds === undefined ? null : lockOf(holds, position),
    wants: lockOf(wants, position + 1),
    location: lineOfCommand(trace, wants),
  };
}

/** Returns the waits of the function that sent the command, and the waits of its callers. */
function waitsFor(trace: Trace, command: Command): readonly Evidence[] {
  const call = callsOf(trace).byCommand.get(command);
  const callers = call === undefined ? [] : callersOf(trace, call, sentAt(trace, command));
  return callers.filter(({ isWaiting }) => isWaiting).map(({ wait }) => ({ kind: 'wait', index: wait }));
}

function evidenceOf(trace: Trace, command: Command): Evidence {
  const wait = callsOf(trace).byCommand.get(command)?.wait ?? -1;
  return wait < 0 ? { kind: 'span', index: command.span } : { kind: 'wait', index: wait };
}
