// Probes of `using` and `await using`, which record a disposal as the same call in a `finally` block would be recorded.
//
// Resources are disposed in reverse order. So a resource that is declared after `a` runs its probes just before the disposal of `a`:
//
//   using a = open()                   using a = open(), u=U.s(a,()=>{r(c);release});
//
// The suspend probe of `await using` needs the promise that the disposal returns, so a replacement is disposed instead of `a`:
//
//   await using a = open()             const a = open(); await using u=U.a(a,()=>{r(c)},v=>{release;s(c,site,v)});
//
// The task resumes in the next disposal, or in a `finally` around the block (cleanups.ts). No probe adds a microtask.

import { runtimeGlobal as G } from '../model/contract/launch.ts';
import { beginCleanup } from './cleanups.ts';
import { escapeNonAscii } from './editList.ts';
import { releaseStatement } from './locks/lockProbes.ts';
import { isInCountedLoop, isInLoop } from './loops.ts';
import { calledPackageOf } from './packageCallbacks.ts';
import { isAwaitUsing, isUsing, resourceNames } from './resources.ts';
import type { Code } from './sharedState/statementProbes.ts';
import { is, type Node, type NodeOf, unwrap } from './syntax.ts';
import { inSubtree } from './treeIndex.ts';
import { isSynchronousGenerator, type Scope, type Walk } from './walk.ts';

type Declaration = NodeOf<'VariableDeclaration'>;
type Declarator = NodeOf<'VariableDeclarator'>;

/** Where the probes of a declaration are inserted, and the block or loop whose end disposes its resources. */
interface Disposal {
  readonly declaration: Declaration;
  readonly owner: Node;
  readonly at: number;
}

export function visitVariables(node: Declaration, parent: Node, scope: Scope, walk: Walk): void {
  if (!needsProbes(node, scope, walk)) return walk.visitChildren(node, scope);
  const { edits, probes } = walk;
  const isAsync = isAwaitUsing(node);
  // A module can't be wrapped in `try`, so it resumes in a resource that is disposed after the others.
  if (isAsync && is(parent, 'Program') && parent.body.find(isAwaitUsing) === node && scope.task !== null)
    edits.insert(node.start, `using ${G}u=${G}.U.s(1,()=>{${probes.statement('r', scope.task)}});`);
  if (isAsync) replaceKeywords(node, walk);
  if (is(parent, 'ForOfStatement')) return walk.visitChildren(node, scope);

  for (const declarator of node.declarations) {
    walk.visit(declarator, node, scope);
    const disposal = { declaration: node, owner: parent, at: declarator.end };
    if (!isAsync) probeResource(declarator, ',', disposal, scope, walk);
    else {
      replaceResource(declarator, disposal, scope, walk);
      if (declarator !== node.declarations.at(-1)) edits.insert(declarator.end, 'const{}=0');
    }
  }
}

/** `for (await using a of X) body` → `for (const a of X) {try{await using u=…; body }finally{r(c)}}` */
export function visitLoopBody(loop: NodeOf<'ForOfStatement'>, scope: Scope, walk: Walk): void {
  const { left, body } = loop;
  if (!is(left, 'VariableDeclaration') || !needsProbes(left, scope, walk)) return walk.visit(body, loop, scope);
  const disposal = { declaration: left, owner: loop, at: body.start };
  const cleanup = beginCleanup(left, scope, walk);
  walk.edits.insert(body.start, `{try{${cleanup.start}`);
  if (isAwaitUsing(left)) replaceResource(left.declarations[0]!, disposal, scope, walk);
  else probeResource(left.declarations[0]!, 'using ', disposal, scope, walk);
  walk.edits.insert(body.start, ';');
  walk.visit(body, loop, scope);
  walk.edits.insert(body.end, `}finally{${isAwaitUsing(left) ? resumeStatement(scope, walk) : ''}${cleanup.end()}}}`);
}

/** `label: for (await using a = X; test; next) body` → `try{const a = X; await using u=…; label: for (; test; next) body }finally{r(c)}` */
export function visitFor(loop: NodeOf<'ForStatement'>, _parent: Node, scope: Scope, walk: Walk): void {
  const { init, test, update, body } = loop;
  if (!is(init, 'VariableDeclaration') || !isAwaitUsing(init) || !needsProbes(init, scope, walk)) return walk.visitChildren(loop, scope);
  let [start, labels] = [loop.start, ''];
  for (let outer = walk.tree.pathOf(loop)!.parent!; is(outer.node, 'LabeledStatement'); outer = outer.parent!) {
    start = outer.node.start;
    labels = `${escapeNonAscii((outer.node.label as NodeOf<'Identifier'>).name)}:${labels}`;
  }

  const cleanup = beginCleanup(init, scope, walk);
  walk.edits.replace(start, init.start, `try{${cleanup.start}`);
  walk.visit(init, loop, scope);
  walk.edits.insert(init.end, `${labels}for(`);
  for (const part of [test, update, body]) if (part) walk.visit(part, loop, scope);
  walk.edits.insert(loop.end, `}finally{${resumeStatement(scope, walk)}${cleanup.end()}}`);
}

function needsProbes(node: Declaration, scope: Scope, walk: Walk): boolean {
  if (!isUsing(node)) return false;
  const isObserved = node.declarations.some((each) => walk.disposedLocks.has(each) || walk.disposalReads.has(each));
  return isObserved || (scope.task !== null && canSuspendAfter(node, walk));
}

/** Whether the function can suspend while the resources of a declaration exist. Their disposal may then be the first code that it runs. */
function canSuspendAfter(node: Declaration, { tree }: Walk): boolean {
  if (isAwaitUsing(node)) return true;
  const { owner, parent } = tree.pathOf(node)!;
  const candidates = inSubtree(tree.all('AwaitExpression', 'YieldExpression', 'ForOfStatement', 'VariableDeclaration'), parent!);
  return candidates.some((path) => path.owner === owner && path.node.start > node.start && suspends(path.node));
}

function suspends(node: Node): boolean {
  if (is(node, 'ForOfStatement')) return node.await;
  return isAwaitUsing(node) || is(node, 'AwaitExpression', 'YieldExpression');
}

/** Keeps the columns of the rest of the line. */
function replaceKeywords({ start, declarations }: Declaration, { edits, source }: Walk): void {
  const end = declarations[0]!.start;
  const firstLine = /^.*/.exec(source.slice(start, end))![0];
  edits.replace(start, end, 'const '.padEnd(firstLine.length));
}

/** `start` is the text before the inserted declarator. */
function probeResource(declarator: Declarator, start: string, { at }: Disposal, scope: Scope, walk: Walk): void {
  const locks = walk.disposedLocks.get(declarator) ?? [];
  const before = beforeDisposal(declarator, scope, walk);
  const statements = [before.text, ...locks.map(() => releaseStatement(walk))];
  walk.edits.insert(
    at,
    `${start}${G}u${declarator.start}=${G}.U.s(${variableOf(declarator)},()=>{${statements.join(';')}})`,
    ...before.sites,
    ...locks,
  );
}

function replaceResource(declarator: Declarator, disposal: Disposal, scope: Scope, walk: Walk): void {
  const { task } = scope;
  const locks = walk.disposedLocks.get(declarator) ?? [];
  const sites = task === null ? [] : [addWaitSite(declarator, disposal, scope, walk)];
  const suspend = (awaited: string): string => (task === null ? '' : `${walk.probes.open('s', task, '\0')}${awaited})`);
  const before = beforeDisposal(declarator, scope, walk);
  const after = `${G}v=>{${[...locks.map(() => releaseStatement(walk)), suspend(`${G}v`)].join(';')}}`;
  const replacement = `${G}.U.a(${variableOf(declarator)},()=>{${before.text}},${after})`;
  walk.edits.insert(disposal.at, `;await using ${G}u${declarator.start}=${replacement};`, ...before.sites, ...locks, ...sites);
  scope.suspensions++;

  // If all resources are null, nothing is disposed, but the block still awaits once.
  const { declaration, owner } = disposal;
  const all = is(owner, 'BlockStatement', 'Program') ? (owner.body.filter(isAwaitUsing) as Declaration[]) : [declaration];
  if (task === null || declarator !== all.at(-1)!.declarations.at(-1)) return;
  const hasAny = escapeNonAscii(all.flatMap(resourceNames).join('||'));
  const probe = `()=>{${resumeStatement(scope, walk)};${suspend('void 0')}}`;
  walk.edits.insert(disposal.at, `using ${G}n${declarator.start}=${G}.U.s(${hasAny}?null:1,${probe});`, ...sites);
}

/** The function waits at the end of the block. The end of a module is no place to point at, so a module waits at the declaration. */
function addWaitSite({ init }: Declarator, { declaration, owner }: Disposal, scope: Scope, walk: Walk): number {
  const place = is(owner, 'Program') ? declaration : ({ type: 'EmptyStatement', start: owner.end - 1, end: owner.end } as Node);
  const calledPackage = init ? calledPackageOf(unwrap(init), walk.bindings, true) : undefined;
  return walk.edits.site('await', scope.name, place, {
    ...(calledPackage !== undefined && { calledPackage }),
    ...(isInCountedLoop(declaration, walk) && { isInCountedLoop: true }),
    ...(isInLoop(walk.tree.pathOf(declaration)) && { isInLoop: true }),
    exitBlock: owner.end,
  });
}

function beforeDisposal(declarator: Declarator, scope: Scope, walk: Walk): Code {
  const declaration = walk.tree.pathOf(declarator)!.parent!.node as Declaration;
  // A module that never waits may be running inside of another task, so it must not resume the top-level code.
  const resume = canSuspendAfter(declaration, walk) ? resumeStatement(scope, walk) : '';
  const read = walk.disposalReads.get(declarator);
  return read === undefined ? { text: resume, sites: [] } : { text: `${resume};${read.text}`, sites: read.sites };
}

function resumeStatement(scope: Scope, { probes }: Walk): string {
  return scope.task === null ? '' : probes.statement(isSynchronousGenerator(scope) ? 'G.r' : 'r', scope.task);
}

function variableOf({ id }: Declarator): string {
  return escapeNonAscii((id as NodeOf<'Identifier'>).name);
}
