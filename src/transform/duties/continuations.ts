// Probes continuations: the callbacks without which work that has begun can't finish. Other callbacks may never be called, as listeners are.
//
//   function job(id, done) {                   a step: its last parameter is a completion callback
//     lock.acquire(() => { work(); done(); })  a continuation, because it reports the success of the step
//   }
//   each(ids, job, () => report())             a continuation, because it follows a step among the arguments
//
// Each call of a step has a token with the site of the continuation that it has handed over last: see tracer/features/retainers/continuations.ts.

import { runtimeGlobal as G } from '../../model/contract/launch.ts';
import { entryOf } from '../../model/entryOf.ts';
import { originsOf } from '../bindings.ts';
import { probedCallee } from '../calls.ts';
import { planProbe } from '../locks/lockProbes.ts';
import { calleeName, lastSegment, topicOf } from '../names.ts';
import { consumerOf, contains, type Path, statementOf } from '../paths.ts';
import { scopeOf } from '../scopes.ts';
import { type CallNode, type FunctionNode, is, isFunction, type Node, unwrap } from '../syntax.ts';
import { type IndexedPath, inSubtree } from '../treeIndex.ts';
import type { Walk } from '../walk.ts';
import { callOf, isRepeating, nameOfParameter, passesError } from './callbacks.ts';
import { probeCall } from './exits.ts';

/** By step: the uses of its completion callback. */
type Steps = ReadonlyMap<Node, readonly Path[]>;
type FunctionPath = IndexedPath<FunctionNode>;

export function addContinuationProbes(steps: Steps, walk: Walk): void {
  if (steps.size === 0) return;
  const functions = new Map<Node, FunctionPath>(walk.tree.all('Function').map((path) => [path.node, path]));
  const takesStep = createStepTest(steps, functions, walk);
  const tokens = new Map<Node, string>();
  for (const call of walk.tree.all('CallExpression')) {
    const last = call.node.arguments.at(-1);
    const callback = last && functions.get(onlyValueOf(last, walk));
    if (!callback || !canContinue(call, last, callback, walk)) continue;
    const step = stepOf(call, callback, steps);
    if (step === undefined && !(takesOutcome(callback.node) && takesStep(call.node))) continue;
    const site = walk.edits.site('call', calleeName(call.node.callee), last);
    const token = step === undefined ? '' : entryOf(tokens, step.node, () => addToken(step, steps.get(step.node)!, site, walk));
    planProbe(last, 'continuationPassed', site, token, walk);
    walk.statements.addFirst(callback, { text: `${probeCall('continuationCalled', `0,${token}`)};`, sites: [site] });
  }
}

/** The expression itself, or the only value that the file gives to its name. */
function onlyValueOf(expression: Node, { bindings }: Walk): Node {
  const node = unwrap(expression);
  const values = is(node, 'Identifier') ? bindings.values.get(node.name) : undefined;
  return values?.length === 1 ? values[0]! : node;
}

/** A timer or a `then` is a task anyway. A call whose result is kept can be cancelled through that. */
function canContinue(call: IndexedPath<CallNode>, argument: Node, callback: FunctionPath, walk: Walk): boolean {
  const [{ body, generator }, name, user] = [callback.node, unwrap(argument), consumerOf(call).node];
  if (call.isErased || !body || generator || (is(body, 'BlockStatement') && body.body.length === 0)) return false;
  if (is(name, 'Identifier') && !isDeclaredAs(name.name, call, callback)) return false;
  const isDropped = isFunction(user) || is(user, 'ExpressionStatement', 'ReturnStatement', 'ConditionalExpression');
  return isDropped && probedCallee(call.node) === null && !isRepeating(call.node) && !walk.isLibrary(call.node) && !walk.isLibrary(body);
}

function isDeclaredAs(name: string, at: Path, { node, parent }: FunctionPath): boolean {
  return (
    (is(node, 'FunctionDeclaration') || is(parent!.node, 'VariableDeclarator')) && scopeOf(name, at)?.node === scopeOf(name, parent!)?.node
  );
}

/** A function that adds a listener at once, such as `onClose(callback)`, only subscribes its caller. */
function stepOf(call: IndexedPath<CallNode>, callback: FunctionPath, steps: Steps): FunctionPath | undefined {
  const reportsSuccess = (use: Path): boolean => contains(callback.node, use.node) && !(callOf(use) && passesError(callOf(use)!));
  let step = callback.owner;
  while (step !== undefined && !steps.get(step.node)?.some(reportsSuccess)) step = step.owner;
  return step === call.owner && topicOf(call.node) ? undefined : step;
}

/** `()` or `(error, result)`, unlike the handler that follows a middleware. */
function takesOutcome({ params }: FunctionNode): boolean {
  return params.length === 0 || (params.length <= 2 && /^_?e(?:rr|$)/.test(nameOfParameter(params[0])[0] ?? ''));
}

/** Whether a call has a step before its last argument, or goes to an object that was created with one, as a queue is. */
function createStepTest(steps: Steps, functions: ReadonlyMap<Node, FunctionPath>, walk: Walk): (call: CallNode) => boolean {
  const known = new Map<Node, boolean>();
  const hasStep = (expression: Node | null = null): boolean => {
    const node = expression && onlyValueOf(expression, walk);
    if (node === null || known.has(node)) return known.get(node!) === true;
    known.set(node, false);
    known.set(node, is(node, 'ArrayExpression') ? node.elements.some(hasStep) : steps.has(node) || (isFunction(node) && delegates(node)));
    return known.get(node)!;
  };
  // As `(id, done) => series(steps, done)` does.
  const delegates = (node: FunctionNode): boolean =>
    inSubtree(walk.tree.all('CallExpression'), functions.get(node)!).some(({ node: call }) => {
      const last = call.arguments.at(-1);
      return is(last, 'Identifier') && nameOfParameter(node.params.at(-1)).includes(last.name) && takesStep(call);
    });
  const takesStep = (call: CallNode): boolean => {
    if (call.arguments.length < 2 || topicOf(call)) return false;
    const origins = is(call.callee, 'MemberExpression') ? originsOf(walk.bindings, lastSegment(call.callee.object)?.name ?? '') : [];
    return [...call.arguments.slice(0, -1), ...(origins[0]?.arguments ?? [])].some(hasStep);
  };
  return takesStep;
}

/** @returns an operand. Attaching to a process edits only async functions, so the declaration can be missing. */
function addToken(step: FunctionPath, uses: readonly Path[], site: number, { statements }: Walk): string {
  const name = `${G}h${step.node.start}`;
  const token = `typeof ${name}=="object"?${name}:[-1]`;
  statements.addFirst(step, { text: `var ${name}=[0];`, sites: [] });
  for (const use of uses)
    statements.add('before', statementOf(use), { text: `${probeCall('stepCompleted', `0,${token}`)};`, sites: [site] });
  return token;
}
