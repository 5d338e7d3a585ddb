// Finds the message or timer that started a failing call while the code that had sent or set it was not done yet.
//
//     POST /orders   BEGIN ── INSERT ── send ─────────── COMMIT
//     job                                  └── SELECT ── fails

import { functionCodes, handlerCodes, spanCode, taskCode } from '../../model/codes.ts';
import { translatableText } from '../../model/texts/translatableText.ts';
import { shortLocation, sourceLocation } from '../../model/trace/sourceLocation.ts';
import { waitAt } from '../../model/trace/taskHistory.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { isUserCall, isUserTask } from '../../model/userCode.ts';
import { exactNameOf } from '../activities/exactName.ts';
import { findAncestor } from '../ancestors.ts';
import { causesOfActivity } from '../attribution/handoffs.ts';
import { endingTimer } from '../attribution/libraryWaits.ts';
import { tasksOfActivity } from '../attribution/owners.ts';
import { nearestUserCode } from '../blocks/nearestUserCode.ts';
import { functionName } from '../findings/rule.ts';
import { connectionResourcesOf } from '../shared/commandResources.ts';
import { activityOfUse, deedOf, lineOfUse } from '../shared/describeUses.ts';
import { nameOfTask } from '../waitGraph/describeWaits.ts';
import { type Fact, factOfUses } from './fact.ts';
import type { Failure } from './failures.ts';

export function findEarlyStarts(trace: Trace, failure: Failure): readonly Fact[] {
  return [findEarlyMessage(trace, failure), findEarlyTimer(trace, failure)].filter((fact) => fact !== undefined);
}

/** Most senders are still open for a moment, so the fact needs a write or a commit that the sender had not completed. */
function findEarlyMessage(trace: Trace, { activity, startNs }: Failure): Fact | undefined {
  const { kind } = trace.spans;
  if (!handlerCodes.has(kind[activity]) || kind[activity] === spanCode.rpc) return undefined;
  const { owner, send } = causesOfActivity(trace, activity)[0] ?? {};
  const sentAt = send && (sourceLocation(trace, send.fact.source) ?? nearestUserCode(trace, send.fact.task, send.fact.timeNs).location);
  if (!owner || !sentAt) return undefined;

  // A library of queues keeps its jobs in Redis, so a write there can be the send itself.
  const [open] = connectionResourcesOf(trace)
    .filter(({ name }) => name !== 'Redis')
    .flatMap(({ uses }) =>
      uses.filter(({ command, endNs }) => endNs > startNs && (command!.role === 'write' || command!.role === 'commit')),
    )
    .filter((use) => use.task >= 0 && activityOfUse(trace, use) === owner.span)
    .sort((a, b) => a.startNs - b.startNs);
  const openAt = open && lineOfUse(trace, open);
  if (!openAt) return undefined;

  const sender = exactNameOf(trace, owner.span);
  const message = translatableText(
    'The message from {0} started it before its sender {1} had completed {2} at {3}.',
    shortLocation(sentAt),
    sender,
    deedOf(trace, open),
    shortLocation(openAt),
  );
  const fact = factOfUses(trace, message, open, [open]);
  const handler = tasksOfActivity(trace, activity)[0] ?? -1;
  const start = { task: handler, atNs: trace.tasks.createdNs.at(handler), location: null, deed: translatableText('has started') };
  return fact && { ...fact, kind: 'start', location: sentAt, atNs: startNs, accesses: [start, ...fact.accesses] };
}

/** For an error in the callback of a timeout, whose creator was waiting for something else. */
function findEarlyTimer(trace: Trace, { task, endNs }: Failure): Fact | undefined {
  const { tasks, waits, slices } = trace;
  const timer = findAncestor(trace, task, (at) => !functionCodes.has(tasks.kind[at]));
  if (tasks.kind[timer] !== taskCode.timer || !isUserCall(trace, timer)) return undefined;
  const creator = tasks.parent[timer];
  const firedNs = slices.startNs.at(tasks.lastSlice[timer]);
  const wait = creator >= 0 && isUserTask(trace, creator) ? waitAt(trace, creator, firedNs) : -1;
  const isOpen = wait >= 0 && waits.startNs.at(wait) < firedNs && endingTimer(trace, wait) !== timer;
  const setAt = sourceLocation(trace, tasks.source[timer]);
  const waitsAt = isOpen ? sourceLocation(trace, waits.source[wait]) : null;
  // An `await` at the line of the timer waits for that timer.
  if (setAt === null || waitsAt === null || (setAt.file === waitsAt.file && setAt.line === waitsAt.line)) return undefined;

  const name = functionName(nameOfTask(trace, creator));
  return {
    kind: 'start',
    message: translatableText(
      'The timer from {0} started it while {1}, which had set that timer, was still waiting at {2}.',
      shortLocation(setAt),
      name,
      shortLocation(waitsAt),
    ),
    location: waitsAt,
    atNs: firedNs,
    accesses: [
      { task: creator, atNs: waits.startNs.at(wait), location: waitsAt, deed: translatableText('began to wait') },
      { task, atNs: endNs, location: setAt, deed: translatableText('fails') },
    ],
  };
}
