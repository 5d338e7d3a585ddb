// Finds the two commands whose order decides.
//
// A run fails if a SELECT and an INSERT overtake an UPDATE of their table, and also if only the SELECT does. The reason could still be the
// time for which the UPDATE was held. So a control run holds it for as long, and keeps the SELECT behind it. That run must pass.
// Holding a harmless UPDATE also brings two requests side by side, so that they race at a later statement. So in another run the SELECT
// overtakes, but its answer is late, which parts the requests again. That run must fail.

import type { Overtaking, Plan } from '../../model/schedule/contract.ts';
import type { DecidingEvent, FailureExplanation } from '../../model/schedule/report.ts';
import { type TranslatableText, translatableText } from '../../model/texts/translatableText.ts';
import { haveSameOutcome, type Run } from '../run.ts';
import { type Delay, planOf } from '../shrink.ts';
import { type CommandAim, type LateWrite, planOfAim } from './aimCommands.ts';
import { findAnswer, findEffects, findSlowCause } from './causes.ts';
import { arrivesBefore, conflict, type OrderedCommand, orderedCommands, shareConnection } from './orderedCommands.ts';

export interface DecidingCommands {
  readonly failing: Run;
  readonly passing: Run;
  readonly story: FailureExplanation;
  readonly passingOrder: readonly DecidingEvent[];
}

/** A run, and the two commands in the order that it should have. */
interface Side {
  readonly run: Run;
  readonly first: OrderedCommand | undefined;
  readonly second: OrderedCommand | undefined;
}

export type RunPlan = (plan: Plan) => Promise<Run>;

/** The rival is late in the control, or it would race with what follows the held command, such as its COMMIT. */
const headStartMs = 300;
const maxControls = 4;

/** @param found - the run with `aim`, which differs from the baseline in passing. @returns null if no pair withstands its control */
export async function findDecidingCommands(aim: CommandAim, found: Run, run: RunPlan): Promise<DecidingCommands | null> {
  const sides = await ('delay' in aim ? controlLateWrite(aim, found, run) : controlOvertaking(aim, found, run));
  const ordered = sides.filter(hasItsOrder);
  const failing = ordered.find((side) => side.run.failure !== null);
  const passing = ordered.find((side) => side.run.failure === null);
  if (failing === undefined || passing === undefined) return null;
  return {
    failing: failing.run,
    passing: passing.run,
    story: explainCommands(eventOf(failing.first!), eventOf(failing.second!)),
    passingOrder: [eventOf(passing.first!), eventOf(passing.second!)],
  };
}

function hasItsOrder({ first, second }: Side): boolean {
  return first !== undefined && second !== undefined && arrivesBefore(first, second);
}

/** Each adds to a command who has sent it. */
export const senders = {
  firstRequest: (command: TranslatableText): TranslatableText => translatableText('{0} of the first request', command),
  secondRequest: (command: TranslatableText): TranslatableText => translatableText('{0} of the second request', command),
  otherThread: (command: TranslatableText): TranslatableText => translatableText('{0} of another process or thread', command),
};

export function explainCommands(first: DecidingEvent, second: DecidingEvent): FailureExplanation {
  const sentence = translatableText('It fails when {0} reaches the server before {1}.', first.text, second.text);
  return { sentence, order: [first, second], delays: [] };
}

/** For two statements that a trace shows. SQLite has no server to reach. */
export function explainStatements(first: DecidingEvent, second: DecidingEvent): FailureExplanation {
  const sentence = translatableText('It fails when {0} runs before {1}.', first.text, second.text);
  return { sentence, order: [first, second], delays: [] };
}

/** Bisects the conflicting commands that have overtaken the held one, for the first that changes the outcome. */
async function controlOvertaking(aim: Overtaking, found: Run, run: RunPlan): Promise<readonly Side[]> {
  const { seed } = found.schedule;
  const commands = orderedCommands(found.schedule);
  const held = commands.find(({ thread, step }) => thread.name === aim.thread && step.id === aim.id);
  if (held === undefined) return [];
  const countUpTo = (other: OrderedCommand): number => other.turn - held.turnsBefore;
  let rivals = commands.filter((other) => countUpTo(other) > 0 && other.turn < held.turn && conflict(held, other));
  let changed = found;
  while (rivals.length > 1) {
    const half = rivals.slice(0, rivals.length >> 1);
    const tried = await run(planOfAim(seed, { ...aim, count: countUpTo(half.at(-1)!) }));
    if (haveSameOutcome(tried, found)) changed = tried;
    rivals = changed === tried ? half : rivals.slice(half.length);
  }
  const [rival] = rivals;
  const minMs = findTwin(changed, held)?.thread.delays[aim.id];
  if (rival === undefined || minMs === undefined) return [];
  const overtaken = { run: changed, first: findTwin(changed, rival), second: findTwin(changed, held) };
  if (await needsLaterRace(overtaken, { ...aim, count: countUpTo(rival) }, run)) return [];
  const control = await run({ ...planOf(seed, [fallBehind(rival)]), overtaking: { ...aim, count: countUpTo(rival) - 1, minMs } });
  return [overtaken, { run: control, first: findTwin(control, held), second: findTwin(control, rival) }];
}

/** Whether the failure goes away if the sender of the rival falls behind once it has overtaken. */
async function needsLaterRace({ run: changed, first: rival }: Side, overtaking: Overtaking, run: RunPlan): Promise<boolean> {
  if (changed.failure === null || rival === undefined) return false;
  const id = findAnswer(rival, changed);
  if (id === undefined) return false;
  const lateAnswer = { thread: rival.thread.name, id, ms: headStartMs };
  const parted = await run({ ...planOf(changed.schedule.seed, [lateAnswer]), overtaking });
  return parted.failure === null;
}

/**
 * The rival is the last conflicting command before the late one that restores the outcome if it is even later.
 * Both swap their ids with their order, so their causes identify them.
 * A late answer holds up all callers of its connection, so only a command on another one can part them.
 */
async function controlLateWrite({ delay, command }: LateWrite, found: Run, run: RunPlan): Promise<readonly Side[]> {
  const held = findCaused(found, delay, command);
  if (held === undefined) return [];
  const elsewhere = orderedCommands(found.schedule).find((other) => other.turn > held.turn && !shareConnection(held, other));
  if (found.failure !== null && elsewhere !== undefined) {
    const parted = await run(planOf(found.schedule.seed, [delay, fallBehind(elsewhere)]));
    if (parted.failure === null) return [];
  }
  const effects = findEffects(held.thread, delay.id, found);
  const earlier = orderedCommands(found.schedule).filter(({ thread, turn }) => thread === held.thread && turn < held.turn);
  const rivals = earlier.filter((other) => conflict(held, other) && !effects.has(other.step.id));
  for (const rival of rivals.slice(-maxControls).reverse()) {
    const id = findSlowCause(rival);
    if (id === undefined) continue;
    const late = { thread: delay.thread, id, ms: held.step.atMs - rival.step.atMs + headStartMs };
    const tried = await run(planOf(found.schedule.seed, [delay, late]));
    const control = { run: tried, first: findCaused(tried, delay, held), second: findCaused(tried, late, rival) };
    if (hasItsOrder(control) && !haveSameOutcome(tried, found)) return [{ run: found, first: rival, second: held }, control];
  }
  return [];
}

function fallBehind({ thread, step }: OrderedCommand): Delay {
  return { thread: thread.name, id: step.id, ms: headStartMs };
}

function findTwin({ schedule }: Run, { thread, step, name }: OrderedCommand): OrderedCommand | undefined {
  return orderedCommands(schedule).find((each) => each.thread.name === thread.name && each.step.id === step.id && each.name === name);
}

/** The first command that follows from a late step, has the name of `model`, and is written in a callback of the same site. */
function findCaused({ schedule }: Run, delay: Delay, model: OrderedCommand): OrderedCommand | undefined {
  const writerOf = ({ writtenIn }: OrderedCommand): string | undefined => writtenIn?.split('.')[0];
  const alike = orderedCommands(schedule).filter((each) => each.name === model.name && writerOf(each) === writerOf(model));
  return alike.find((each) => each.thread.name === delay.thread && findSlowCause(each) === delay.id);
}

/** Only a trace knows its line. */
function eventOf({ thread, step, name }: OrderedCommand): DecidingEvent {
  return { thread: thread.name, lineage: step.lineage, text: translatableText('{0}', name), place: null };
}
