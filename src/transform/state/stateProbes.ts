// Plans the probes that follow states. tracer/features/nodes/stateFollower.ts defines their terms and operands.
//
// `chosenState.ts` and `spelledState.ts` each select the places, and pass the facts that their policy in the tracer needs, as source code.

import type { StateProbe } from '../../model/source/factProbes.ts';
import { escapeNonAscii } from '../editList.ts';
import { planProbe } from '../locks/lockProbes.ts';
import { lastSegment, nameOfNode } from '../names.ts';
import { takesName } from '../probePlaces.ts';
import { is, type Node } from '../syntax.ts';
import { childOf, type IndexedPath } from '../treeIndex.ts';
import type { Walk } from '../walk.ts';
import { readRoot, type Target, targetOf, type Write } from './writes.ts';

export interface StateWrite {
  readonly write: Write;
  readonly field: string;
  /** Whether the write assigns the object that has the field, and not the field itself. */
  readonly isWhole: boolean;
}

/** Compilers leave this comment after the value of a `const enum`. */
const inlinedMember = /^ \/\* (?:[\w$]+\.)*([A-Z][\w$]*) \*\//;

/** The probe stands around `node`, and the trace shows it at `at`. */
export function planStateProbe(kind: StateProbe, name: string, node: Node, operands: readonly string[], walk: Walk, at: Node = node): void {
  planProbe(node, kind, walk.edits.site('call', name, at), escapeNonAscii(operands.join()), walk);
}

/** See `AssignedOperands`. */
export function planAssignment({ write, field, isWhole }: StateWrite, facts: readonly string[], walk: Walk): void {
  const { node, value, isDeclaration } = write;
  if (!isWhole && isDeclaration && takesName(value!)) return;
  const operands = isWhole ? ['"result"', '"field"'] : holderAndValueOf(write, walk);
  planStateProbe('stateAssigned', field, isWhole ? value! : node, [`"${field}"`, ...operands, ...facts], walk, node);
}

function holderAndValueOf({ path, root, keys, isDeclaration }: Write, walk: Walk): readonly [holder: string, value: string] {
  const start = readRoot(root, path, walk) ?? `globalThis,["${root}"]`;
  if (keys.length === 0) return ['"variable"', isDeclaration ? '"result"' : `[${start}]`];
  const holder = holderOperand(start, keys);
  if (isDeclaration) return [holder, '"result"'];
  return [holder, keys[0]!.startsWith('#') ? `[this.${keys[0]}]` : '"field"'];
}

/** Returns the operand of the object that has the last key: `[a,["b"]]` for `a.b.c`. */
export function holderOperand(root: string, keys: readonly string[]): string {
  return `[${[root, ...keys.slice(0, -1).map((key) => `["${key}"]`)]}]`;
}

/** See `ConstantOperands`. `path` must have a result of {@link constantAt}. */
export function planConstant(field: string, path: IndexedPath, facts: readonly string[], walk: Walk): void {
  const { root, keys } = constantAt(path.node, walk)!;
  const start = keys.length > 0 && readRoot(root, path, walk);
  const group = start ? holderOperand(start, keys) : '[]';
  planStateProbe('stateConstant', field, path.node, [`"${field}"`, `"${keys.at(-1) ?? root}"`, group, ...facts], walk);
}

/** Returns the names of what may be a constant: `Role.Leader`, `LEADER`, or a member of an enum that a compiler has inlined. */
export function constantAt(node: Node, { source }: Walk): Target | undefined {
  if (!is(node, 'NumericLiteral')) return targetOf(node);
  const member = inlinedMember.exec(source.slice(node.end, node.end + 100))?.[1];
  return member === undefined ? undefined : { root: member, keys: [] };
}

/** For `become(role) { this.role = role }`, what the calls of `become` in this file pass. */
export function argumentsFor({ path, value }: Write, { tree, source }: Walk): readonly IndexedPath[] {
  const { owner } = path;
  const at = owner?.node.params.findIndex((each) => is(each, 'Identifier') && is(value, 'Identifier') && each.name === value.name) ?? -1;
  if (at < 0) return [];
  const name = nameOfNode(owner!.node, owner!.parent!.node, source).split('.').at(-1);
  const calls = tree.all('CallExpression').filter(({ node }) => lastSegment(node.callee)?.name === name && at < node.arguments.length);
  return calls.map((call) => childOf(call, call.node.arguments[at]!));
}
