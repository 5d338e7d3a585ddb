// Describes a call that may use a lock: its name, and an expression without side effects that identifies the lock.

import type { SiteFacts } from '../../model/facts/sites.ts';
import { keyOperators } from '../../model/source/keyOperators.ts';
import { endsWithWord, hasWord, namesMutex } from '../../model/words.ts';
import { originsOf } from '../bindings.ts';
import { escapeNonAscii } from '../editList.ts';
import { calleeName, lastSegment } from '../names.ts';
import { type CallNode, is, type Node, type NodeOf, unwrap } from '../syntax.ts';
import type { Walk } from '../walk.ts';

export interface LockCall {
  readonly node: CallNode;
  readonly method: string;
  /** Null for the call of a function. */
  readonly receiver: Node | null;
  /** `this.pool.acquire`. It can contain literals, so {@link addLockSite} names it otherwise. */
  readonly text: string;
  /** The calls in this file that create the receiver or the function, such as `new PQueue()`. */
  readonly origins: readonly CallNode[];
}

const maxTextLength = 80;
const maxOrigins = 4;

export function methodOf({ callee }: CallNode): string {
  return lastSegment(unwrap(callee))?.name ?? '';
}

export function describeCall(node: CallNode, { source, bindings }: Walk): LockCall {
  const outer = unwrap(node.callee);
  // Compilers turn the call of an imported function into `(0, module.name)(…)`.
  const callee = is(outer, 'SequenceExpression') ? outer.expressions.at(-1)! : outer;
  const method = methodOf(node);
  const receiver = is(outer, 'MemberExpression', 'OptionalMemberExpression') ? unwrap(outer.object) : null;
  const isShort = receiver !== null && callee.end - callee.start <= maxTextLength;
  const origins = originsOf(bindings, lastSegment(receiver ?? callee)?.name ?? '');
  return {
    node,
    method,
    receiver,
    origins,
    text: isShort ? source.slice(callee.start, callee.end).replace(/\s+|__vi\w+__\./g, '') : method,
  };
}

/** The text of a call, after the names of the classes and factories that its lock comes from. */
export function cluesOf({ text, origins }: LockCall): string {
  return [...origins.slice(0, maxOrigins).map(({ callee }) => calleeName(callee)), text].join(' ');
}

/** The name of the site, such as `locks.get(id).acquire()`, consists only of names, because a literal or a comment can be a secret. */
export function addLockSite({ node, method, text, receiver }: LockCall, at: Node, walk: Walk, facts: SiteFacts = {}): number {
  const name = `${text === method ? method : namesIn(node.callee).replace(/__vi\w+__\./g, '')}()`;
  const lockMethod = method.endsWith('acquire') ? 'acquire' : receiver !== null && (method === 'end' || method === 'drain') && 'close';
  const isOwnMethod = is(receiver, 'ThisExpression');
  return walk.edits.site('lock', name, at, { ...facts, ...(lockMethod && { lockMethod }), ...(isOwnMethod && { isOwnMethod }) });
}

function namesIn(wrapped: Node): string {
  const node = unwrap(wrapped);
  if (is(node, 'SequenceExpression')) return namesIn(node.expressions.at(-1)!);
  if (is(node, 'CallExpression')) return `${namesIn(node.callee)}(${node.arguments.map(namesIn).join()})`;
  const name = lastSegment(node)?.name ?? '…';
  return is(node, 'MemberExpression') ? namesIn(node.object) + (node.computed ? `[${namesIn(node.property)}]` : `.${name}`) : name;
}

/** The `Path` of tracer/features/synchronization/lockIds.ts; null if there is none. `mayHaveKey`: as in `locks.acquire(name)`. */
export function pathToLock(call: LockCall, mayHaveKey: boolean, walk: Walk, receiverPath?: string): string | null {
  const { node, receiver, text } = call;
  // `this.limit(job)` calls the lock itself.
  const lock = receiverPath ?? accessPathOf(receiver === null || isLimiter(call, walk) ? node.callee : receiver, walk);
  const key = node.arguments[0];
  const hasKey = mayHaveKey && key !== undefined && key.type !== 'ObjectExpression' && (namesMutex(cluesOf(call)) || text === 'acquire');
  const path = hasKey ? append(lock, accessPathOf(key, walk)) : lock;
  return path === null ? null : escapeNonAscii(`[${path}]`);
}

/** Whether the called function is named like a limiter, or is created like one: `pLimit(size)`, `create(2)`, `create({ concurrency })`. */
export function isLimiter({ method }: LockCall, { bindings }: Walk): boolean {
  if (endsWithWord(method, 'limiter')) return true;
  return originsOf(bindings, method).some(({ callee, arguments: args }) => {
    const [first, second] = args;
    if (hasWord(calleeName(callee), 'limiter') || (is(first, 'NumericLiteral') && second === undefined)) return true;
    return args.some(setsConcurrency);
  });
}

export function setsConcurrency(options: Node | undefined): boolean {
  if (!is(options, 'ObjectExpression')) return false;
  return options.properties.some((each) => is(each, 'ObjectProperty') && calleeName(each.key) === 'concurrency');
}

/** Without the outer brackets. */
export function accessPathOf(wrapped: Node, walk: Walk): string | null {
  const node = unwrap(wrapped);
  if (is(node, 'Identifier')) return walk.prefixes.has(node) ? null : node.name;
  if (is(node, 'StringLiteral', 'NumericLiteral')) return JSON.stringify(node.value);
  if (is(node, 'SequenceExpression')) return accessPathOf(node.expressions.at(-1)!, walk);
  if (is(node, 'CallExpression')) return pathOfResult(node, walk);
  if (is(node, 'BinaryExpression')) return pathOfOperation(node, walk);
  if (!is(node, 'MemberExpression')) return node.type === 'ThisExpression' ? 'this' : null;
  const name = lastSegment(node)?.name;
  if (name?.startsWith('#') && is(node.object, 'ThisExpression') && !/\bget\s*#/.test(walk.source)) return `this.${name}`;
  return append(accessPathOf(node.object, walk), node.computed ? accessPathOf(node.property, walk) : JSON.stringify(name));
}

/** `locks.get(id)` and `lockFor(id)` are taken to return the same lock for the same argument. */
function pathOfResult({ callee, arguments: args }: CallNode, walk: Walk): string | null {
  const isLookup = is(callee, 'MemberExpression') && lastSegment(callee)?.name === 'get';
  return args.reduce((path, each) => append(path, accessPathOf(each, walk)), accessPathOf(isLookup ? callee.object : callee, walk));
}

/** `i + 1` is the path from `i` through the keys `"+"` and `1`. The tracer computes it, because an operator could call `valueOf`. */
function pathOfOperation({ left, operator, right }: NodeOf<'BinaryExpression'>, walk: Walk): string | null {
  if (!Object.hasOwn(keyOperators, operator)) return null;
  return append(append(accessPathOf(left, walk), JSON.stringify(operator)), accessPathOf(right, walk));
}

function append(path: string | null, key: string | null): string | null {
  return path === null || key === null ? null : `${path},[${key}]`;
}
