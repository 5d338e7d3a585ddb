// Checks the user's predicates on the states of the nodes: in this run, and in every order that its messages allow.

import { type TranslatableText, translatableText } from '../../model/texts/translatableText.ts';
import { describeAbsentFields } from '../../model/trace/fieldsRead.ts';
import { describeUnknownName, watchMissedNames } from '../../model/trace/missedNames.ts';
import type { Invariant } from '../../model/trace/nodes.ts';
import { runsOf } from '../../model/trace/runs.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { describeUnknownReads, UnknownReads } from '../../model/trace/unknownStates.ts';
import { traceHas } from '../coverage.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import { partWithNodes } from '../runContacts.ts';
import { verdictOf } from '../simulation.ts';
import { hasUnseenSockets } from '../unseenSockets.ts';
import { graphOf } from './graphOf.ts';
import { findAbsentFields, findSharedNames } from './invariantNames.ts';
import { type GlobalState, type Lattice, latticeOf, pointsOf, stateAt, visitCuts, visitRun } from './searchCuts.ts';
import { pointsOfVerdict } from './verdictCut.ts';

export interface InvariantResult {
  readonly name: string;
  /** `possible`: violated only in another order. `broken`: the predicate threw, returned no boolean, or read a name that no node has. */
  readonly result: 'violated' | 'possible' | 'holds' | 'unknown' | 'broken';
  /** The number of cuts on which it was evaluated. */
  readonly cuts: number;
  readonly message: TranslatableText;
  /** Of the earliest violation: the last change of each node, the latest first. */
  readonly points: readonly number[];
  /** Set for the verdict of a simulated run: what the picture says at its point. */
  readonly label?: TranslatableText;
}

/** For each invariant. A running program is checked again every few seconds. */
const maxCuts = { ended: 1_000_000, running: 20_000 };
/** The cost of a cut grows with the square of the number of nodes, so more instances get fewer cuts. */
const fewInstances = 16;

/** O(points × nodes), and at most a million cuts for each invariant. Once per trace. */
export const checkInvariants: (trace: Trace) => readonly InvariantResult[] = oncePerTrace((trace) => {
  const verdicts = describeVerdict(trace);
  const invariants = (trace.invariants ?? []).filter(({ name }) => name !== verdicts[0]?.name);
  const part = partWithNodes(trace);
  const { header } = part;
  const hasGaps = !traceHas(part, 'no gaps') || runsOf(part).some((run) => run.header.excerpt !== null);
  const obstacle = findObstacle(trace);
  const lattice = invariants.length > 0 && obstacle === null ? latticeOf(graphOf(trace), hasGaps) : null;
  const why = obstacle ?? translatableText('there are too many nodes and states');
  // Without all messages, a cut may only seem to be consistent.
  const hasUnseenMessages = header.hasUnseenProcesses || hasUnknownSender(trace) || hasUnseenSockets(trace);
  const hasAllEdges = traceHas(part, 'all records') && !hasGaps && !hasUnseenMessages;
  const hasInstances = trace.threads.some(({ node }) => node?.instances);
  const share = hasInstances ? Math.min(1, (fewInstances / (lattice?.names.length ?? 1)) ** 2) : 1;
  const budget = hasAllEdges ? Math.ceil(share * maxCuts[header.isRunning ? 'running' : 'ended']) : 0;
  return [...verdicts, ...invariants.map((each) => (lattice === null ? unchecked(each, why) : checkByNames(trace, lattice, each, budget)))];
});

export function hasUnknownSender({ threads }: Trace): boolean {
  return threads.some(({ node }) => node?.deliveries?.some(({ from, way }) => from === null && way !== 'driven'));
}

function unchecked({ name }: Invariant, why: TranslatableText): InvariantResult {
  return resultOf(name, 'unknown', 0, translatableText('{0} was not checked: {1}.', name, why));
}

/** A shared name is an obstacle only if the graph has one node for its threads, or if the invariant asks for it. */
function checkByNames(trace: Trace, lattice: Lattice, invariant: Invariant, budget: number): InvariantResult {
  const names = graphOf(trace).nodes.map(({ name }) => name);
  const missed = new Set<string>();
  const watched = watchMissedNames(invariant, (name) => missed.add(name));
  const checked = checkInvariant(lattice, watched, budget);
  const unclear = findSharedNames(trace).find((name) => names.includes(name) || missed.has(name));
  if (unclear !== undefined) return unchecked(invariant, translatableText('several threads have the name {0} at once', unclear));
  const unknown = [...missed].find((name) => !names.includes(name));
  if (unknown !== undefined) {
    // The node may yet start, or be in the part of the run that is missing.
    const mayExist = trace.header.isRunning || lattice.hasGaps;
    return resultOf(invariant.name, mayExist ? 'unknown' : 'broken', 0, describeUnknownName(invariant.name, unknown, names));
  }
  // The result stays the same, because such a field may be optional.
  const absent = checked.result === 'holds' || checked.result === 'unknown' ? findAbsentFields(lattice, invariant) : [];
  if (absent.length === 0) return checked;
  return { ...checked, message: translatableText('{0} {1}', checked.message, describeAbsentFields(absent)) };
}

/** The simulation has checked its own invariants, and that the program finishes without an error. */
function describeVerdict(trace: Trace): readonly InvariantResult[] {
  const verdict = verdictOf(trace);
  if (verdict === null) return [];
  const { failure, detail, message, label } = verdict;
  const result = resultOf(failure === 'invariant' ? detail : failure, 'violated', 1, message, pointsOfVerdict(graphOf(trace), verdict));
  return [{ ...result, label }];
}

export function hasStates({ threads }: Trace): boolean {
  return threads.some(({ node }) => node?.annotations.some(({ step }) => step === 'state'));
}

function findObstacle(trace: Trace): TranslatableText | null {
  const { threads } = trace;
  if (threads.some(({ node }) => node?.hasMalformed)) return translatableText('some annotations are malformed');
  return hasStates(trace) ? null : translatableText('no node has published a state');
}

/** `budget`: the most cuts of other orders; 0 if these can't be known. */
export function checkInvariant(lattice: Lattice, { name, holds }: Invariant, budget: number): InvariantResult {
  const reads = new UnknownReads();
  const byMember = lattice.byMember.map((changes) =>
    changes.map((change) =>
      change.status === null || change.status === 'down' ? change : { ...change, status: reads.watch(change.status) },
    ),
  );
  const checked = searchViolation({ ...lattice, byMember }, { name, holds: (nodes) => reads.ask(holds, nodes) }, budget);
  const isInDoubt = reads.fields.size > 0 && (checked.result === 'holds' || checked.result === 'unknown');
  return isInDoubt ? resultOf(name, 'unknown', checked.cuts, describeUnknownReads(name, reads.fields)) : checked;
}

function searchViolation(lattice: Lattice, { name, holds }: Invariant, budget: number): InvariantResult {
  let state: GlobalState | null = null;
  const search = (visitAll: typeof visitCuts, limit: number): { count: number; points: readonly number[]; isWhole: boolean } => {
    const found = { count: 0, points: [] as readonly number[], isWhole: true };
    visitAll(lattice, (cut) => {
      found.isWhole = found.count < limit;
      if (!found.isWhole) return false;
      found.count++;
      state = stateAt(lattice, cut);
      const answer = state === null || holds(state);
      if (answer instanceof Promise) answer.catch(() => undefined);
      if (typeof answer !== 'boolean')
        throw new TypeError(`expected true or false, found ${answer instanceof Promise ? 'a promise' : typeof answer}`);
      if (!answer) found.points = pointsOf(lattice, cut);
      return answer;
    });
    return found;
  };
  try {
    const run = search(visitRun, Number.POSITIVE_INFINITY);
    if (run.points.length > 0)
      return resultOf(name, 'violated', run.count, translatableText('{0} was violated in this run.', name), run.points);
    if (budget === 0)
      return resultOf(
        name,
        'unknown',
        run.count,
        translatableText('{0} held on the recorded states. Other orders were not checked, because records are missing.', name),
      );
    const { count, points, isWhole } = search(visitCuts, budget);
    if (points.length > 0)
      return resultOf(
        name,
        'possible',
        count,
        translatableText('{0} held in this run, but is violated in another order of the same events that the messages allow.', name),
        points,
      );
    if (isWhole) return resultOf(name, 'holds', count, translatableText('{0} holds on all {1} consistent cuts.', name, { count }));
    return resultOf(
      name,
      'unknown',
      count,
      translatableText(
        '{0} held in this run and in the first {1} possible combinations of node states (consistent cuts). Later ones were not checked.',
        name,
        { count },
      ),
    );
  } catch (error) {
    const why = `${String(error).split('\n')[0]}; nodes: ${
      Object.keys(state ?? {})
        .slice(0, 10)
        .join(', ') || '–'
    }`;
    return resultOf(name, 'broken', 0, translatableText('{0} could not be checked: {1}', name, why));
  }
}

function resultOf(
  name: string,
  result: InvariantResult['result'],
  cuts: number,
  message: TranslatableText,
  points: readonly number[] = [],
): InvariantResult {
  return { name, result, cuts, message, points };
}
