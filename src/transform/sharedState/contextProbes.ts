// Probes that compare the store of an `AsyncLocalStorage` where work is handed over with the store where it runs.

import { countBefore } from '../../model/binarySearch.ts';
import { type ContextStep, contextSteps } from '../../model/kinds/accessKinds.ts';
import { runtimeGlobal as G } from '../../model/launch.ts';
import { is, isFunction, type Node } from '../syntax.ts';
import type { Walk } from '../walk.ts';
import { type Flow, lastName, receiverOf } from './flows.ts';
import { operandOf } from './operands.ts';
import { closest, type Path, statementOf } from './paths.ts';
import { describeExpression } from './places.ts';
import type { Code } from './statementProbes.ts';
import { type Call, findStoreReads } from './storeReads.ts';

/** Functions that run a callback in the context of their caller. */
const keepingCallee = /^(?:setTimeout|setInterval|setImmediate|nextTick|queueMicrotask|then|catch|finally|Promise|map|forEach)$/;
/** Functions that choose another context on purpose. */
const choosingCallee = /exit|without|outside|detach|runIn|snapshot|restore/i;

export function addContextProbes(flows: readonly Flow[], walk: Walk): void {
  if (!walk.source.includes('getStore')) return;
  const calls = flows.flatMap(({ steps }) => steps.filter((step): step is Call => is(step.node, 'CallExpression')));
  const sorted = calls.toSorted((a, b) => a.node.start - b.node.start);
  const probed = new Set<Path>();
  let batchStorage: Node | undefined;
  for (const [call, storage] of findStoreReads(calls)) {
    const callback = closest(call, (node, path) => isFunction(node) && !keepsContext(path));
    const loop = closest(call, (node) => isFunction(node) || is(node, 'ForOfStatement'))!;
    if (callback && !probed.has(callback)) probeCallback(callback, storage, walk);
    if (!probed.has(loop) && probeBatch(loop, call, storage, sorted, walk)) batchStorage = storage;
    probed.add(loop).add(callback ?? loop);
  }
  if (batchStorage !== undefined) for (const call of calls) probeEnqueue(call, batchStorage, walk);
}

function keepsContext({ parent }: Path): boolean {
  return is(parent?.node, 'CallExpression', 'NewExpression') && keepingCallee.test(lastName(parent.node.callee));
}

function probeCallback(callback: Path, storage: Node, walk: Walk): void {
  const call = closest(callback.parent, (node) => !is(node, 'ObjectProperty', 'ObjectExpression'))!;
  const creator = closest(call, (node) => isFunction(node) || is(node, 'ClassBody'));
  const operand = operandOf(storage, call);
  if (!is(call.node, 'CallExpression') || creator === undefined || !isFunction(creator.node) || operand === undefined) return;
  if (choosingCallee.test(lastName(call.node.callee)) || operandOf(receiverOf(call.node.callee), call) === operand) return;
  const site = walk.edits.site('access', describeExpression(call.node.callee), call.node);
  const variable = `${G}t${site}`;
  const { statements } = walk;
  statements.add('before', statementOf(call), statements.statement(probe('pass', site, operand, '0', walk), variable));
  statements.addFirst(callback, statements.statement(probe('call', site, operand, variable, walk)));
}

/** A loop is a batch if it answers each job. `calls`: sorted by their start. */
function probeBatch(loop: Path, read: Call, storage: Node, calls: readonly Call[], walk: Walk): boolean {
  if (!is(loop.node, 'ForOfStatement')) return false;
  const [operand, jobs] = [operandOf(storage, loop), operandOf(withoutCopy(loop.node.right), loop)];
  const indexAt = (offset: number): number => countBefore(calls.length, (at) => calls[at]!.node.start < offset);
  const names = calls.slice(indexAt(loop.node.start), indexAt(loop.node.end)).map(({ node }) => lastName(node.callee));
  if (!operand || !jobs || names.includes('enterWith') || !names.some((name) => /^(?:resolve|done|callback|cb)$/.test(name))) return false;
  const site = walk.edits.site('access', describeExpression(loop.node.right), read.node);
  walk.statements.add('before', loop, walk.statements.statement(probe('batch', site, operand, jobs, walk)));
  return true;
}

function withoutCopy(jobs: Node): Node | undefined {
  return is(jobs, 'CallExpression') && /^sp?lice$/.test(lastName(jobs.callee)) ? receiverOf(jobs.callee) : jobs;
}

function probeEnqueue(call: Call, storage: Node, walk: Walk): void {
  if (lastName(call.node.callee) !== 'push') return;
  const [operand, jobs] = [operandOf(storage, call), operandOf(receiverOf(call.node.callee), call)];
  if (!operand || !jobs || !is(call.parent?.node, 'ExpressionStatement')) return;
  const site = walk.edits.site('access', describeExpression(call.node.callee), call.node);
  walk.statements.add('after', call.parent, walk.statements.statement(probe('enqueue', site, operand, jobs, walk)));
}

function probe(step: ContextStep, site: number, storage: string, subject: string, { probes }: Walk): Code {
  return { text: `${probes.open('C', '\0')}[${contextSteps.indexOf(step)},${storage},${subject}])`, sites: [site] };
}
