// Chooses which commands to hold until a conflicting one has overtaken them.
//
// One request sends SELECT stock and UPDATE stock. Later, another sends BEGIN and SELECT stock. That SELECT conflicts with the UPDATE and
// does not follow from its answer, so the UPDATE is held while two commands pass. A wrong guess only costs a run.
// Nothing overtakes on one connection, so there the step that leads to the write is late instead.

import type { Overtaking, Plan } from '../../model/schedule/contract.ts';
import type { ScheduledRun } from '../../model/schedule/schedule.ts';
import type { RowConflicts } from '../run.ts';
import { type Delay, planOf } from '../shrink.ts';
import { findEffects, findSlowCause } from './causes.ts';
import { conflict, keyOf, type OrderedCommand, orderedCommands, shareConnection, statementOf } from './orderedCommands.ts';

export interface LateWrite {
  readonly delay: Delay;
  /** In the run without delays. */
  readonly command: OrderedCommand;
}

type Hold = Overtaking | LateWrite;

/** `statements`: of the held command and of its rival. */
export type CommandAim = Hold & { readonly statements: readonly string[] };

type Conflict = (a: OrderedCommand, b: OrderedCommand) => boolean;

const max = { examined: 200, gapMs: 1000, commandsSinceRead: 100 };
/** The rival may come later than it did, as when it has to open a connection. */
const slackMs = 500;
const marginMs = 100;

export function planOfAim(seed: number, aim: Hold): Plan {
  return 'delay' in aim ? planOf(seed, [aim.delay]) : { seed, delays: {}, overtaking: aim };
}

/** The most promising first: writes of what was read before, other writes, and then reads; the nearest rival before the farthest. */
export function aimCommands(run: ScheduledRun, mayShareRow: RowConflicts = () => true): readonly CommandAim[] {
  const commands = orderedCommands(run.schedule);
  const areInConflict: Conflict = (a, b) => conflict(a, b) && mayShareRow(keyOf(a), keyOf(b));
  const afterRead = findWritesAfterRead(commands, areInConflict);
  const aims = new Map<string, { readonly rank: number; readonly distance: number; readonly aim: CommandAim }>();
  for (const held of representatives([...new Set([...afterRead, ...commands])])) {
    const passing = findIndependent(held, commands, run);
    const rivals = passing.filter((other) => areInConflict(held, other));
    if (rivals.length === 0) continue;
    for (const rival of new Set([rivals[0]!, rivals.at(-1)!])) {
      const hold = aimAt(held, rival, passing.indexOf(rival) + 1);
      const rank = Number(!afterRead.has(held)) + Number(held.onlyReads) + (rival === rivals[0] ? 0 : 2);
      const key = `${kindOf(held, commands)} ${statementOf(rival)} ${rank}`;
      if (hold === undefined || aims.has(key)) continue;
      aims.set(key, { rank, distance: rival.turn - held.turn, aim: { ...hold, statements: [held, rival].map(statementOf) } });
    }
  }
  return [...aims.values()].sort((a, b) => a.rank - b.rank || a.distance - b.distance).map(({ aim }) => aim);
}

/** The aims whose commands have another order in the two runs. */
export function findSwappedAims(aims: readonly CommandAim[], a: ScheduledRun, b: ScheduledRun): readonly CommandAim[] {
  const inA = orderedCommands(a.schedule).map(statementOf);
  const inB = orderedCommands(b.schedule).map(statementOf);
  return aims.filter(({ statements }) => {
    const isAimedAt = (statement: string): boolean => statements.includes(statement);
    return inA.filter(isAimedAt).join() !== inB.filter(isAimedAt).join();
  });
}

/** Whether the rival has not overtaken in the run with this aim, as when it came too late, or a pool has lent other connections. */
export function hasMissed(aim: CommandAim, { schedule }: ScheduledRun): boolean {
  if ('delay' in aim) return false;
  const [heldStatement, rivalStatement] = aim.statements;
  const commands = orderedCommands(schedule);
  const held = commands.find((each) => each.step.id === aim.id && statementOf(each) === heldStatement);
  if (held === undefined) return true;
  return !commands.some((each) => statementOf(each) === rivalStatement && held.turnsBefore < each.turn && each.turn < held.turn);
}

/** Unlike the writes of a seed, these may rely on what was read. A commit is left out, because its write is the better explanation. */
function findWritesAfterRead(commands: readonly OrderedCommand[], areInConflict: Conflict): ReadonlySet<OrderedCommand> {
  const followsRead = (write: OrderedCommand, at: number): boolean =>
    commands.slice(Math.max(0, at - max.commandsSinceRead), at).some((read) => read.onlyReads && areInConflict(read, write));
  return new Set(commands.filter((command, at) => !command.onlyCommits && followsRead(command, at)));
}

function aimAt(held: OrderedCommand, rival: OrderedCommand, count: number): Hold | undefined {
  const thread = held.thread.name;
  const canOvertake = !held.isShared || !shareConnection(held, rival);
  const maxMs = Math.max(gapMs(held, rival), realGapMs(held, rival)) + slackMs;
  if (canOvertake) return { thread, id: held.step.id, count, minMs: 0, maxMs };
  const id = findSlowCause(held);
  return id === undefined ? undefined : { delay: { thread, id, ms: gapMs(held, rival) + marginMs }, command: held };
}

/** Each name gets its share, so that a long preparation leaves room for the rest. */
function representatives(commands: readonly OrderedCommand[]): readonly OrderedCommand[] {
  const byName = Map.groupBy(commands, ({ name }) => name);
  const share = Math.ceil(max.examined / byName.size);
  return [...byName.values()].flatMap((alike) => alike.slice(0, share)).slice(0, max.examined);
}

/** The command before it tells the second UPDATE of a transaction from the first. */
function kindOf({ name, thread, socket, turn }: OrderedCommand, commands: readonly OrderedCommand[]): string {
  const previous = commands.findLast((other) => other.turn < turn && other.thread === thread && other.socket === socket);
  return `${thread.name} ${previous?.name} ${name}`;
}

function gapMs(earlier: OrderedCommand, later: OrderedCommand): number {
  return earlier.thread === later.thread ? later.step.atMs - earlier.step.atMs : realGapMs(earlier, later);
}

/** Unlike virtual time, it includes computing, such as the hash of a password. */
function realGapMs(earlier: OrderedCommand, later: OrderedCommand): number {
  return Math.max(0, (later.step.dateMs ?? 0) - (earlier.step.dateMs ?? 0));
}

/** The later commands that could be sent while this one is held. */
function findIndependent(held: OrderedCommand, commands: readonly OrderedCommand[], run: ScheduledRun): readonly OrderedCommand[] {
  const effects = findEffects(held.thread, held.step.id, run);
  const later = commands.filter((other) => other.turn > held.turn && gapMs(held, other) < max.gapMs);
  return later.filter(({ thread, step }) => (thread === held.thread ? !effects.has(step.id) : thread.epochMs < (held.step.dateMs ?? 0)));
}
