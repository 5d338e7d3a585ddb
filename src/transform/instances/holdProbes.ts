// Probes by which a simulation holds the call that delivers a message. An async function waits, and the body of any other becomes a closure.
//
//   take(message) { const f=e(…);             try{ … }finally{x(f)}                          }
//                                const b=()=>{                     };return w()?h(f,b):b()

import { runtimeGlobal as G } from '../../model/contract/launch.ts';
import { holdTraits } from '../../model/source/holdProbes.ts';
import { forEachChild } from '../children.ts';
import { boundNames } from '../declarations.ts';
import { calleeName, lastSegment } from '../names.ts';
import { outermost } from '../probePlaces.ts';
import { type CallNode, type FunctionNode, is, isFunction, type Node } from '../syntax.ts';
import type { IndexedPath } from '../treeIndex.ts';
import type { Walk } from '../walk.ts';
import { addCatchProbe, canCatchLater, onlyRejects, type TryPath } from './holdCatches.ts';
import { addQueueProbes } from './holdQueues.ts';

/** The texts go around the `try` of the function's frame. */
interface HoldProbe {
  readonly traits: number;
  readonly open: string;
  readonly close: string;
}

const none: HoldProbe = { traits: 0, open: '', close: '' };

/** To be called before the probes of calls are planned, which must see a queue as it is arranged. */
export function addHoldProbes(walk: Walk): void {
  if (!walk.holdsMessages) return;
  addQueueProbes(walk);
  for (const path of walk.tree.all('CallExpression', 'OptionalCallExpression')) {
    if (!walk.mayProbe(path)) continue;
    if (holdTraitsOf(path, walk) & holdTraits.isCaught) addCatchProbe(triesAround(path)[0]!, walk);
    const statement = awaitingStatementOf(path, walk);
    if (statement) walk.statements.add('after', statement, { text: `if(${G}.n.z())(await ${G}.n.h())();`, sites: [] });
  }
}

/** `const message = await call();` */
function awaitingStatementOf(path: IndexedPath, { compiled }: Walk): IndexedPath | undefined {
  const awaiting = outermost(path).parent!;
  if (awaiting.type !== 'AwaitExpression' || path.owner === undefined || compiled.restored.has(path.owner.node)) return undefined;
  const statement = outermost(awaiting).parent!.parent!;
  const isAlone = is(statement.node, 'VariableDeclaration') && statement.node.declarations.length === 1;
  return isAlone && statement.parent!.type === 'BlockStatement' ? statement : undefined;
}

/** `frame`: the variable with its frame. */
export function holdProbeOf({ node }: IndexedPath<FunctionNode>, frame: string, walk: Walk): HoldProbe {
  if (!walk.holdsMessages || node.generator || node.kind === 'constructor' || node.kind === 'set' || walk.compiled.restored.has(node))
    return none;
  const traits = holdTraits.canWait;
  if (node.async) return { traits, open: `if(${G}.n.w())(await ${G}.n.h(${frame}))();`, close: '' };
  if (
    declaresAgain(
      node.body!,
      node.params.flatMap((each) => boundNames(each)),
    )
  )
    return none;
  return { traits, open: `const ${frame}b=()=>{`, close: `};return ${G}.n.w()?${G}.n.h(${frame},${frame}b):${frame}b()` };
}

/** In a closure, a `var` with the name of a parameter would lose the argument. */
function declaresAgain(node: Node, names: readonly string[]): boolean {
  let isFound =
    is(node, 'VariableDeclaration') &&
    node.kind === 'var' &&
    node.declarations.some(({ id }) => boundNames(id).some((name) => names.includes(name)));
  if (!isFunction(node))
    forEachChild(node, (child) => {
      isFound ||= declaresAgain(child, names);
    });
  return isFound;
}

/** The bits of `holdTraits` for a call. */
export function holdTraitsOf(path: IndexedPath<CallNode>, walk: Walk): number {
  if (!walk.holdsMessages) return 0;
  const outer = outermost(path).parent!;
  const isReturned = is(outer.node, 'ReturnStatement') || isFunction(outer.node);
  const resolves = is(outer.node, 'CallExpression') && calleeName(outer.node.callee) === 'resolve';
  const isChained = path.owner !== undefined && isReaction(path.owner);
  const isPromised = resolves || (isReturned && (path.owner?.node.async || isChained));
  // These methods don't return what the functions return that they call.
  const hidesResult = /^(?:emit|dispatchEvent|forEach|map|flatMap|filter|some|every|find|reduce)$/.test(
    lastSegment(path.node.callee)?.name ?? '',
  );
  const isWrapped = is(outer.node, 'CallExpression') && calleeName(outer.node.callee) === 'Promise.resolve';
  const ofAwait =
    (outer.type === 'AwaitExpression' ? holdTraits.isAwaited : 0) |
    (isWrapped && outermost(outer).parent!.type === 'AwaitExpression' ? holdTraits.isAwaitedIndirectly : 0);
  const ofEnd = endsFunction(path) ? traitsOfEnd(path, { isPromised: isPromised && !hidesResult, isChained, resolves }, walk) : 0;
  return (hidesResult ? 0 : ofAwait) | ofEnd | (awaitingStatementOf(path, walk) ? holdTraits.canResumeLater : 0);
}

/** For a call that ends its function. */
function traitsOfEnd(path: IndexedPath, use: Readonly<Record<'isPromised' | 'isChained' | 'resolves', boolean>>, walk: Walk): number {
  const [attempt, second] = triesAround(path);
  if (attempt === undefined) return (use.isPromised ? holdTraits.isAwaited : 0) | (use.isChained ? 0 : holdTraits.isLast);
  const { block, handler, finalizer } = attempt.node;
  if (second !== undefined || path.node.start >= block.end) return 0;
  const traits = (use.isPromised ? holdTraits.isAwaitedIndirectly : 0) | (use.isChained ? 0 : holdTraits.isLastIndirectly);
  if (!handler) return isHousekeeping(finalizer!) ? traits : 0;
  if (use.resolves) return onlyRejects(attempt) ? traits : 0;
  return canCatchLater(attempt, walk) ? traits | holdTraits.isCaught : 0;
}

/** Within its function, the innermost first. */
function triesAround(path: IndexedPath): readonly TryPath[] {
  const found: TryPath[] = [];
  for (let at = path.parent; at !== undefined && at !== path.owner; at = at.parent)
    if (at.type === 'TryStatement') found.push(at as TryPath);
  return found;
}

/** Whether the function is the callback of a promise whose end other code can wait for. */
function isReaction(path: IndexedPath): boolean {
  const { node, parent } = outermost(path).parent!;
  return is(node, 'CallExpression') && lastSegment(node.callee)?.name === 'then' && parent!.type !== 'ExpressionStatement';
}

/** A loop may go on to its next message. */
function endsFunction(path: IndexedPath): boolean {
  let hasReturned = false;
  for (let at = path; at.parent !== undefined && at.parent !== path.owner; at = at.parent) {
    const { node } = at.parent;
    hasReturned ||= at.type === 'ReturnStatement';
    let isFollowed = false;
    if (!hasReturned && /^(?:BlockStatement|SwitchCase|SequenceExpression)$/.test(node.type))
      forEachChild(node, (next) => {
        isFollowed ||= next.start >= at.node.end && !isHousekeeping(next);
      });
    if (isFollowed) return false;
  }
  return true;
}

/** A transport prints, clears its flag, or schedules its next round. */
function isHousekeeping(node: Node): boolean {
  if (is(node, 'ExpressionStatement')) return isHousekeeping(node.expression);
  if (is(node, 'BlockStatement')) return node.body.every(isHousekeeping);
  if (is(node, 'IfStatement')) return isHousekeeping(node.consequent) && (!node.alternate || isHousekeeping(node.alternate));
  if (is(node, 'AssignmentExpression')) return node.right.type === 'NullLiteral' || (is(node.right, 'BooleanLiteral') && !node.right.value);
  if (is(node, 'ReturnStatement')) return !node.argument;
  if (!is(node, 'CallExpression')) return /^(?:Break|Continue|Empty)Statement$/.test(node.type);
  const name = calleeName(node.callee);
  return (
    name.startsWith('console.') ||
    (/^set(?:Timeout|Immediate)$/.test(name) &&
      is(node.arguments[0], 'Identifier') &&
      !/^(?:res|done|c(?:b|allback))/.test(node.arguments[0].name))
  );
}
