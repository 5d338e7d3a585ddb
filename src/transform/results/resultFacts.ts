// Gives the awaits of a function the facts of model/facts/resultUses.ts.
//
// A *position* orders the code of a function by its awaits. An await has an even position, and the code between two awaits an odd one:
//
//     const row = cache.get(id);      1, before the first await
//     const price = await quote();    2
//     log(price);                     3
//     await save(row, price);         4, which uses the results from 1 and 2

import { countBefore } from '../../model/columns/binarySearch.ts';
import { encodeUses, type ResultUse } from '../../model/facts/resultUses.ts';
import type { SiteFacts } from '../../model/facts/sites.ts';
import { lastSegment } from '../names.ts';
import { consumerOf, contains } from '../paths.ts';
import { is, type Node } from '../syntax.ts';
import { type IndexedPath, inSubtree, type TreeIndex } from '../treeIndex.ts';
import { describeBranchCalls } from './branchCalls.ts';
import { type Body, followResult } from './followResult.ts';

/** Longer functions are mostly tests or generated code. */
const maxAwaits = 100;
const maxUses = 24;

/** Returns the facts of each `await`. `lineAt` returns the line of an offset in the source. */
export function findResultFacts(tree: TreeIndex, source: string, lineAt: (offset: number) => number): ReadonlyMap<Node, SiteFacts> {
  const facts = new Map<Node, SiteFacts>();
  const calls = tree.all('CallExpression', 'TaggedTemplateExpression');
  for (const [owner, own] of Map.groupBy(tree.all('AwaitExpression'), (path) => path.owner)) {
    if (own.length > maxAwaits) continue;
    const awaits = own.toSorted((a, b) => a.node.end - b.node.end || b.order - a.order);
    const body = describeBody(tree, source, owner, awaits);
    const uses = awaits.map((path): ResultUse[] => followResult(path, body).map((use) => ({ ...use, callee: '', linesAbove: 0 })));
    for (const call of inSubtree(calls, owner ?? tree.root)) {
      if (call.owner !== owner || !mayBeSynchronousRead(call)) continue;
      const position = body.positionOf(call.node);
      const next = awaitAfter(position);
      if (awaits[next] === undefined) continue;
      const called = is(call.node, 'CallExpression') ? call.node.callee : call.node.tag;
      const callee = lastSegment(called)?.name ?? '?';
      const linesAbove = lineAt(awaits[next].node.start) - lineAt(called.end);
      for (const use of followResult(call, body)) if (use.last > position) uses[next]!.push({ ...use, callee, linesAbove });
    }
    if (uses.every((each) => each.length === 0)) continue;
    for (const [at, { node }] of awaits.entries())
      facts.set(node, {
        position: positionOfAwait(at),
        ...(uses[at]!.length > 0 && { resultUses: encodeUses(uses[at]!.slice(0, maxUses)) }),
      });
  }
  return facts;
}

function positionOfAwait(index: number): number {
  return 2 * index + 2;
}

function positionAfterAwaits(count: number): number {
  return 2 * count + 1;
}

/** Returns the index of the await that follows the code at a position. For the position of an await, the result is no integer. */
function awaitAfter(position: number): number {
  return (position - 1) / 2;
}

function describeBody(tree: TreeIndex, source: string, owner: IndexedPath['owner'], awaits: readonly IndexedPath[]): Body {
  let byName: ReadonlyMap<string, readonly IndexedPath[]> | undefined;
  const countUpTo = (offset: number): number => countBefore(awaits.length, (at) => awaits[at]!.node.end <= offset);
  const positionOf = (node: Node): number => {
    const around = awaits.findIndex((each) => contains(each.node, node));
    return around < 0 ? positionAfterAwaits(countUpTo(node.end)) : positionOfAwait(around);
  };
  return {
    owner,
    positionAfter: (offset) => positionAfterAwaits(countUpTo(offset)),
    positionOf,
    ...describeBranchCalls(tree, source, owner, positionOf),
    fieldsIn(node) {
      const members = inSubtree(tree.all('MemberExpression'), owner ?? tree.root).map((each) => each.node.property);
      const keys = inSubtree(tree.all('ObjectProperty'), owner ?? tree.root).map((each) => each.node.key);
      return [...members, ...keys].flatMap((name) => (is(name, 'Identifier') && contains(node, name) ? name.name : []));
    },
    identifiers(name) {
      byName ??= Map.groupBy(inSubtree(tree.all('Identifier'), owner ?? tree.root), ({ node }) => node.name);
      return byName.get(name) ?? [];
    },
  };
}

/** Whether the call ends its chain, and the code keeps or tests its result. */
function mayBeSynchronousRead(call: IndexedPath): boolean {
  const consumer = consumerOf(call);
  if (is(consumer.node, 'MemberExpression', 'OptionalMemberExpression')) return !is(consumerOf(consumer).node, 'CallExpression');
  return is(consumer.node, 'VariableDeclarator', 'IfStatement', 'UnaryExpression', 'BinaryExpression', 'LogicalExpression');
}
