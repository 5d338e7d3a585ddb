// Collects how the code of one function uses the results of its calls, and selects the suspect ones.

import type { SiteUse } from '../../model/facts/sites.ts';
import { testCalls } from '../../model/testRunners.ts';
import { startsWithWord } from '../../model/words.ts';
import { calleeName, methodName } from '../names.ts';
import { consumerOf } from '../paths.ts';
import { type CallNode, is, type Node, type NodeOf, unwrap } from '../syntax.ts';
import type { IndexedPath } from '../treeIndex.ts';
import { mappedCall } from './callbacks.ts';
import { type Body, type Context, isInTry, isQuoted, useOf } from './contexts.ts';
import { canBeQuoted } from './resultUse.ts';

/** What the code of one body does. */
export interface Uses {
  /** Whether it may await the items of an array. */
  awaitsItems: boolean;
  readonly calls: Map<CallNode, SiteUse>;
  /** By variable: the call that initializes it. */
  readonly variables: Map<string, CallNode>;
  readonly values: Set<string>;
  readonly awaited: Set<string>;
  /** The properties of variables that are used, and those of them that are assigned, as `name.property`. */
  readonly members: Set<string>;
  readonly assigned: Set<string>;
  /** The variables that synchronous code returns. */
  readonly returned: Set<string>;
  /** What may be a lock: the receivers of `acquire`, `name()` for its result, and `name=` for a flag or counter that was raised. */
  readonly held: Set<string>;
  /** Of the calls that are neither awaited nor destructured. */
  readonly otherNames: Set<string>;
}

export function createUses(): Uses {
  return {
    awaitsItems: false,
    calls: new Map(),
    variables: new Map(),
    values: new Set(),
    members: new Set(),
    assigned: new Set(),
    returned: new Set(),
    awaited: new Set(),
    held: new Set(),
    otherNames: new Set(),
  };
}

/** Calls that return no promise, or one that is not meant to be awaited. */
const harmless = [
  /^(?:console|process|performance|path|Math|JSON|Object|Array|Number|String|Date|Buffer|Atomics)(?:\.|$)/,
  new RegExp(`^(?:${testCalls.test}|${testCalls.suite})(?:\\.|$)`),
  /(?:^|\.)(?:then|catch|finally|on|off|emit|push|forEach|map|filter|slice|split|join|includes|resolve|reject|require|assert|ok|…)$/,
  /^(?:set|clear)(?:Timeout|Interval|Immediate)$|^queueMicrotask$|Sync$|[eE]qual$|^__/,
];

export function isHarmless({ callee }: CallNode): boolean {
  const name = calleeName(callee);
  // Compiled to CommonJS, the alias of an import from `node:timers/promises` is lost.
  if (name === 'setTimeout' && !is(callee, 'Identifier')) return false;
  return harmless.some((pattern) => pattern.test(name));
}

/** The types of the nodes that {@link noteUse} needs. */
export const notedTypes = [
  'AssignmentExpression',
  'UpdateExpression',
  'ReturnStatement',
  'CallExpression',
  'AwaitExpression',
  'ForOfStatement',
  'VariableDeclarator',
] as const;

export function noteUse(path: IndexedPath, context: Context, body: Uses): void {
  const { node } = path;
  if (is(node, 'AssignmentExpression') && node.operator === '=' && is(node.left, 'MemberExpression'))
    body.assigned.add(memberOf(node.left));
  if (is(node, 'ReturnStatement') && node.argument && !context.isAsync) body.returned.add(variableOf(node.argument));
  if (is(node, 'CallExpression')) {
    const use = useOf(path, context);
    body.awaitsItems ||= calleeName(node.callee).startsWith('Promise.');
    if (use === 'dropped') body.calls.set(node, isInTry(path, context) ? 'dropped in try' : 'dropped');
    else if (use === 'value' && !isQuoted(path, context)) body.calls.set(node, 'used as value');
    noteDestructuring(node, path.parent!.node, body);
  } else if (is(node, 'AwaitExpression')) {
    const name = calleeName(node.argument);
    if (startsWithWord(name, 'acquire')) body.held.add(name.split('.')[0]!);
    if (is(node.argument, 'Identifier')) body.awaited.add(node.argument.name);
    if (!is(node.argument, 'CallExpression')) body.awaitsItems = true;
    else if (mappedCall(node.argument)) body.calls.set(node.argument, 'used as value');
  } else if (is(node, 'ForOfStatement')) {
    body.awaitsItems ||= node.await;
  } else if (is(node, 'VariableDeclarator') && is(node.id, 'Identifier') && node.init) {
    const call = unwrap(node.init);
    if (is(call, 'CallExpression')) body.variables.set(node.id.name, call);
    else if (is(call, 'AwaitExpression') && startsWithWord(calleeName(call.argument), 'acquire')) body.held.add(`${node.id.name}()`);
  } else if (switchedBy(node, true) !== '') body.held.add(`${switchedBy(node, true)}=`);
}

/** To be called after {@link noteUse} has found all variables of the body. */
export function noteVariable(path: IndexedPath<NodeOf<'Identifier'>>, context: Context, body: Uses): void {
  if (!body.variables.has(path.node.name)) return;
  if (useOf(path, context) === 'value') body.values.add(path.node.name);
  const user = consumerOf(path).node;
  if (is(user, 'MemberExpression') && !context.isAsync) body.members.add(memberOf(user));
}

function memberOf({ object, property }: NodeOf<'MemberExpression'>): string {
  return `${variableOf(object)}.${variableOf(property)}`;
}

function variableOf(node: Node): string {
  const inner = unwrap(node);
  return is(inner, 'Identifier') ? inner.name : '';
}

/** The flag or counter that `this.isBusy = true` or `inFlight++` turns on, or that the opposite turns off. Empty for other code. */
export function switchedBy(node: Node, isOn: boolean): string {
  if (is(node, 'UpdateExpression')) return node.operator === (isOn ? '++' : '--') ? calleeName(node.argument) : '';
  if (!is(node, 'AssignmentExpression')) return '';
  const isFlag = is(node.right, 'BooleanLiteral') && node.right.value === isOn;
  return isFlag || node.operator === (isOn ? '+=' : '-=') ? calleeName(node.left) : '';
}

function noteDestructuring(call: CallNode, parent: Node, { calls, otherNames }: Uses): void {
  const isDestructured = is(parent, 'VariableDeclarator', 'ForOfStatement') && canBeQuoted(call, parent);
  if (isDestructured) calls.set(call, 'destructured');
  else if (!is(parent, 'AwaitExpression')) otherNames.add(methodName(call.callee));
}

export function suspectCalls(
  { isSuspect }: Body,
  { awaitsItems, calls, variables, values, awaited, members, assigned, returned, otherNames }: Uses,
  asyncNames: ReadonlySet<string>,
): [Node, SiteUse][] {
  // A promise that gets properties of its own and is returned. To read any other property is to mistake it for its result.
  const isExtended = (name: string): boolean => {
    const own = [...members].filter((member) => member.startsWith(`${name}.`) && !/\.(?:then|catch|finally)$/.test(member));
    return own.length > 0 && own.every((member) => assigned.has(member));
  };
  const isMeantAsPromise = (name: string): boolean => awaited.has(name) || (returned.has(name) && isExtended(name));
  for (const [name, call] of variables) if (values.has(name) && !isMeantAsPromise(name)) calls.set(call, 'used as value');
  for (const [call, kind] of calls) {
    const item = kind === 'used as value' && !awaitsItems ? mappedCall(call) : undefined;
    if (item !== undefined) calls.set(item, kind);
  }
  return [...calls].filter(([call, kind]) => {
    const method = methodName(call.callee);
    if (kind === 'used as value' && method === 'map') return false;
    // Without a probe, only its name identifies the call.
    if (kind === 'destructured' && otherNames.has(method)) return false;
    return asyncNames.has(method) || (isSuspect && !isHarmless(call));
  });
}
