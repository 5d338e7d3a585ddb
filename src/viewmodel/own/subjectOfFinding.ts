// Says which calls the picture of a finding has, and what it marks in them.
//
//     a race       the calls that share the state        a note for each read and write
//     a deadlock   the parties of its cycle              a note for each lock that they get and want
//     a failure    the call, and those that led to it    its last step
//     an error     the calls that it has passed          a note where it is thrown, and where it is caught

import { ancestorsUpTo } from '../../analysis/ancestors.ts';
import type { Evidence, Finding, LockCall, Party } from '../../analysis/findings/finding.ts';
import { ruleOf } from '../../analysis/rules/allRules.ts';
import { areLocksNamed, lockNameOf } from '../../analysis/steps/lockNames.ts';
import type { RowSubject } from '../../layout/rows/rowLayout.ts';
import { eventCode, functionCodes, markCode } from '../../model/codes.ts';
import type { Column, TaskIndex } from '../../model/trace/indexes.ts';
import { taskEnd } from '../../model/trace/taskHistory.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { isUserCall, isUserTask } from '../../model/userCode.ts';
import { formatCount } from '../../text/format.ts';
import { t, translateText } from '../../text/translate.ts';

type Notes = NonNullable<RowSubject['notes']>;

/** More lanes would not fit a view. */
const maxEvidence = 32;
/** Further callers would push the failed call out of view. */
const maxCallers = 4;
/** A request of the timeline may have no more notes, and no more calls. */
const maxListed = 100;

/** Whether it is a race, a deadlock, or a failure or an error in a call of the user. Any other finding is shown among all lanes. */
export function hasPicture(trace: Trace, finding: Finding): boolean {
  const hasSeveralCalls = isAboutOrder(finding) && tasksOf(trace, finding).length > 1;
  const hasErrorInCall = finding.errorSteps?.some(({ task }) => isUserCall(trace, task)) === true;
  return hasSeveralCalls || hasErrorInCall || failedCallsOf(trace, finding).length > 0;
}

export function subjectOfFinding(trace: Trace, finding: Finding): RowSubject {
  const parties = partiesOf(finding);
  const notes = [...notesOfAccesses(finding), ...notesOfLocks(parties)].slice(0, maxListed);
  const waiters = parties.map(({ task, wants }) => wants?.task ?? task!);
  const isInOneThread = new Set(waiters.map((task) => trace.tasks.thread[task])).size === 1;
  const nameOf = ({ name }: Party): { name?: string } => (isInOneThread && typeof name === 'string' ? { name } : {});
  const cycle = waiters.map((task, at) => ({ task, waitsFor: parties[(at + 1) % parties.length].task!, ...nameOf(parties[at]) }));
  const ofCycle = [...parties.map(({ task }) => task!), ...waiters];
  const failedCalls = isAboutOrder(finding) ? [] : failedCallsOf(trace, finding);
  const ofError = finding.errorSteps?.map(({ task }) => task) ?? [];
  const own = [ofCycle, ofError, failedCalls].find(({ length }) => length > 0) ?? tasksOf(trace, finding);
  const callers = failedCalls.length > 0 ? callersOf(trace, failedCalls[0]) : [];
  const tasks = [...new Set([...own, ...callers])].slice(0, maxListed);
  const failed = isFailure(finding) ? own.slice(0, maxListed) : [];
  return {
    kind: 'task',
    index: tasks[0],
    calls: [{ name: '', tasks }],
    notes,
    finding: { failed, cycle, isError: finding.severity === 'error' },
  };
}

/** −1 if it has none. */
export function taskOfEvidence(trace: Trace, row: Evidence): TaskIndex {
  return row.kind === 'task' ? row.index : (trace[`${row.kind}s`].task as Column<number>)[row.index];
}

function isFailure(finding: Finding): boolean {
  return finding.severity === 'error' && ruleOf(finding).causes !== undefined;
}

function isAboutOrder(finding: Finding): boolean {
  return ruleOf(finding).isAboutOrder === true || finding.accesses !== undefined;
}

/** Only those of the user's code. */
function failedCallsOf(trace: Trace, finding: Finding): readonly TaskIndex[] {
  const isCall = (task: TaskIndex): boolean => isUserTask(trace, task) && trace.tasks.lastSlice[task] >= 0;
  return isFailure(finding) ? tasksOf(trace, finding).filter(isCall) : [];
}

function tasksOf(trace: Trace, { evidence, accesses = [] }: Finding): readonly TaskIndex[] {
  // Node.js reports a rejection after the callback that has run last, which may have no part in it.
  const isReport = ({ kind, index }: Evidence): boolean =>
    kind === 'event' && trace.events.kind[index] === eventCode.mark && trace.events.detail[index] === markCode.unhandledRejection;
  const tasks = evidence.slice(0, maxEvidence).flatMap((row) => (isReport(row) ? [] : taskOfEvidence(trace, row)));
  return [...new Set([...tasks, ...accesses.map(({ task }) => task)])].filter((task) => task >= 0);
}

/** None unless each can have a lane. */
function partiesOf({ cycle = [] }: Finding): readonly Party[] {
  return cycle.length <= maxEvidence && cycle.every(({ task }) => task !== undefined) ? cycle : [];
}

/** From the innermost: the functions whose calls have started it, and whatever else was in progress until its end. */
function callersOf(trace: Trace, call: TaskIndex): readonly TaskIndex[] {
  const creators = ancestorsUpTo(trace, call, () => false).slice(1);
  const firstCallback = creators.findIndex((task) => !functionCodes.has(trace.tasks.kind[task]));
  const hasStarted = (task: TaskIndex, at: number): boolean => isUserCall(trace, task) && (firstCallback < 0 || at < firstCallback);
  const outlasts = (task: TaskIndex): boolean => isUserTask(trace, task) && taskEnd(trace, task) >= taskEnd(trace, call);
  return creators.filter((task, at) => hasStarted(task, at) || outlasts(task)).slice(0, maxCallers);
}

export function notesOfAccesses({ accesses = [], errorSteps = [] }: Pick<Finding, 'accesses' | 'errorSteps'>): Notes {
  return [...accesses, ...errorSteps]
    .slice(0, maxListed)
    .map(({ deed, ...access }) => ({ ...access, text: typeof deed === 'string' ? deed : translateText(deed) }));
}

/** The locks have the same names as in the details of the finding. */
function notesOfLocks(parties: readonly Party[]): Notes {
  const hasNames = areLocksNamed(parties);
  const nameOf = ({ lock, call }: LockCall): string => (hasNames ? lockNameOf(call) : t('lock {0}', formatCount(lock)));
  const noteOf = ({ task, atNs, location }: LockCall, text: string): Notes =>
    task === undefined || atNs === undefined ? [] : [{ task, atNs, location, text }];
  return parties.flatMap(({ holds, wants }) => [
    ...(holds === null ? [] : noteOf(holds, t('gets {0}', nameOf(holds)))),
    ...(wants === null ? [] : noteOf(wants, t('wants {0}', nameOf(wants)))),
  ]);
}
