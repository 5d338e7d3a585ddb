// Probes the paths on which a function skips its completion callback. The callback itself stays as it is.
//
// A variable of each call is 0 at first, the id of the call once it has left at an exit, and −1 once the callback is used.

import { runtimeGlobal as G } from '../../model/contract/launch.ts';
import { someChild } from '../children.ts';
import { boundNames } from '../declarations.ts';
import { declaredName, lastSegment } from '../names.ts';
import { responseOf } from '../parameters.ts';
import { closest, consumerOf, contains, isLoop, type Path, statementOf } from '../paths.ts';
import { scopeOf } from '../scopes.ts';
import { type FunctionNode, is, isFunction, type Node, type NodeOf, unwrap } from '../syntax.ts';
import { type IndexedPath, inSubtree, type TreeIndex } from '../treeIndex.ts';
import type { Walk } from '../walk.ts';
import { addExitProbes, type Exit, findDuty, forEachPath, isReference, probeCall } from './exits.ts';
import { addRepeatProbes } from './repeatedCalls.ts';

type Call = NodeOf<'CallExpression' | 'OptionalCallExpression'>;

/** These call a closure any number of times. */
const repeats = /^(?:on|addListener|addEventListener|subscribe|setInterval|forEach|map|watch)$/;

/** Adds the function to `steps` if it has a completion callback. */
export function addCallbackProbes(owner: IndexedPath, node: FunctionNode, steps: Map<Node, readonly Path[]>, walk: Walk): void {
  const parent = owner.parent!.node;
  const isExecutor = is(parent, 'NewExpression') && lastSegment(parent.callee)?.name === 'Promise';
  const names = isExecutor ? node.params.flatMap(nameOfParameter) : nameOfParameter(node.params.at(-1));
  const text = names.length === 0 ? '' : walk.source.slice(node.body!.start, node.end);
  if (!names.some((name) => text.includes(`${name}(`) || text.includes(`${name}?.(`)) || /\barguments\b/.test(text)) return;
  const uses = findUses(owner, names, walk.tree);
  const calls = uses.flatMap((use) => callOf(use) ?? []);
  if (!isExecutor && !(isCompletion(calls, owner) && responseOf(node, parent, walk.source) === undefined)) return;
  if (!isExecutor) addRepeatProbes(owner, calls, names[0]!, passesError, walk);
  if (!isExecutor) steps.set(node, uses);
  const duty = findDuty(owner, uses);
  if (duty === null) return;
  const name = isExecutor ? 'Promise' : declaredName(node, parent, '', walk.source, node.async ? 'async' : 'function');
  const ownerSite = walk.edits.site('call', name, isExecutor ? parent : node);
  const state = `${G}k${node.start}`;
  walk.statements.addFirst(owner, { text: `var ${state}=0;`, sites: [] });
  // Attaching to a process edits only async functions, so the declaration can be missing.
  const used = { text: `typeof ${state}=="number"&&(${state}>0&&${probeCall('callbackCalled', state)},${state}=-1)`, sites: [ownerSite] };
  for (const use of uses) {
    const argument = lastRiskyArgument(use);
    if (argument === undefined) walk.statements.add('before', statementOf(use), { ...used, text: `${used.text};` });
    else walk.statements.follow(argument, used);
  }
  addExitProbes(duty, `${node.start}`, walk, (exit, operands) => {
    const isExpected = !isExecutor && isMistake(exit, owner, calls, name, walk.source);
    const call = probeCall('callbackSkipped', `${state},${operands},\0,${names[0]},${Number(isExpected)}`);
    return { text: `if(${state}!==-1)${state}=${call}[0]`, sites: [walk.edits.site('call', names[0]!, exit.at.node), ownerSite] };
  });
}

/** `done(null, JSON.parse(text))` may throw before the call. */
function lastRiskyArgument(use: Path): Node | undefined {
  const args = (callOf(use)?.node as Call | undefined)?.arguments ?? [];
  const last = args.at(-1);
  const mayThrow = (node: Node): boolean =>
    is(node, 'CallExpression', 'AwaitExpression') || (!isFunction(node) && someChild(node, mayThrow));
  return last !== undefined && last.type !== 'SpreadElement' && !isFunction(unwrap(last)) && args.some(mayThrow) ? last : undefined;
}

export function nameOfParameter(parameter: Node | undefined): readonly string[] {
  const target = is(parameter, 'AssignmentPattern') ? parameter.left : parameter;
  return is(target, 'Identifier') && /^[\w$]+$/.test(target.name) ? [target.name] : [];
}

/** Whatever calls the callback, passes it on or stores it. A test for its presence does not. */
function findUses(owner: IndexedPath, names: readonly string[], tree: TreeIndex): readonly Path[] {
  const uses: Path[] = [];
  const { body } = owner.node as FunctionNode;
  for (const path of inSubtree(tree.all('Identifier'), owner)) {
    const { node } = path;
    if (!names.includes(node.name) || path.isErased || !isReference(path) || !contains(body, node)) continue;
    const user = consumerOf(path).node;
    const isTest =
      is(user, 'UnaryExpression', 'BinaryExpression', 'IfStatement') || (is(user, 'LogicalExpression') && user.operator === '&&');
    const assigned = closest(path, (each) => is(each, 'AssignmentExpression') || isFunction(each))?.node;
    const isDefault = is(assigned, 'AssignmentExpression') && is(assigned.left, 'Identifier') && assigned.left.name === node.name;
    if (!isTest && !(isDefault && !is(user, 'CallExpression')) && scopeOf(node.name, path)?.node === owner.node) uses.push(path);
  }
  return uses;
}

export function callOf(use: Path): Path | undefined {
  const call = consumerOf(use);
  return is(call.node, 'CallExpression', 'OptionalCallExpression') && unwrap(call.node.callee) === use.node ? call : undefined;
}

/** A completion callback is called for its effect, at most once, and without an error when all is well. */
function isCompletion(calls: readonly Path[], owner: Path): boolean {
  const isLast = (call: Path): boolean => {
    const user = closest(call.parent, (node) => unwrap(node) === node && !is(node, 'LogicalExpression', 'ConditionalExpression'))!.node;
    const isVoid = is(user, 'UnaryExpression') && user.operator === 'void';
    const isInLoop = closest(call, (node) => isLoop(node) || node === owner.node)!.node !== owner.node;
    return is(user, 'ReturnStatement') || ((is(user, 'ExpressionStatement') || isFunction(user) || isVoid) && !isInLoop);
  };
  return calls.every(isLast) && calls.some(({ node }) => (node as Call).arguments.length === 0 || isErrorFirst(node as Call));
}

export function passesError({ node }: Path): boolean {
  return (node as Call).arguments.length > 0 && !isErrorFirst(node as Call);
}

function isErrorFirst({ arguments: [first] }: Call): boolean {
  return is(first, 'NullLiteral') || (is(first, 'Identifier') && first.name === 'undefined');
}

/** Whether the caller must expect the callback although the function has left here. Other exits count only if a wait depends on them. */
function isMistake({ kind, at, within }: Exit, owner: Path, calls: readonly Path[], name: string, source: string): boolean {
  const { params, async } = owner.node as FunctionNode;
  const listener = closest(within, (node, { parent }) => node === owner.node || (isFunction(node) && isRepeating(parent!.node)))!;
  // The caller of a synchronous function gets its error.
  if (listener.node !== owner.node || (kind === 'throw' && within.node === owner.node && !async)) return false;
  const guard = closest(at, (node) => is(node, 'IfStatement', 'CatchClause', 'SwitchStatement') || node === within.node)!.node;
  const others = params.slice(0, -1).flatMap(boundNames);
  if (answersOtherwise({ node: kind === 'return' || is(guard, 'CatchClause') ? guard : at.node, parent: at.parent }, others)) return false;
  if (kind === 'throw' || kind === 'caught' || is(guard, 'CatchClause')) return true;
  // A test of anything else is about the state of the program: cancelled, closed, or already called.
  const tested = is(guard, 'IfStatement') ? source.slice(guard.test.start, guard.test.end).match(/(?<![.\w$])[\w$]+/g) : null;
  const isAboutResult =
    within.node !== owner.node && (within.node as FunctionNode).params.flatMap(boundNames).some((each) => tested?.includes(each));
  if (isAboutResult) return true;
  const isAboutInput =
    is(guard, 'SwitchStatement') || tested?.some((each) => others.includes(each) || isConstantOf(each, at, owner)) === true;
  return isAboutInput && (calls.some(({ node }) => isErrorFirst(node as Call)) || isPassedOn(owner, name, source));
}

export function isRepeating(call: Node): boolean {
  return is(call, 'CallExpression') && repeats.test(lastSegment(call.callee)?.name ?? '');
}

function isConstantOf(name: string, at: Path, owner: Path): boolean {
  const scope = scopeOf(name, at)?.node;
  const declares = (each: Node): boolean =>
    is(each, 'VariableDeclaration') && each.kind === 'const' && each.declarations.some(({ id }) => boundNames(id).includes(name));
  return is(scope, 'BlockStatement') && contains(owner.node, scope) && scope.body.some(declares);
}

/** Middleware ends a chain on purpose, with a statement such as `socket.destroy()` or `context.status = 401`. */
function answersOtherwise(branch: Path, parameters: readonly string[]): boolean {
  let answers = false;
  forEachPath(branch, ({ node, parent }) => {
    const isStatement = is(parent!.node, 'ExpressionStatement', 'ReturnStatement');
    let target = !isStatement ? null : is(node, 'CallExpression') ? node.callee : is(node, 'AssignmentExpression') ? node.left : null;
    while (is(target, 'MemberExpression', 'CallExpression')) target = is(target, 'CallExpression') ? target.callee : target.object;
    answers ||= is(target, 'Identifier') && parameters.includes(target.name);
    return !answers;
  });
  return answers;
}

/** Whether other code calls the function, such as a queue or a stream, and supplies the callback. */
function isPassedOn({ node, parent }: Path, name: string, source: string): boolean {
  if (is(node, 'ObjectMethod') || is(parent!.node, 'CallExpression', 'NewExpression', 'ObjectProperty', 'ArrayExpression')) return true;
  return (
    !source.includes(`.${name}(`) &&
    source.split(`${name}(`).length <= 2 &&
    (is(node, 'ClassMethod') || source.includes(`(${name},`) || source.includes(`, ${name}`))
  );
}
