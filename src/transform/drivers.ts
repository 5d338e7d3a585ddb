// Marks the calls of `next` that run a coroutine. The mark is a comment, which the tracer reads when such a call starts a generator.
//
//   if (!task.next().done) ready.push(task)                  a scheduler: it puts the generator back
//   function go() { task.next().done || setTimeout(go); }    a scheduler: it comes back in a later callback
//   while (!step.done) step = task.next(await step.value)    a scheduler: it answers each `yield`
//   ping.next(); pong.next();                                steps: they take turns, and their values are dropped
//   task.next(); task.next('go');                            steps: it gets an answer
//   const id = ids.next().value                              no mark: the caller only wants a value

import { entryOf } from '../model/entryOf.ts';
import { type Driver, driverMark } from '../model/kinds/drivers.ts';
import { probedCallee } from './calls.ts';
import { boundNames } from './declarations.ts';
import { lastSegment, nameOfNode } from './names.ts';
import { closest, consumerOf, contains, isLoop } from './paths.ts';
import { isArgument } from './probePlaces.ts';
import { scopeOf } from './scopes.ts';
import { type CallNode, is, isFunction, type Node, unwrap } from './syntax.ts';
import { type IndexedPath, inSubtree } from './treeIndex.ts';
import type { Walk } from './walk.ts';

interface Resumption {
  readonly call: IndexedPath<CallNode>;
  readonly receiver: Node;
  /** The variable at the start of the receiver, or else the text of the receiver. */
  readonly variable: string;
}

/** By name, within one function and those nested in it. */
type Uses = ReadonlyMap<string, readonly IndexedPath[]>;

export function markDrivers(walk: Walk): void {
  const { tree, source, edits } = walk;
  if (!source.includes('.next(')) return;
  const steps = tree.all('CallExpression', 'OptionalCallExpression').flatMap((call): Resumption | [] => {
    const { callee } = call.node;
    if (!is(callee, 'MemberExpression', 'OptionalMemberExpression') || lastSegment(callee)?.name !== 'next') return [];
    const receiver = unwrap(callee.object);
    return walk.mayProbe(call) ? { call, receiver, variable: variableOf(receiver) ?? source.slice(receiver.start, receiver.end) } : [];
  });
  const usesByOwner = new Map<IndexedPath, Uses>();
  const usesAround = ({ call: { owner } }: Resumption): Uses =>
    entryOf(usesByOwner, owner ?? tree.root, () =>
      Map.groupBy(inSubtree(tree.all('Identifier'), owner ?? tree.root), ({ node }) => node.name),
    );
  const droppedIn = Map.groupBy(steps.filter(dropsValue), ({ call }) => call.owner);
  const takesTurns = (step: Resumption): boolean =>
    changesReceiver(step) || droppedIn.get(step.call.owner)!.some(({ variable }) => variable !== step.variable);
  const driverOf = (own: readonly Resumption[]): Driver | undefined => {
    const running = own.filter((step) => runsToEnd(step, usesAround(step)));
    if (running.some((step) => schedules(step, usesAround(step), source))) return 'scheduler';
    return own.some(answers) || running.some(givesTurns) || (own.every(dropsValue) && own.some(takesTurns)) ? 'steps' : undefined;
  };
  const keyOf = ({ call, variable }: Resumption): string => `${scopeOf(variable, call)?.node.start} ${variable}`;
  for (const own of Map.groupBy(steps, keyOf).values()) {
    const driver = driverOf(own);
    if (driver === undefined) continue;
    for (const { call } of own) edits.insert(call.node.callee.end, `/*${driverMark(driver)}(\0)*/`, edits.site('call', 'next', call.node));
  }
}

function variableOf(node: Node): string | undefined {
  if (is(node, 'MemberExpression', 'OptionalMemberExpression')) return variableOf(unwrap(node.object));
  return is(node, 'Identifier') ? node.name : undefined;
}

const answers = ({ call }: Resumption): boolean => call.node.arguments.length > 0;

/** `done` for `task.next().done`. */
const fieldRead = ({ call }: Resumption): string | undefined => lastSegment(consumerOf(call).node)?.name;

const isDropped = (call: IndexedPath): boolean => is(consumerOf(call).node, 'ExpressionStatement', 'ArrowFunctionExpression');

const dropsValue = (step: Resumption): boolean => is(consumerOf(step.call).node, 'ExpressionStatement') || fieldRead(step) === 'done';

/** The loop around a call, or else its function. */
const repeaterOf = (call: IndexedPath): Node | undefined => closest(call, (node) => isLoop(node) || isFunction(node))?.node;

/** Whether each pass of a loop, or each call of a callback, can resume another generator. */
function changesReceiver({ call, receiver, variable }: Resumption): boolean {
  const [repeater, scope] = [repeaterOf(call), scopeOf(variable, call)];
  if (repeater === undefined || !(isLoop(repeater) || isArgument(call.owner!))) return false;
  return (is(receiver, 'MemberExpression') && receiver.computed) || (scope !== undefined && contains(repeater, scope.node));
}

/** Whether the generator is a parameter, or a field. */
function isGiven({ call, receiver, variable }: Resumption): boolean {
  const scope = scopeOf(variable, call)?.node;
  return (
    is(receiver, 'MemberExpression') || (scope !== undefined && isFunction(scope) && scope.params.flatMap(boundNames).includes(variable))
  );
}

/** Code that runs a generator to its end must read `done`. If it is a generator itself, it only combines the values of others. */
function runsToEnd(step: Resumption, uses: Uses): boolean {
  const readsDone = (uses.get('done') ?? []).some(
    ({ parent }) => parent!.type === 'MemberExpression' || parent!.parent?.type === 'ObjectPattern',
  );
  return readsDone && fieldRead(step) !== 'value' && step.call.owner?.node.generator !== true;
}

/** Whether a loop resumes one generator after the other, or a timer resumes one. */
function givesTurns(step: Resumption): boolean {
  const { call } = step;
  const repeater = repeaterOf(call);
  if (repeater !== undefined && isLoop(repeater)) return changesReceiver(step);
  const outer = call.owner?.parent?.node;
  return is(outer, 'CallExpression') && probedCallee(outer) !== null && !contains(outer, scopeOf(step.variable, call)?.node ?? outer);
}

function schedules(step: Resumption, uses: Uses, source: string): boolean {
  const { call, variable, receiver } = step;
  const { owner } = call;
  const repeater = repeaterOf(call);
  if (repeater === undefined) return false;
  // Otherwise the code has one generator of its own, as in a test that takes it through some of its steps.
  const isForAny = isLoop(repeater) || isGiven(step);
  if (answers(step) && !isDropped(call) && isForAny) return true;
  const isPutBack = (use: IndexedPath): boolean =>
    (isForAny || use.owner !== owner) &&
    use.order > call.order &&
    contains(repeater, use.node) &&
    isArgument(use) &&
    isDropped(consumerOf(use) as IndexedPath);
  // `this.current` has no variable.
  const own = uses.get(variable) ?? uses.get(lastSegment(receiver)?.name ?? '')?.map(({ parent }) => parent!) ?? [];
  const ownName = owner && nameOfNode(owner.node, owner.parent!.node, source);
  const isForLater = (use: IndexedPath): boolean => use.owner !== owner || isArgument(use);
  return own.some(isPutBack) || (uses.get(ownName ?? '') ?? []).some(isForLater);
}
