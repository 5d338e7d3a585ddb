// Recognizes a worker function that waits for a job of its own queue, as in `queue = fastq.promise(async () => await queue.push(…))`.

import { lastSegment } from '../names.ts';
import { forEachChild, is, isFunction, type Node, unwrap } from '../syntax.ts';
import type { Walk } from '../walk.ts';
import { describeCall, pathOf, siteNameOf } from './lockCall.ts';
import { planProbe } from './lockProbes.ts';

const namesQueue = /queue|fastq/i;
/** The promise of `add` or `enqueue` often only says that the job was stored. */
const addsJob = /^(?:push|unshift)(?:Async)?$/;

export function planWorkerQueues(program: Node, walk: Walk): void {
  if (!namesQueue.test(walk.source)) return;
  const bindings = findBindings(program);
  const functions = new Map(bindings.flatMap(([name, value]) => (isFunction(value) ? [[lastSegment(name)?.name ?? '', value]] : [])));
  for (const [name, value] of bindings) {
    if (!is(value, 'CallExpression', 'NewExpression') || !namesQueue.test(pathOf(value.callee, walk) ?? '')) continue;
    const queue = pathOf(name, walk);
    const worker = value.arguments.map((each) => (is(each, 'Identifier') ? (functions.get(each.name) ?? each) : each)).find(isFunction);
    if (queue !== null && worker?.async && !walk.isLibrary(worker)) planNestedJobs(worker, false, queue, walk);
  }
}

function findBindings(program: Node): readonly (readonly [name: Node, value: Node])[] {
  const bindings: [Node, Node][] = [];
  const visit = (node: Node): void => {
    if (is(node, 'FunctionDeclaration') && node.id) bindings.push([node.id, node]);
    else if (is(node, 'VariableDeclarator') && node.init) bindings.push([node.id, unwrap(node.init)]);
    else if (is(node, 'AssignmentExpression')) bindings.push([node.left, unwrap(node.right)]);
    forEachChild(node, visit);
  };
  visit(program);
  return bindings;
}

/** Nested async functions are tasks of their own, which hold no slot. */
function planNestedJobs(parent: Node, isAwaited: boolean, queue: string, walk: Walk): void {
  forEachChild(parent, (node) => {
    if (isFunction(node) && node.async) return;
    planNestedJobs(node, isAwaited || is(node, 'AwaitExpression', 'ReturnStatement'), queue, walk);
    if (!isAwaited || !is(node, 'CallExpression') || !canSurroundChild(parent) || walk.lockProbes.has(node)) return;
    const call = describeCall(node, walk);
    if (call.receiver !== null && addsJob.test(call.method) && pathOf(call.receiver, walk) === queue)
      planProbe(node, 'nestedJobQueued', walk.edits.site('lock', siteNameOf(call), node), '', walk);
  });
}

/** Elsewhere, V8 could quote the probe in an error message. */
function canSurroundChild(parent: Node): boolean {
  return parent.type === 'ArrayExpression' || is(parent, 'AwaitExpression', 'ReturnStatement', 'ArrowFunctionExpression');
}
