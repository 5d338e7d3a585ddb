// Says how a replay compares with its recording. It claims an order only for what the scheduler has controlled.

import { type Divergence, findDivergence } from '../../explore/divergence.ts';
import type { Run } from '../../explore/run.ts';
import { isSavedAs, noFailure } from '../../explore/savedErrors.ts';
import { maxSteps, userSteps } from '../../model/schedule/schedule.ts';
import type { ScheduleFile } from '../../model/schedule/scheduleFile.ts';
import type { OutsideServer } from '../../model/schedule/servers.ts';
import { formatCount } from '../../text/format.ts';
import { translateText } from '../../text/translate.ts';
import { printable } from '../terminal/printable.ts';

export function describeReplay(file: ScheduleFile, run: Run, servers: readonly OutsideServer[]): string {
  const { failure } = run;
  const divergence = findDivergence(file, run.schedule);
  const keptTurns = countKeptTurns(file, run);
  const uncontrolled = listUncontrolled(run, servers, keptTurns);
  const hadPassed = file.failure.signature === noFailure.signature;
  // A process that is ended by another one may get less far.
  const hasKeptOrder = !divergence?.found && !run.hasLeftSchedule;
  const difference = findDifference(file, run);
  const isSame = hasRecordedSignature(file, run) && difference === null && hasKeptOrder;
  if (uncontrolled.length === 0) {
    if (hadPassed && failure === null && divergence === null) return 'The same run, in the same order. It passed.';
    if (isSame) return `The same failure, in the same order: ${printable(failure!.error)}`;
  }
  const outcome = failure === null ? 'It passed.' : `${isSame ? 'The same failure' : nameOtherFailure(file, run)}: ${failure.error}`;
  const commands = keptTurns > 1 ? [describeKeptTurns(keptTurns, run)] : [];
  const lines = [outcome, ...commands, ...(divergence === null ? [describeKeptOrder(run, uncontrolled)] : describeDivergence(divergence))];
  if (difference !== null) lines.push(difference);
  if (file.usesRealServer)
    lines.push('The replay is not exact: it has the real date, because the clock of a real server cannot be set back.');
  if (failure === null) lines.push('To check that no other order fails, run "trace-concurrency explore" again.');
  return lines.map(printable).join('\n');
}

function hasRecordedSignature(file: ScheduleFile, { failure }: Run): boolean {
  return failure !== null && isSavedAs(file.failure.signature, failure.signature);
}

function nameOtherFailure(file: ScheduleFile, run: Run): string {
  if (file.failure.signature === noFailure.signature) return 'A failure';
  return hasRecordedSignature(file, run) ? 'A similar failure' : 'Another failure';
}

/** Why a failure with the recorded signature may be another one; null if there is no such reason. */
function findDifference(file: ScheduleFile, run: Run): string | null {
  if (!hasRecordedSignature(file, run)) return null;
  const differs = (part: 'details' | 'place'): boolean => file.failure[part] !== undefined && file.failure[part] !== run.failure![part];
  if (differs('place')) return 'Its error comes from another line than in the recording.';
  if (differs('details')) return 'It ended in the same way as the recording, but its output is different.';
  const mayHaveOtherValues = file.failure.details === undefined && file.usesRealServer && run.failure!.details !== undefined;
  return mayHaveOtherValues ? 'The values in its output were not compared with the recording.' : null;
}

function describeKeptTurns(count: number, { schedule }: Run): string {
  const kept = `${formatCount(count)} commands were sent in their recorded order.`;
  const all = schedule.threads.flatMap(({ turns = {} }) => Object.values(turns));
  const early = all.filter(({ number, unanswered }) => number <= count && unanswered.length > 0).length;
  if (early === 0) return kept;
  return `${kept} ${formatCount(early)} of them were sent before an earlier one had its reply, so the server may have run them in another order.`;
}

/** 0 unless each recorded command has had its turn, after all the answers that it had followed then. */
function countKeptTurns(file: ScheduleFile, { schedule }: Run): number {
  const areKept = file.threads.flatMap(({ name, turns = {} }) => {
    const replayed = schedule.threads.find((thread) => thread.name === name)?.turns ?? {};
    return Object.entries(turns).map(
      ([id, { number, unanswered }]) =>
        replayed[id]?.number === number && replayed[id].unanswered.every((turn) => unanswered.includes(turn)),
    );
  });
  return areKept.includes(false) ? 0 : areKept.length;
}

function listUncontrolled({ schedule, uncontrolled = [] }: Run, servers: readonly OutsideServer[], keptTurns: number): readonly string[] {
  const isCut = schedule.threads.some(({ steps }) => steps.length >= maxSteps);
  return [
    ...servers.map(({ address }) => `the data and the order of ${keptTurns > 1 ? 'other ' : ''}commands in ${address}`),
    ...uncontrolled.map((name) => `the callbacks of ${name}`),
    ...(isCut ? [`the callbacks after the first ${formatCount(maxSteps)}`] : []),
  ];
}

function describeKeptOrder({ schedule, hasLeftSchedule }: Run, uncontrolled: readonly string[]): string {
  if (hasLeftSchedule) return 'The replay left the recorded order, and the program continued in its own.';
  const hasSeveralThreads = schedule.threads.filter((thread) => userSteps(thread).length > 0).length > 1;
  const open = hasSeveralThreads ? [...uncontrolled, 'the order between threads, beyond their messages'] : uncontrolled;
  if (open.length === 0) return 'All recorded callbacks ran in their order.';
  return `The recorded callbacks kept their order, but the replay did not control ${open.join(', or ')}.`;
}

function describeDivergence({ step, steps, expected, found, otherData }: Divergence): readonly string[] {
  return [
    `The run differs from the recording at callback ${formatCount(step)} of ${formatCount(steps)}.`,
    `  Recorded: ${translateText(expected.text)}`,
    `  Now: ${found === null ? 'the thread ends' : translateText(found.text)}`,
    ...(otherData === null ? [] : [`  Before that, the bytes are different when ${translateText(otherData.text)}.`]),
  ];
}
