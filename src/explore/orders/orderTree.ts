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
// with endless orders still shows different outcomes.

import type { Choice, ChoiceName, ChoicePlan } from '../../model/schedule/choices.ts';
import { areInConflict } from './conflicts.ts';
import { findReversals, type Sleeper } from './races.ts';

interface Node {
  readonly path: readonly ChoiceName[];
  readonly pending: readonly ChoiceName[];
  readonly owners: number;
  readonly sleepers: readonly Sleeper[];
  /** Also those that are still to be tried. */
  readonly branches: Set<ChoiceName>;
  /** The branches that have run. */
  readonly tried: Sleeper[];
  readonly children: Map<ChoiceName, Node>;
}

/** A branch that is being tried. */
export interface Attempt {
  readonly plan: ChoicePlan;
  readonly sleepers: readonly Sleeper[];
}

export class OrderTree {
  /** Set if the same choices have led to other callbacks in two runs. Orders can then be missing. */
  hasDiverged = false;
  #root: Node | undefined;
  #isStarted = false;
  readonly #open: { readonly node: Node; readonly name: ChoiceName }[] = [];

  /** The number of branches that are known, and not yet being tried. Each of them can open more. */
  get openBranches(): number {
    return this.#open.length;
  }

  /** Undefined if none is open. The runs that have not ended can still open one. */
  next(): Attempt | undefined {
    if (!this.#isStarted) {
      this.#isStarted = true;
      return { plan: { prefix: [], avoided: [] }, sleepers: [] };
    }
    if (this.#open.length === 0) return undefined;
    const shortest = this.#open.reduce((best, each) => (each.node.path.length < best.node.path.length ? each : best));
    this.#open.splice(this.#open.indexOf(shortest), 1);
    const { node, name } = shortest;
    const sleepers = [...node.sleepers, ...node.tried];
    return { plan: { prefix: [...node.path, name], avoided: sleepers.map((each) => each.name) }, sleepers };
  }

  /** Adds the choices of the run that has followed the plan of an attempt. */
  add({ plan, sleepers }: Attempt, choices: readonly Choice[]): void {
    const start = Math.max(0, plan.prefix.length - 1);
    const path = this.#follow(plan.prefix, choices);
    if (path === undefined) {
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

  /** The nodes at which the choices of the prefix were made. Undefined if the run has had other callbacks there. */
  #follow(prefix: readonly ChoiceName[], choices: readonly Choice[]): Node[] | undefined {
    const path: Node[] = [];
    for (const [at, name] of prefix.entries()) {
      const node = at === 0 ? this.#root! : path[at - 1]!.children.get(prefix[at - 1]!)!;
      if (choices[at]?.chosen !== name || choices[at].pending.join() !== node.pending.join()) return undefined;
      path.push(node);
    }
    return path;
  }

  /** Adds the further nodes of a run to the tree and to `path`. Returns the number of steps until one that was asleep. */
  #extend(path: Node[], steps: readonly Choice[], start: number, firstSleepers: readonly Sleeper[]): number {
    let sleepers = firstSleepers;
    for (let at = start; at < steps.length; at++) {
      const { chosen, pending, owners, footprint } = steps[at]!;
      path[at] ??= this.#addNode(path[at - 1], steps[at - 1]?.chosen, { pending, owners, sleepers });
      const node = path[at]!;
      if (sleepers.some(({ name }) => name === chosen)) {
        const awake = pending.find((name) => !isAsleep(node, name));
        if (awake !== undefined) this.#openOne(node, [awake]);
        return at;
      }
      node.branches.add(chosen);
      node.tried.push({ name: chosen, footprint, owners });
      sleepers = sleepers.filter((each) => !areInConflict(each.footprint, footprint, each.owners));
    }
    return steps.length;
  }

  #addNode(parent: Node | undefined, choice: ChoiceName | undefined, state: Pick<Node, 'pending' | 'owners' | 'sleepers'>): Node {
    const path = parent === undefined ? [] : [...parent.path, choice!];
    const node: Node = { ...state, path, branches: new Set(), tried: [], children: new Map() };
    parent?.children.set(choice!, node);
    this.#root ??= node;
    return node;
  }

  /** Makes sure that one of these is a branch of the node, or is asleep there. */
  #openOne(node: Node, names: readonly ChoiceName[]): void {
    const possible = names.filter((name) => node.pending.includes(name));
    if (possible.some((name) => node.branches.has(name) || isAsleep(node, name))) return;
    // If none is pending, any other step may be the one that leads to them.
    const opened =
      possible.length > 0 ? possible.slice(0, 1) : node.pending.filter((name) => !node.branches.has(name) && !isAsleep(node, name));
    for (const name of opened) {
      node.branches.add(name);
      this.#open.push({ node, name });
    }
  }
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
  return { ...choice, footprint: { ...footprint, extent: 'unknown' } };
}
