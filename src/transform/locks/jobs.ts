// Recognizes calls that pass a job to a lock or a limiter, such as `mutex.runExclusive(async () => …)` and `limit(() => load(page))`.

import { hasWord, isWord, namesMutex } from '../../model/words.ts';
import { originsOf } from '../bindings.ts';
import { someChild } from '../children.ts';
import { canBeBlock } from '../declarations.ts';
import { calleeName } from '../names.ts';
import { type CallNode, is, isErased, isFunction, type Node, type NodeOf } from '../syntax.ts';
import type { Walk } from '../walk.ts';
import { startOf } from './leases.ts';
import { addLockSite, cluesOf, describeCall, isLimiter, type LockCall, methodOf, pathToLock, setsConcurrency } from './lockCall.ts';
import { planProbe } from './lockProbes.ts';
import { planReceiver } from './receivers.ts';
import { factsOfSettling } from './settledNames.ts';

export function planJob(node: CallNode, walk: Walk): void {
  const limited = limitedFunctionOf(node, walk);
  if (limited !== undefined) return planLimitedCall(describeCall(node, walk), limited, walk);
  const job = node.arguments.find((each) => is(each, 'ArrowFunctionExpression'));
  const named = job === undefined ? namedJobOf(node.arguments[0], walk) : undefined;
  if ((job ?? named) === undefined || node.type !== 'CallExpression') return;
  const call = describeCall(node, walk);
  if (!takesJob(call, walk) || walk.isLibrary(node)) return;
  if (job === undefined) return planNamedJob(call, named!, walk);
  const start = probedPart(job);
  const path = pathToLock(call, node.arguments[0] !== job, walk);
  // The job evaluates the path again, so its variables must mean the same there.
  if (!start || path === null || declaresAny(job, new Set(path.replace(/".*?"/g, '').split(/[[\],]/)), false) || path.includes('\\'))
    return;
  const site = addLockSite(call, node, walk, factsOfSettling(job));
  planReceiver(call, site, 'job', walk);
  planProbe(node, 'jobQueued', site, path, walk);
  planProbe(start, job.async ? 'jobStarted' : 'jobReturned', site, path, walk);
}

/** `save` for a call of `limited`, after `limited = throttle(save, 10, 1000, { concurrency: 1 })`. */
function limitedFunctionOf(node: CallNode, walk: Walk): Node | undefined {
  if (node.type !== 'CallExpression' || !walk.source.includes('concurrency') || walk.isLibrary(node)) return undefined;
  const [origin, other] = originsOf(walk.bindings, methodOf(node));
  if (other !== undefined || origin?.type !== 'CallExpression' || !origin.arguments.slice(1).some(setsConcurrency)) return undefined;
  return hasWord(calleeName(origin.callee), 'limiter') || /throttle/i.test(calleeName(origin.callee)) ? origin.arguments[0] : undefined;
}

/** Each call of the limited function holds a slot. If that function has no task, its calls are known only as requests. */
function planLimitedCall(call: LockCall, limited: Node, walk: Walk): void {
  const job = namedJobOf(limited, walk) ?? namedJobOf(call.node.arguments[0], walk);
  if (job !== undefined) return planNamedJob(call, job, walk);
  const path = pathToLock(call, false, walk);
  if (path !== null) planProbe(call.node, 'leaseRequested', addLockSite(call, call.node, walk), path, walk);
}

interface NamedJob {
  /** Unique in the file. */
  readonly name: string;
  readonly start: Node;
}

/** An async function of this file that is the first argument, as in `limit(load, page)` and `limit(async function () {…})`. */
function namedJobOf(first: Node | undefined, { bindings, isLibrary }: Walk): NamedJob | undefined {
  const { parameters, imports } = bindings;
  const isOwn = is(first, 'Identifier') && !parameters.has(first.name) && !imports.has(first.name);
  const values = isOwn ? bindings.values.get(first.name) : [first];
  if (!values?.some(isAsync)) return undefined;
  // `{ load }` is a further binding of the name.
  const [job, other] = values.filter((each) => !is(each, 'Identifier'));
  if (other !== undefined || job === undefined || !isFunction(job) || !job.async || job.generator || isLibrary(job)) return undefined;
  const start = is(job.body, 'BlockStatement') ? startOf(job) : job.body;
  return start ? { name: is(first, 'Identifier') ? first.name : `function at ${job.start}`, start } : undefined;
}

function isAsync(node: Node | undefined): boolean {
  return node !== undefined && isFunction(node) && node.async;
}

/** The function does not know its lock, and other code may call it too. The reader of the trace pairs requests and calls by `callback`. */
function planNamedJob(call: LockCall, { name, start }: NamedJob, walk: Walk): void {
  const path = pathToLock(call, false, walk);
  if (path === null) return;
  const site = addLockSite(call, call.node, walk, { callback: name });
  planReceiver(call, site, 'job', walk);
  planProbe(call.node, 'jobQueued', site, path, walk);
  if (!walk.lockProbes.get(start)?.some(({ kind }) => kind === 'jobStarted')) planProbe(start, 'jobStarted', site, '', walk);
}

function takesJob(call: LockCall, walk: Walk): boolean {
  const { method, origins } = call;
  if (!isWord(method, 'runsJob'))
    return namesMutex(method) || isLimiter(call, walk) || (method.startsWith('with') && hasWord(method, 'sharedLock'));
  const isSized = origins.some(({ arguments: [first] }) => is(first, 'NumericLiteral'));
  return method === 'enqueue' || isSized || (['mutex', 'sharedLock', 'limiter'] as const).some((list) => hasWord(cluesOf(call), list));
}

/** The result of a function that is not async, if it has one; otherwise its start. */
function probedPart(job: NodeOf<'ArrowFunctionExpression'>): Node | null | undefined {
  const { async, body } = job;
  if (!is(body, 'BlockStatement')) return body;
  const last = body.body.at(-1);
  if (!async && is(last, 'ReturnStatement')) return is(last.argument, 'SequenceExpression') ? null : last.argument;
  return canBeBlock(job) ? body.body.find((each) => !isErased(each)) : null;
}

function declaresAny(node: Node, names: ReadonlySet<string>, isBinding: boolean): boolean {
  if (is(node, 'Identifier')) return isBinding && names.has(node.name);
  return someChild(node, (child) => {
    const binds = ('id' in node && node.id === child) || (isFunction(node) && node.params.includes(child));
    return declaresAny(child, names, isBinding || binds);
  });
}
