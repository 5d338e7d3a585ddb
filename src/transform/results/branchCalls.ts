// Finds the calls at the positions of a branch about which its condition does not decide.
//
//     if (isNew) { await register(); await log(id); } else await log(id);      it decides about register, but not about log
//     if (isNew) register.run(); log.run(id);                                  the same, but both have one position

import { lastSegment } from '../names.ts';
import { is, type Node, type NodeOf } from '../syntax.ts';
import { type IndexedPath, inSubtree, type TreeIndex } from '../treeIndex.ts';

export type Range = Pick<Node, 'start' | 'end'>;

/** `own` and `other` are the offsets of the two branches. */
export interface BranchCalls {
  /** The positions whose calls the other branch makes too. */
  repeatedPositions(own: Range, other: Range): readonly number[];
  /** Whether the positions of a branch have a synchronous write that is not its own, or that can depend on the answer to another one. */
  hasUndecidedRun(own: Range, other: Range): boolean;
}

interface Call extends Range {
  /** Without spaces. */
  readonly text: string;
  readonly position: number;
  /** Whether it can be a synchronous write of SQLite. */
  readonly isRun: boolean;
}

/** Longer functions are mostly tests or generated code. */
const maxCalls = 200;

export function describeBranchCalls(
  tree: TreeIndex,
  source: string,
  owner: IndexedPath['owner'],
  positionOf: (node: Node) => number,
): BranchCalls {
  let calls: readonly Call[] | undefined;
  const describe = ({ node }: IndexedPath<NodeOf<'CallExpression' | 'TaggedTemplateExpression'>>): Call => ({
    start: node.start,
    end: node.end,
    text: source.slice(node.start, node.end).replaceAll(/\s/g, ''),
    position: positionOf(node),
    isRun: lastSegment(is(node, 'TaggedTemplateExpression') ? node.tag : node.callee)?.name === 'run',
  });
  const findCalls = (): readonly Call[] => {
    const root = owner ?? tree.root;
    const all = [...inSubtree(tree.all('CallExpression'), root), ...inSubtree(tree.all('TaggedTemplateExpression'), root)];
    const own = all.filter((path) => path.owner === owner);
    return own.length > maxCalls ? [] : own.map(describe);
  };

  const allCalls = (): readonly Call[] => {
    calls ??= findCalls();
    return calls;
  };
  return {
    repeatedPositions: (own, other) => findRepeatedPositions(allCalls(), own, other),
    hasUndecidedRun: (own, other) => hasUndecidedRun(allCalls(), own, other, source),
  };
}

function findRepeatedPositions(calls: readonly Call[], own: Range, other: Range): readonly number[] {
  const ofOther = new Set(within(calls, other).map(({ text }) => text));
  const isRepeated = ({ text }: Call): boolean => ofOther.has(text);
  const byPosition = [...Map.groupBy(within(calls, own), ({ position }) => position)];
  const repeated = byPosition.filter(([, here]) => here.every(isRepeated));
  return repeated.map(([position]) => position).sort((a, b) => a - b);
}

function hasUndecidedRun(calls: readonly Call[], own: Range, other: Range, source: string): boolean {
  const runs = calls.filter(({ isRun }) => isRun);
  const ofOwn = within(runs, own);
  const ofOther = within(runs, other);
  if (ofOwn.length === 0) return ofOther.length > 0;
  const isBeside = (run: Call): boolean => ofOwn.some(({ position }) => position === run.position);
  const hasUnconditional = runs.some((run) => !ofOwn.includes(run) && !ofOther.includes(run) && isBeside(run));
  const hasRepeated = ofOther.some((run) => ofOwn.some(({ text }) => text === run.text));
  const readsAnswer = /\bchanges\b/.test(source.slice(own.start, own.end));
  return hasUnconditional || hasRepeated || readsAnswer;
}

function within(calls: readonly Call[], { start, end }: Range): readonly Call[] {
  return calls.filter((call) => call.start >= start && call.end <= end);
}
