// Probes the states that the source spells, in a run without `--node-state`: see tracer/features/nodes/spelledStates.ts.

import type { FactProbe } from '../../model/source/factProbes.ts';
import { escapeNonAscii } from '../editList.ts';
import { planProbe } from '../locks/lockProbes.ts';
import { canRead, canWrap } from '../probePlaces.ts';
import { is, type Node } from '../syntax.ts';
import { childrenOf } from '../treeIndex.ts';
import type { Walk } from '../walk.ts';
import { type AssignedNames, findAssignedNames } from './assignedNames.ts';
import { argumentsFor } from './constants.ts';
import { ownerName, planWrite } from './followedState.ts';
import { findSpelledPlaces, type SpelledWrite } from './spelledPlaces.ts';
import { type Choice, choicesOf } from './spelledValues.ts';
import { lastName, readRoot, targetOf, type Write } from './writes.ts';

export function planSpelledStateProbes(walk: Walk): void {
  const names = findAssignedNames(walk);
  const writes = findSpelledPlaces(names, walk);
  const named = new Set<Node>();
  for (const each of writes) {
    const isPassed = each.choices.some(({ kind }) => kind === 'passed');
    const passed = isPassed ? argumentsFor(each.write, walk).flatMap((path) => choicesOf(path, walk)) : [];
    for (const choice of [...each.choices, ...passed].filter(({ kind, path }) => kind === 'constant' && !named.has(path.node))) {
      named.add(choice.path.node);
      planConstant(each.field, choice, walk);
    }
  }
  for (const each of writes) planAssignment(each, walk);
  planFile(writes, names, walk);
}

function plan(node: Node, kind: FactProbe, name: string, at: Node, operands: readonly string[], walk: Walk): void {
  planProbe(node, kind, walk.edits.site('call', name, at), escapeNonAscii(operands.join()), walk);
}

/** See `ConstantOperands`. Only a name with a capital can stand for a number, so `limits.retries` stays data. */
function planConstant(field: string, { path, text }: Choice, walk: Walk): void {
  const { root, keys } = targetOf(path.node) ?? { root: text, keys: [] };
  if (!walk.mayProbe(path) || !canWrap(path) || ![root, ...keys].slice(-2).some((name) => /^[A-Z]/.test(name))) return;
  const start = keys.length > 0 && readRoot(root, path, walk);
  const group = start ? [start, ...keys.slice(0, -1).map((key) => `["${key}"]`)] : [];
  plan(path.node, 'spelledConstant', field, path.node, [`"${field}"`, `"${text}"`, `[${group.join()}]`], walk);
}

/** See `AssignedOperands`. */
function planAssignment({ write, field, isWhole, choices }: SpelledWrite, walk: Walk): void {
  const isLiteral = choices.length > 0 && choices.every(({ kind }) => kind === 'text');
  const planAt = (node: Node, operands: string, owner: string, keeper: string): void =>
    plan(node, 'spelledAssigned', field, write.node, [`"${field}"`, operands, `"${owner}"`, keeper, `${isLiteral}`], walk);
  if (isWhole) {
    // A declaration that runs again makes another variable.
    const keeper = write.keys.length > 0 ? readRoot(write.root, write.path, walk) : write.isDeclaration ? '"declared"' : '"variable"';
    planAt(write.value!, '"result","field"', lastName(write), keeper ?? 'null');
  } else if (write.keys.length > 0) planWrite(write, walk, (operands) => planAt(write.node, operands, ownerName(write), 'null'));
  else
    planWrite(write, walk, (operands) =>
      planAt(write.node, operands, idOfScope(write, walk), write.isDeclaration ? '"declared"' : '"variable"'),
    );
}

/** Tells the variables of one name apart, also those of different files. */
function idOfScope({ scope }: Write, { source }: Walk): string {
  return `${source.length}:${scope?.start}`;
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
    .map(
      ({ write, field }) =>
        `["${field}","${ownerName(write)}",()=>[${[write.root, ...write.keys.slice(0, -1).map((key) => `["${key}"]`)]}]]`,
    );
  if (objects.length + flags.length + counters.length === 0) return;
  plan(first.node, 'spelledFile', 'state', first.node, [`[${[...new Set(objects)]}]`, `"${flags}"`, `"${counters}"`], walk);
}
