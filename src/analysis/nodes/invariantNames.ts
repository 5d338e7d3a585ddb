// Decides which node an invariant gets for a name, where a name can mean several nodes.

import { attempt } from '../../model/attempt.ts';
import { clusterOf } from '../../model/contract/cluster.ts';
import { isSimulated } from '../../model/stored/machine.ts';
import { addFieldsRead } from '../../model/trace/fieldsRead.ts';
import type { Invariant } from '../../model/trace/nodes.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { aliasesOf, nameAfterTraits, nodeName, numberedNamesOf, ownNodeName } from '../threadNames.ts';
import { graphOf } from './graphOf.ts';
import { type Lattice, stateAt, visitCuts, visitRun } from './searchCuts.ts';

interface Naming {
  readonly lattice: Lattice;
  /** A name that the invariant reads, and the other name that its node has in the diagram. */
  readonly renamed?: readonly [read: string, shown: string];
}

/** Besides those of the run itself, so many cuts show which names an invariant reads. */
const maxProbedCuts = 20_000;
/** Of nodes, in all cuts together. In a larger run, evenly spaced cuts show which fields an invariant reads. */
const maxProbedStates = 200_000;

/**
 * The copies of a file have a name in the diagram, and a number. If their arguments are 0, 1 and 2, `worker 1` is the name of the second
 * and the number of the first. It counts as a number, unless the invariant also reads a name that is no number, such as `worker 0`.
 */
export function nameNodesFor(trace: Trace, lattice: Lattice, invariant: Invariant): Naming {
  const numberOf = new Map(
    graphOf(trace).nodes.map(({ name, threads: [first] }) => {
      const isNamedByUs = first !== undefined && name === nodeName(trace, first);
      return [name, isNamedByUs ? numberedNamesOf(trace)[first] : name];
    }),
  );
  const shownOf = new Map([...numberOf].map(([shown, number]) => [number, shown]));
  const numbers = lattice.names.map((name) => numberOf.get(name)!);
  const ownNames = graphOf(trace).nodes.flatMap(({ threads }) =>
    threads.slice(0, 1).flatMap((first) => [ownNodeName, nameAfterTraits].map((nameOf) => [first, nameOf(trace, first)] as const)),
  );
  const holderOf = new Map([...aliasesOf(trace), ...ownNames].map(([thread, alias]) => [alias, nodeName(trace, thread)]));
  for (const { name, label } of trace.threads.flatMap(({ node }) => node?.instances ?? [])) if (label) holderOf.set(name, label);
  const aliasOf = Map.groupBy(
    [...holderOf.keys()].filter((alias) => !numberOf.has(alias) && !shownOf.has(alias)),
    (alias) => holderOf.get(alias),
  );
  const aliases = numbers.map((number, at) => [...(numberOf.has(number) ? [] : [number]), ...(aliasOf.get(lattice.names[at]) ?? [])]);
  const asShown = { lattice: { ...lattice, aliases } };
  const disputed = [...shownOf].filter(([number, shown]) => number !== shown && numberOf.has(number));
  // The nodes of `--start` and of a simulation have had their present names in every release, unless they have those of the output.
  const hasOutputNames = graphOf(trace).nodes.some(
    ({ threads: [first] }) => first >= 0 && nameAfterTraits(trace, first) !== nodeName(trace, first),
  );
  const isRenamed = clusterOf(trace.header.command) === null || hasOutputNames;
  const hadNumbers = isRenamed && !isSimulated(trace.header) && shownOf.size === numberOf.size;
  if (disputed.length === 0 || !hadNumbers) return asShown;
  const read = findNamesRead(asShown.lattice, invariant);
  const renamed = disputed.find(([number]) => read.has(number));
  if (renamed === undefined || [...read].some((name) => numberOf.has(name) && !shownOf.has(name))) return asShown;
  return { lattice: { ...lattice, names: numbers, aliases: lattice.names.map((name) => (shownOf.has(name) ? [] : [name])) }, renamed };
}

/** The names that it asks for by itself. To tell them from those that it has listed, it gets a list with other keys. */
export function findNamesRead(lattice: Lattice, { holds }: Invariant): ReadonlySet<string> {
  const read = new Set<string>();
  const probe = (cut: Int32Array): true => {
    const state = stateAt(lattice, cut);
    if (state === null) return true;
    const listed = Object.fromEntries(Object.entries(state).map(([name, fields]) => [`${name}\0`, fields]));
    const holderOf = (key: string | symbol): object => {
      read.add(String(key));
      return key in listed ? listed : state;
    };
    const nodes = new Proxy(listed, {
      get: (_, key) => Reflect.get(holderOf(key), key),
      has: (_, key) => key in holderOf(key),
      getOwnPropertyDescriptor(_, key) {
        const property = Reflect.getOwnPropertyDescriptor(holderOf(key), key);
        return property && { ...property, configurable: true };
      },
    });
    const answer = attempt(() => holds(nodes));
    if (answer instanceof Promise) answer.catch(() => undefined);
    return true;
  };
  visitRun(lattice, probe);
  let count = 0;
  visitCuts(lattice, (cut) => ++count <= maxProbedCuts && probe(cut));
  return read;
}

/** The fields that it reads in the states through which the run has gone, and that no node has ever had. */
export function findAbsentFields(lattice: Lattice, invariant: Invariant): readonly string[] {
  const read = new Set<string>();
  const stride = Math.ceil((lattice.changes.length * lattice.names.length) / maxProbedStates);
  let count = 0;
  visitRun(lattice, (cut) => {
    const state = count++ % stride === 0 ? stateAt(lattice, cut) : null;
    if (state !== null) addFieldsRead(read, invariant, state);
    return true;
  });
  return [...read].filter((name) => !lattice.changes.some(({ status }) => status !== null && status !== 'down' && name in status));
}

/** The names that several threads have given themselves at once, or under which several have published the states of their inner nodes. */
export function findSharedNames({ threads }: Trace): readonly string[] {
  const own = threads.flatMap(({ node }) => (node?.name && node.predecessor < 0 ? node.name : []));
  const shared = [...Map.groupBy(own, (name) => name)].flatMap(([name, { length }]) => (length > 1 ? name : []));
  const usedUntilNs = new Map<string, number>();
  for (const { node, startNs, endNs } of threads.toSorted((a, b) => a.startNs - b.startNs)) {
    // The graph tells the instances of different threads apart.
    const distinct = new Set(['', node?.name, ...(node?.instances ?? []).map(({ name }) => name)]);
    const inner = node?.annotations.filter((each) => each.step === 'state' && !distinct.has(each.node)) ?? [];
    for (const name of new Set(inner.map((each) => each.node))) {
      if (startNs < (usedUntilNs.get(name) ?? startNs)) shared.push(name);
      usedUntilNs.set(name, endNs);
    }
  }
  return shared;
}
