// The orders that were tried, and those that are still to be tried. This is dynamic partial-order reduction, with source sets and sleep sets.
//
// A node is the state after some choices, and each branch is a callback that runs there. A run adds one path. Each of its races opens a
// further branch, at the node before the earlier step.
//
//     a writes x ─ b reads x ─ c         the first run. a and b race, so b becomes a branch of the root
//     b reads x ─ a writes x ─ c         the second run. c conflicts with neither, so it is never tried earlier
//
// In the branch b, the callback a is asleep: the first branch covers every order in which it could have run first. It wakes when a step
// runs that it conflicts with. Branches can be tried in any order, and several at a time. The shortest comes first, so that a program
// with endless orders still shows different outcomes. While many are open, the longest comes first, which keeps their number small.
//
// A node knows only its parent. So it is freed when no branch below it is open or running.

import type { Choice, ChoiceName, ChoicePlan } from '../../model/schedule/choices.ts';
import { areInConflict } from './conflicts.ts';
import { findReversals, type Sleeper } from './races.ts';

interface NodeFacts {
  /** The choice that leads here from the parent. */
  readonly choice: ChoiceName;
  readonly depth: number;
  readonly pending: readonly ChoiceName[];
  readonly owners: number;
  readonly sleepers: readonly Sleeper[];
  /** Also those that are still to be tried. */
  readonly branches: ChoiceName[];
  /** The branches that have run. */
  readonly tried: Sleeper[];
}

interface Node extends NodeFacts {
  readonly parent: Node | undefined;
}

interface SavedNode extends NodeFacts {
  readonly parent: number | undefined;
}

interface Branch {
  readonly node: Node;
  readonly name: ChoiceName;
}

/** A branch that is being tried. The first one has no node yet. */
export interface Attempt {
  readonly plan: ChoicePlan;
  readonly sleepers: readonly Sleeper[];
  readonly branch: Branch | undefined;
}

/** The open branches with the nodes above them, for JSON. A number is an index in `nodes`, where a parent precedes its children. */
export interface TreeState {
  readonly hasDiverged: boolean;
  readonly nodes: readonly SavedNode[];
  readonly open: readonly { readonly node: number; readonly name: ChoiceName }[];
}

const maxOpenForShortestFirst = 500;

export class OrderTree {
  /** Set if the same choices have led to other callbacks in two runs. Orders can then be missing. */
  hasDiverged = false;
  #isStarted = false;
  readonly #open: Branch[] = [];
  readonly #running = new Set<Attempt>();

  constructor(state?: TreeState) {
    if (state === undefined) return;
    const nodes: Node[] = [];
    for (const node of state.nodes) nodes.push({ ...node, parent: nodes[node.parent ?? -1] });
    this.#open = state.open.map(({ node, name }) => ({ node: nodes[node]!, name }));
    this.#isStarted = true;
    this.hasDiverged = state.hasDiverged;
  }

  /** The number of branches that are known, and not yet being tried. Each of them can open more. */
  get openBranches(): number {
    return this.#open.length;
  }

  get isExhausted(): boolean {
    return this.#isStarted && this.#open.length + this.#running.size === 0;
  }

  /** A branch whose run has not been added counts as open. */
  get state(): TreeState {
    const indexes = new Map<Node, number>();
    const nodes: TreeState['nodes'][number][] = [];
    const indexOf = (node: Node): number => {
      if (!indexes.has(node)) indexes.set(node, nodes.push({ ...node, parent: node.parent && indexOf(node.parent) }) - 1);
      return indexes.get(node)!;
    };
    const unfinished = [...this.#open, ...[...this.#running].flatMap(({ branch }) => branch ?? [])];
    const open = unfinished.map(({ node, name }) => ({ node: indexOf(node), name }));
    return { hasDiverged: this.hasDiverged, nodes, open };
  }

  /** Undefined if none is open. The runs that have not ended can still open one. */
  next(): Attempt | undefined {
    const attempt = this.#isStarted ? this.#takeBranch() : { plan: { prefix: [], avoided: [] }, sleepers: [], branch: undefined };
    this.#isStarted = true;
    if (attempt !== undefined) this.#running.add(attempt);
    return attempt;
  }

  #takeBranch(): Attempt | undefined {
    if (this.#open.length === 0) return undefined;
    const sign = this.#open.length > maxOpenForShortestFirst ? -1 : 1;
    const branch = this.#open.reduce((best, each) => (sign * each.node.depth < sign * best.node.depth ? each : best));
    this.#open.splice(this.#open.indexOf(branch), 1);
    const { node, name } = branch;
    const sleepers = [...node.sleepers, ...node.tried];
    const earlier = pathTo(node)
      .slice(1)
      .map(({ choice }) => choice);
    return { plan: { prefix: [...earlier, name], avoided: sleepers.map((each) => each.name) }, sleepers, branch };
  }

  /** Adds the choices of the run that has followed the plan of an attempt. */
  add(attempt: Attempt, choices: readonly Choice[]): void {
    const { plan, sleepers, branch } = attempt;
    this.#running.delete(attempt);
    const start = Math.max(0, plan.prefix.length - 1);
    const path = pathTo(branch?.node);
    const isFollowed = path.every(
      ({ pending }, at) => choices[at]?.chosen === plan.prefix[at] && choices[at]!.pending.join() === pending.join(),
    );
    if (!isFollowed) {
      this.hasDiverged = true;
      return;
    }
    const steps = choices.map((choice, at) => withDisabling(choice, choices[at + 1]));
    // Footprints can be compared only if both runs have numbered their owners alike.
    const isNumberedAlike = path.every(({ owners }, at) => owners === choices[at]!.owners);
    const known = this.#extend(path, steps, start, isNumberedAlike ? sleepers : []);

    for (let at = start; at < known; at++) for (const name of findDisabled(choices[at]!, choices[at + 1])) this.#openOne(path[at]!, [name]);
    const asleep = path.slice(0, known).map((node) => (isNumberedAlike ? node.sleepers : node.sleepers.map(withoutFootprint)));
    for (const { position, starts } of findReversals(steps, asleep)) this.#openOne(path[position]!, starts);
  }

  /** Adds the further nodes of a run to the tree and to `path`. Returns the number of steps until one that was asleep. */
  #extend(path: Node[], steps: readonly Choice[], start: number, firstSleepers: readonly Sleeper[]): number {
    let sleepers = firstSleepers;
    for (let at = start; at < steps.length; at++) {
      const { chosen, pending, owners, footprint } = steps[at]!;
      path[at] ??= {
        parent: path[at - 1],
        choice: steps[at - 1]?.chosen ?? '',
        depth: at,
        pending,
        owners,
        sleepers,
        branches: [],
        tried: [],
      };
      const node = path[at]!;
      if (sleepers.some(({ name }) => name === chosen)) {
        const awake = pending.find((name) => !isAsleep(node, name));
        if (awake !== undefined) this.#openOne(node, [awake]);
        return at;
      }
      if (!node.branches.includes(chosen)) node.branches.push(chosen);
      node.tried.push({ name: chosen, footprint, owners });
      sleepers = sleepers.filter((each) => !areInConflict(each.footprint, footprint, each.owners));
    }
    return steps.length;
  }

  /** Makes sure that one of these is a branch of the node, or is asleep there. */
  #openOne(node: Node, names: readonly ChoiceName[]): void {
    const possible = names.filter((name) => node.pending.includes(name));
    if (possible.some((name) => node.branches.includes(name) || isAsleep(node, name))) return;
    // If none is pending, any other step may be the one that leads to them.
    const opened =
      possible.length > 0 ? possible.slice(0, 1) : node.pending.filter((name) => !node.branches.includes(name) && !isAsleep(node, name));
    for (const name of opened) {
      node.branches.push(name);
      this.#open.push({ node, name });
    }
  }
}

/** From the root on. */
function pathTo(last: Node | undefined): Node[] {
  const path: Node[] = [];
  for (let node = last; node !== undefined; node = node.parent) path.push(node);
  return path.reverse();
}

function withoutFootprint(sleeper: Sleeper): Sleeper {
  return { ...sleeper, footprint: undefined };
}

function isAsleep({ sleepers }: Node, name: ChoiceName): boolean {
  return sleepers.some((each) => each.name === name);
}

/** The callbacks that a step has prevented, as by clearing a timer or by ending the process. */
function findDisabled({ pending, chosen }: Choice, next: Choice | undefined): readonly ChoiceName[] {
  return pending.filter((name) => name !== chosen && !next?.pending.includes(name));
}

/** Such a step is in conflict with steps whose footprints this run does not have. */
function withDisabling(choice: Choice, next: Choice | undefined): Choice {
  const { footprint } = choice;
  if (footprint === undefined || findDisabled(choice, next).length === 0) return choice;
  return { ...choice, footprint: { reads: footprint.reads, writes: footprint.writes, extent: 'unknown' } };
}
