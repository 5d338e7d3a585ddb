// Finds the uses of locks, semaphores, pools and limiters in a file. Only the calls get probes, so the lock can come from any library.

import { hasWord } from '../../model/words.ts';
import { forEachChild } from '../children.ts';
import type { Node } from '../syntax.ts';
import { is, isFunction } from '../syntax.ts';
import type { Walk } from '../walk.ts';
import { planAcquisitions } from './acquisitions.ts';
import { indexFunctions } from './functionIndex.ts';
import { planJob } from './jobs.ts';
import { planCallbackLease } from './leases.ts';
import { accessPathOf, addLockSite, describeCall } from './lockCall.ts';
import { planProbe } from './lockProbes.ts';

/** The promise of `add` or `enqueue` often only says that the job was stored. */
const addsJob = /^(?:push|unshift)(?:Async)?$/;

export function planLockProbes(walk: Walk): void {
  const calls = walk.tree.all('CallExpression', 'OptionalCallExpression').filter(({ isErased }) => !isErased);
  planAcquisitions(indexFunctions(walk.tree), calls, walk);
  // Inner calls first, because one can be the whole body of an outer job.
  for (const { node } of calls.toReversed()) {
    planJob(node, walk);
    planCallbackLease(node, walk);
  }
  planWorkerQueues(walk);
}

/** Recognizes a worker function that waits for a job of its own queue, as in `queue = fastq.promise(async () => await queue.push(…))`. */
function planWorkerQueues(walk: Walk): void {
  const { all, values } = walk.bindings;
  for (const [name, value] of all) {
    if (!is(value, 'CallExpression', 'NewExpression') || value.arguments.length === 0) continue;
    const worker = value.arguments
      .map((each) => (is(each, 'Identifier') ? (values.get(each.name)?.at(-1) ?? each) : each))
      .find(isFunction);
    if (!worker?.async) continue;
    // A worker function comes with the number of its slots.
    const isQueue = value.arguments.some((each) => is(each, 'NumericLiteral')) || hasWord(accessPathOf(value.callee, walk) ?? '', 'queue');
    const queue = isQueue ? accessPathOf(name, walk) : null;
    if (queue !== null && !walk.isLibrary(worker)) planNestedJobs(worker, false, queue, walk);
  }
}

/** Nested async functions are tasks of their own, which hold no slot. */
function planNestedJobs(parent: Node, isAwaited: boolean, queue: string, walk: Walk): void {
  forEachChild(parent, (node) => {
    if (isFunction(node) && node.async) return;
    planNestedJobs(node, isAwaited || is(node, 'AwaitExpression', 'ReturnStatement'), queue, walk);
    if (!isAwaited || !is(node, 'CallExpression') || !canSurroundChild(parent) || walk.lockProbes.has(node)) return;
    const call = describeCall(node, walk);
    if (call.receiver !== null && addsJob.test(call.method) && accessPathOf(call.receiver, walk) === queue)
      planProbe(node, 'nestedJobQueued', addLockSite(call, node, walk), '', walk);
  });
}

/** Elsewhere, V8 could quote the probe in an error message. */
function canSurroundChild(parent: Node): boolean {
  return parent.type === 'ArrayExpression' || is(parent, 'AwaitExpression', 'ReturnStatement', 'ArrowFunctionExpression');
}
