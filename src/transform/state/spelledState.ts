// Selects the assignments and constants of the states that the source spells, in a run without `--node-state`: see tracer/features/nodes/spelledStates.ts.

import { canRead, canWrap } from '../probePlaces.ts';
import { is, type Node } from '../syntax.ts';
import { childrenOf } from '../treeIndex.ts';
import type { Walk } from '../walk.ts';
import { type AssignedNames, findAssignedNames } from './assignedNames.ts';
import { findSpelledPlaces, type SpelledWrite } from './spelledPlaces.ts';
import { choicesOf, hasCapital } from './spelledValues.ts';
import { argumentsFor, constantAt, holderOperand, planAssignment, planConstant, planStateProbe } from './stateProbes.ts';
import { lastName, ownerName, readRoot } from './writes.ts';

export function planSpelledStateProbes(walk: Walk): void {
  const names = findAssignedNames(walk);
  const writes = findSpelledPlaces(names, walk);
  const named = new Set<Node>();
  for (const each of writes) {
    const isPassed = each.choices.some(({ kind }) => kind === 'passed');
    const passed = isPassed ? argumentsFor(each.write, walk).flatMap((path) => choicesOf(path, walk)) : [];
    for (const { path } of [...each.choices, ...passed].filter(({ kind, path }) => kind === 'constant' && !named.has(path.node))) {
      named.add(path.node);
      // Only a name with a capital can stand for a number, so `limits.retries` stays data.
      if (walk.mayProbe(path) && canWrap(path) && hasCapital(constantAt(path.node, walk)!)) planConstant(each.field, path, [], walk);
    }
  }
  for (const each of writes) {
    const isLiteral = each.choices.length > 0 && each.choices.every(({ kind }) => kind === 'text');
    planAssignment(each, [`"${ownerOf(each, walk)}"`, keeperOf(each, walk), `${isLiteral}`], walk);
  }
  planFile(writes, names, walk);
}

/** A variable gets an id of its scope, which tells the variables of one name apart, also those of different files. */
function ownerOf({ write, isWhole }: SpelledWrite, { source }: Walk): string {
  if (isWhole) return lastName(write);
  return write.keys.length > 0 ? ownerName(write) : `${source.length}:${write.scope?.start}`;
}

/** See `AssignedFacts`. A declaration that runs again makes another variable. */
function keeperOf({ write, isWhole }: SpelledWrite, walk: Walk): string {
  if (write.keys.length === 0) return write.isDeclaration ? '"declared"' : '"variable"';
  return (isWhole && readRoot(write.root, write.path, walk)) || 'null';
}

/** See `FileOperands`. A node that never assigns to an imported object has its first value too. */
function planFile(writes: readonly SpelledWrite[], { flags, counters }: AssignedNames, walk: Walk): void {
  if (writes.length + flags.length + counters.length === 0) return;
  const { root: program } = walk.tree;
  const first = childrenOf(program).find(
    (path) =>
      (is(path.node, 'VariableDeclaration', 'ExpressionStatement', 'FunctionDeclaration') || path.type === 'ExportNamedDeclaration') &&
      walk.mayProbe(path),
  );
  if (first === undefined) return;
  const objects = writes
    .filter(({ write, isWhole }) => !isWhole && write.scope === program.node && write.keys.length > 0 && canRead(write.root, program))
    .map(({ write, field }) => `["${field}","${ownerName(write)}",()=>${holderOperand(write.root, write.keys)}]`);
  if (objects.length + flags.length + counters.length === 0) return;
  planStateProbe('stateFile', 'state', first.node, [`[${[...new Set(objects)]}]`, `"${flags}"`, `"${counters}"`], walk);
}
