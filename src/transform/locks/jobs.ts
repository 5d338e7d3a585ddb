// Recognizes calls that pass a job to a lock or a limiter, such as `mutex.runExclusive(async () => …)` and `limit(() => load(page))`.

import { namesMutex, namesSharedLock } from '../../model/lockNames.ts';
import { canBeBlock } from '../declarations.ts';
import { type CallNode, forEachChild, is, isErased, isFunction, type Node, type NodeOf } from '../syntax.ts';
import type { Walk } from '../walk.ts';
import { describeCall, type LockCall, pathToLock, siteNameOf } from './lockCall.ts';
import { planProbe } from './lockProbes.ts';

const runsJob = /^(?:run|add|use|with|acquire|schedule|enqueue|submit|exec|execute|dispatch)$/;

export function planJob(node: CallNode, walk: Walk): void {
  const job = node.arguments.find((each) => is(each, 'ArrowFunctionExpression'));
  if (job === undefined || node.type !== 'CallExpression') return;
  const call = describeCall(node, walk);
  if (!takesJob(call) || walk.isLibrary(node)) return;
  const start = probedPart(job);
  const path = pathToLock(call, node.arguments[0] !== job, walk);
  // The job evaluates the path again, so its variables must mean the same there.
  if (!start || path === null || declaresAny(job, new Set(path.replace(/".*?"/g, '').split(/[[\],]/)), false) || path.includes('\\'))
    return;
  const site = walk.edits.site('lock', siteNameOf(call), node);
  planProbe(node, 'jobQueued', site, path, walk);
  planProbe(start, job.async ? 'jobStarted' : 'jobReturned', site, path, walk);
}

function takesJob({ method, text }: LockCall): boolean {
  if (runsJob.test(method)) return method === 'enqueue' || namesMutex(text) || namesSharedLock(text);
  return namesMutex(method) || /(?:^#?l|L)imit(?:er|ed)?$/.test(method) || (method.startsWith('with') && namesSharedLock(method));
}

/** The result of a function that is not async, if it has one; otherwise its start. */
function probedPart({ async, body }: NodeOf<'ArrowFunctionExpression'>): Node | null | undefined {
  if (!is(body, 'BlockStatement')) return body;
  const last = body.body.at(-1);
  if (!async && is(last, 'ReturnStatement')) return is(last.argument, 'SequenceExpression') ? null : last.argument;
  return canBeBlock(body) ? body.body.find((each) => !isErased(each)) : null;
}

function declaresAny(node: Node, names: ReadonlySet<string>, isBinding: boolean): boolean {
  if (is(node, 'Identifier')) return isBinding && names.has(node.name);
  let declares = false;
  forEachChild(node, (child) => {
    const binds = ('id' in node && node.id === child) || (isFunction(node) && node.params.includes(child));
    declares ||= declaresAny(child, names, isBinding || binds);
  });
  return declares;
}
