// Finds the calls that both branches of a condition make. The condition does not decide about those.
//
//     if (isNew) { await register(); await log(id); } else await log(id);      it decides about register, but not about log

import { lastSegment } from '../names.ts';
import { is, type Node } from '../syntax.ts';
import { type IndexedPath, inSubtree, type TreeIndex } from '../treeIndex.ts';
import type { Body, Range } from './followResult.ts';

interface Call extends Range {
  /** Without spaces. */
  readonly text: string;
  readonly position: number;
  /** Whether it can be a synchronous write of SQLite. */
  readonly isRun: boolean;
}

/** Longer functions are mostly tests or generated code. */
const maxCalls = 200;

export function createRepetitionFinder(
  tree: TreeIndex,
  source: string,
  owner: IndexedPath['owner'],
  positionOf: (node: Node) => number,
): Body['repeatedPositions'] {
  let calls: readonly Call[] | undefined;
  const describe = ({ node }: IndexedPath): Call => ({
    start: node.start,
    end: node.end,
    text: source.slice(node.start, node.end).replaceAll(/\s/g, ''),
    position: positionOf(node),
    isRun: is(node, 'CallExpression') && lastSegment(node.callee)?.name === 'run',
  });
  const findCalls = (): readonly Call[] => {
    const root = owner ?? tree.root;
    const all = [...inSubtree(tree.all('CallExpression'), root), ...inSubtree(tree.all('TaggedTemplateExpression'), root)];
    const own = all.filter((path) => path.owner === owner);
    return own.length > maxCalls ? [] : own.map(describe);
  };

  return (own, other) => {
    calls ??= findCalls();
    const ofOther = new Set(within(calls, other).map(({ text }) => text));
    const isRepeated = ({ text }: Call): boolean => ofOther.has(text);
    // All code between two awaits has one position, so it is unknown which of its calls has sent a command.
    const byPosition = [...Map.groupBy(within(calls, own), ({ position }) => position)];
    const repeated = byPosition.filter(([, here]) => here.every(isRepeated) || here.some((call) => call.isRun && isRepeated(call)));
    return repeated.map(([position]) => position).sort((a, b) => a - b);
  };
}

function within(calls: readonly Call[], { start, end }: Range): readonly Call[] {
  return calls.filter((call) => call.start >= start && call.end <= end);
}
