// Probes where a task suspends and resumes: `await`, `yield`, `for await`, `return`, `catch` and `finally`.

import { addAwaitedEvent } from './awaitedEvents.ts';
import { callbackApiName } from './awaits/callbackApis.ts';
import { keepResult } from './canceledReturns.ts';
import { beginCleanup, resumeAfter } from './cleanups.ts';
import { probeEmptyReturn } from './debuggedFunctions.ts';
import { visitLoopBody } from './disposals.ts';
import { endCatchClause, probeCatchClause } from './errors/errorProbes.ts';
import { exitBlockOf } from './exitBlocks.ts';
import { visitGeneratorReturn, visitGeneratorYield } from './generators.ts';
import { awaitsKnownCall } from './knownFunctions.ts';
import { isInCountedLoop, isInLoop, isInRecursion, mayIdle, takesNextItem } from './loops.ts';
import { lastSegment } from './names.ts';
import { calledPackageOf } from './packageCallbacks.ts';
import { hiddenCallee, mustHideProbe } from './probePlaces.ts';
import { noProbe, probeReturnedQuery } from './returnedQueries.ts';
import { is, type Node, type NodeOf, unwrap } from './syntax.ts';
import { isSynchronousGenerator, openProbe, type Scope, type Walk } from './walk.ts';

/** `await X` → `r(c,await s(c,site,X))`. `q` replaces `r` for an instant probe; `w` replaces `s` if `X` is a call of a known function. */
export function visitAwait(node: NodeOf<'AwaitExpression'>, parent: Node, scope: Scope, walk: Walk): void {
  // Vite and jiti turn each static import into such an `await`, which is not in the user's source.
  const isImport = ['__vite_ssr_import__(', 'jitiImport('].some((call) => walk.source.startsWith(call, node.argument.start));
  if (scope.task === null || isImport) return walk.visitChildren(node, scope);
  const call = unwrap(node.argument);
  const awaitedName = is(call, 'CallExpression') ? lastSegment(call.callee)?.name : undefined;
  const site = walk.edits.site('await', scope.name, node, awaitedName === undefined ? {} : { awaitedName });
  const calledPackage = calledPackageOf(call, walk.bindings);
  if (calledPackage !== undefined) walk.edits.describe(site, { calledPackage });
  if (isInCountedLoop(node, walk)) walk.edits.describe(site, { isInCountedLoop: true });
  const path = walk.tree.pathOf(node);
  if (isInLoop(path)) walk.edits.describe(site, { isInLoop: true });
  if (takesNextItem(path, parent)) walk.edits.describe(site, { takesNextItem: true });
  if (mayIdle(path)) walk.edits.describe(site, { mayIdle: true });
  if (isInRecursion(path, walk)) walk.edits.describe(site, { isInRecursion: true });
  const exitBlock = exitBlockOf(path);
  if (exitBlock !== 0) walk.edits.describe(site, { exitBlock });
  const resultFacts = walk.resultFacts.get(node);
  if (resultFacts !== undefined) walk.edits.describe(site, resultFacts);
  const api = callbackApiName(node, parent, walk.bindings);
  const role = walk.awaitRoles.get(node);
  if (role !== undefined) walk.edits.describe(site, role);
  if (walk.pauses.has(node)) walk.edits.describe(site, { role: 'pause' });
  else if (api !== null) walk.edits.describe(site, { use: 'awaited callback API', callee: api });
  else addAwaitedEvent(site, node.argument, walk);
  const resume = walk.probes.open(walk.instantProbes.has(node) ? 'q' : 'r', scope.task);
  const hide = (callee: string): string => hiddenCallee(callee, is(parent, 'ForOfStatement'));
  openProbe(node, !walk.isDebugged && mustHideProbe(node, walk.tree) ? resume.replace(/^[^(]+/, hide) : resume, walk);
  const isKnown = scope.isAsyncFunction && awaitsKnownCall(node, walk.knownFunctions);
  walk.edits.insert(node.argument.start, walk.probes.open(isKnown ? 'w' : 's', scope.task, '\0'), site);
  walk.visit(node.argument, node, scope);
  walk.edits.insert(node.end, '))');
  scope.suspensions++;
}

/** `yield X` → `y(c,yield s(c,site,X))`; `yield* X`, which waits for all values of `X` → `r(c,yield* f(c,site,X))` */
export function visitYield(node: NodeOf<'YieldExpression'>, parent: Node, scope: Scope, walk: Walk): void {
  if (isSynchronousGenerator(scope)) return visitGeneratorYield(node, parent, scope, walk);
  if (scope.task === null || !scope.isGenerator) return walk.visitChildren(node, scope);
  const { edits, probes } = walk;
  const site = edits.site('yield', scope.name, node);
  const [before, after, end] = walk.isDebugged ? [probes.open('g', scope.task), probes.open('h', scope.task), '))))'] : ['', '', '))'];
  const suspend = before + probes.open(node.delegate ? 'f' : 's', scope.task, '\0');
  openProbe(node, after + probes.open(node.delegate ? 'r' : 'y', scope.task), walk);
  if (node.argument) {
    edits.insert(node.argument.start, suspend, site);
    walk.visit(node.argument, node, scope);
  } else edits.insert(node.end, ` ${suspend}void 0`, site);
  edits.insert(node.end, end);
  scope.suspensions++;
}

/**
 * `return X` → `return t(c,X)`: the task's promise follows `X` if that is a promise. An async generator awaits `X` first:
 * `return s(c,site,X)`. It resumes in a `catch` or `finally` block, or at its end, and these have probes of their own.
 */
export function visitReturn(node: NodeOf<'ReturnStatement'>, parent: Node, scope: Scope, walk: Walk): void {
  const { argument } = node;
  const { task, isGenerator } = scope;
  const { edits, probes, isDebugged } = walk;
  if (isSynchronousGenerator(scope)) return visitGeneratorReturn(node, scope, walk);
  if (task === null || !scope.isAsyncFunction) return walk.visitChildren(node, scope);
  const isCall = argument && is(unwrap(argument), 'CallExpression');
  if (isCall && scope.site !== undefined && exitBlockOf(walk.tree.pathOf(node)) !== 0)
    edits.describe(scope.site, { returnsFromExitBlock: true });
  if (scope.keepsResult) return keepResult(node, parent, scope, walk);
  if (!argument) return isDebugged ? probeEmptyReturn(node, scope, walk) : undefined;
  const opened = isDebugged ? [probes.open(isGenerator ? 'v' : 'u', task, scope.cleanup)] : [];
  if (isGenerator) opened.push(probes.open('s', task, '\0'));
  else if (!isDebugged && argument.type !== 'AwaitExpression') opened.push(probes.open('t', task));
  if (argument.type === 'SequenceExpression') opened.push('(');
  edits.insert(argument.start, opened.join(''), ...(isGenerator ? [edits.site('await', scope.name, node)] : []));
  const query = isGenerator || isDebugged ? noProbe : probeReturnedQuery(argument, scope, walk);
  edits.insert(argument.start, query.text, ...query.sites);
  walk.visit(argument, parent, scope);
  edits.insert(argument.end, query.end + ')'.repeat(opened.length));
  if (scope.isGenerator) scope.suspensions++;
}

/**
 *   for await (v of     X )                    body
 * try{for await (v of f(c,site,X)) {r(c);try{ body }finally{f(c,site)}}}finally{r(c)}
 *
 * The outer `finally` also handles `break` and `continue` to an outer label.
 */
export function visitForOf(node: NodeOf<'ForOfStatement'>, parent: Node, scope: Scope, walk: Walk): void {
  if (!node.await || scope.task === null) {
    // For the subject of a loop, V8 quotes even an optional chain, but no part of a conditional.
    if (!walk.isDebugged && walk.lockProbes.has(unwrap(node.right))) walk.edits.insert(node.right.start, '0?0:');
    walk.visit(node.left, node, scope);
    walk.visit(node.right, node, scope);
    return visitLoopBody(node, scope, walk);
  }
  const c = scope.task;
  if (is(parent, 'LabeledStatement')) probeLoop(node, c, scope, walk);
  else resumeAfter(node, scope, walk, () => probeLoop(node, c, scope, walk));
}

function probeLoop(node: NodeOf<'ForOfStatement'>, c: string, scope: Scope, walk: Walk): void {
  const { edits, probes } = walk;
  const site = edits.site('for await', scope.name, node);
  if (mayIdle(walk.tree.pathOf(node))) edits.describe(site, { mayIdle: true });
  const resume = `${probes.statement('r', c)};`;
  walk.visit(node.left, node, scope);
  edits.insert(node.right.start, probes.openLoop(c, '\0'), site);
  walk.visit(node.right, node, scope);
  edits.insert(node.right.end, ')');
  const suspensions = ++scope.suspensions;
  const isBlock = is(node.body, 'BlockStatement');
  edits.insert(node.body.start, `{${resume}try${isBlock ? '' : '{'}`);
  visitLoopBody(node, scope, walk);
  // If an `await` in the body throws, its resume probe doesn't run.
  const resumed = scope.suspensions === suspensions ? '' : resume;
  edits.insert(node.body.end, `${isBlock ? '' : '}'}finally{${resumed}${probes.statement('f', c, '\0')}}}`, site);
}

/** A label must directly precede its loop, so the code around a `for await` loop is inserted around its labels. */
export function visitLabeled(node: NodeOf<'LabeledStatement'>, parent: Node, scope: Scope, walk: Walk): void {
  const loop = unwrapLabels(node);
  const isOutermost = !is(parent, 'LabeledStatement');
  const isProbed = isOutermost && is(loop, 'ForOfStatement') && loop.await && scope.task !== null;
  if (isProbed) resumeAfter(node, scope, walk, () => walk.visit(node.body, node, scope));
  else walk.visit(node.body, node, scope);
}

function unwrapLabels(node: NodeOf<'LabeledStatement'>): Node {
  let inner: Node = node;
  while (is(inner, 'LabeledStatement')) inner = inner.body;
  return inner;
}

/** If an `await` throws, its resume probe doesn't run: so `catch` and `finally` start with one. */
export function visitTry(node: NodeOf<'TryStatement'>, _parent: Node, scope: Scope, walk: Walk): void {
  const before = scope.suspensions;
  const cleanup = node.finalizer ? beginCleanup(node, scope, walk) : null;
  walk.edits.insert(node.block.start + 1, cleanup?.start ?? '');
  walk.visit(node.block, node, scope);
  if (is(node.handler, 'CatchClause')) {
    const { param, body } = node.handler;
    // A generator's probe of the error can't resume it.
    if (scope.isGenerator) insertResumeProbe(body, before, scope, walk);
    probeCatchClause(node.handler, scope.suspensions !== before, scope, walk);
    if (!scope.isGenerator) insertResumeProbe(body, before, scope, walk);
    if (param) walk.visit(param, node.handler, scope);
    walk.visit(body, node.handler, scope);
    endCatchClause(node.handler, walk);
  }
  if (!node.finalizer) return;
  const end = cleanup?.end() ?? '';
  insertResumeProbe(node.finalizer, before, scope, walk);
  walk.visit(node.finalizer, node, scope);
  walk.edits.insert(node.finalizer.end - 1, end);
}

function insertResumeProbe(handler: Node, suspensionsBefore: number, scope: Scope, walk: Walk): void {
  if (scope.task === null || scope.suspensions === suspensionsBefore) return;
  walk.edits.insert(handler.start + 1, `${walk.probes.statement(isSynchronousGenerator(scope) ? 'G.r' : 'r', scope.task)};`);
}
