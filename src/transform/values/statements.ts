// Plans the probes of statements, declarations and loops.
//
//              for (const item of items)                                                 body
//   {let p=id;                           {const id2=p=id&&l(loop,site,spot,id); probes;        }}

import { runtimeGlobal as G } from '../../model/contract/launch.ts';
import type { SpotUse } from '../../model/facts/spots.ts';
import { isOwnModule } from '../bindings.ts';
import { isLoop } from '../paths.ts';
import { takesName } from '../probePlaces.ts';
import { isUsing } from '../resources.ts';
import { targetOf } from '../state/writes.ts';
import { is, type Node, type NodeOf } from '../syntax.ts';
import { childOf, childrenOf, type IndexedPath } from '../treeIndex.ts';
import { blindProbes } from './blindWrites.ts';
import { isDerived } from './describe.ts';
import { planner } from './expressions.ts';
import { patternProbes } from './patternReads.ts';
import { anchorAt } from './planner.ts';
import { type Context, counter, type Draft, emptyDeclarator, joined, probe, unlessIdle } from './region.ts';
import { formulaFacts, reachOf } from './tests.ts';
import { bindingProbes, contextOfValue, planDisposalReads, targetsIn } from './variables.ts';

/** By the type of a statement: the use of its expression. */
const uses: Readonly<Record<string, SpotUse>> = {
  ExpressionStatement: 'dropped',
  ReturnStatement: 'returned',
  ThrowStatement: 'thrown',
  IfStatement: 'tested',
  SwitchStatement: 'tested',
  BreakStatement: 'dropped',
  ContinueStatement: 'dropped',
};
const containers: ReadonlySet<string> = new Set(['Program', 'BlockStatement', 'TryStatement', 'LabeledStatement', 'SwitchCase']);

export function planStatement(path: IndexedPath, context: Context): void {
  const { node, type } = path;
  if (path.isErased || (path.owner === undefined && path.parent !== undefined && context.walk.isLibrary(node))) return;
  const declaration = is(node, 'ExportNamedDeclaration') && node.declaration ? childOf(path, node.declaration) : path;
  if (declaration.type === 'VariableDeclaration' && !declaration.isErased) {
    markStatement(path, context);
    return planDeclaration(declaration, context);
  }
  if (isLoop(node)) return planLoop(path, context);
  if (is(node, 'CatchClause')) return planCatch(path, node, context);
  // A name there can be that of a type.
  const isExported = is(node, 'ExportDefaultDeclaration') && node.declaration.type.endsWith('Expression') && !takesName(node.declaration);
  const use = isExported ? 'operand' : uses[type];
  if (use === undefined && !containers.has(type)) return context.planInner(path, context);
  if (use !== undefined) markStatement(path, context);
  if (is(node, 'BlockStatement', 'Program')) keepColumns(node, context);
  let expression: Draft | undefined;
  for (const child of childrenOf(path).toSorted((a, b) => a.node.start - b.node.start))
    if (/(?:Statement|Declaration|Case|Clause|Directive)$|^TS(?:Export|Declare)/.test(child.type)) planStatement(child, context);
    else expression = planner.wrapped(child, context, use && { use });
  if (use === 'tested' && expression !== undefined) Object.assign(expression, reachOf(path, context.region));
}

/**
 * `assert` and `node:test` read the column of their caller without a stack. So the probes before a call of an imported package or built-in
 * go to the end of the statement before it. Other probes can't, because a `ReferenceError` in them would get that line.
 */
function keepColumns(block: NodeOf<'BlockStatement' | 'Program'>, { walk }: Context): void {
  let end = is(block, 'Program') ? undefined : (block.directives.at(-1)?.end ?? block.start + 1);
  for (const statement of block.body) {
    const call = is(statement, 'ExpressionStatement') ? statement.expression : undefined;
    const target = is(call, 'CallExpression') ? targetOf(call.callee) : undefined;
    const module = walk.bindings.imports.get(target?.root ?? '')?.module;
    if (end !== undefined && module !== undefined && !isOwnModule(module)) walk.edits.moveBack(statement.start, end);
    end = statement.end;
  }
}

function markStatement(path: IndexedPath, context: Context): void {
  const { index } = context.region.add('statement', path.node);
  addBefore(path, `${context.id}&&${probe('s')}(\0,${index},${context.id})`, context);
}

function addBefore(path: IndexedPath, probes: string, { walk, region }: Context): void {
  const text = path.owner === undefined ? `var${emptyDeclarator(probes)};` : `${probes};`;
  if (probes !== '') walk.statements.add('before', path, region.code(text));
}

/** `const a = X` → `const a = X,{}=(probe of a,0)`. `recordsNames` is false where each pass of a loop has its own copies. */
function planDeclaration(path: IndexedPath, context: Context, recordsNames = true): void {
  const { region } = context;
  const { kind } = path.node as NodeOf<'VariableDeclaration'>;
  for (const declarator of childrenOf(path)) {
    const { id, init } = declarator.node as NodeOf<'VariableDeclarator'>;
    const [first, anchor, value] = [region.next, anchorAt(region), init && childOf(declarator, init)];
    if (value && is(id, 'Identifier')) planner.wrapped(value, contextOfValue(id, context));
    const holder = value && !is(id, 'Identifier') ? planner.quoted(value, context, anchor) : undefined;
    context.planInner(childOf(declarator, id), context);
    if (kind === 'var' && !init) continue;
    const formula = is(id, 'Identifier') && formulaFacts(init, region);
    const facts = { first, isDerived: isDerived(init), holder: holder?.index ?? 0, ...formula };
    const names = recordsNames ? bindingProbes('declaration', id, declarator, facts, context) : [];
    // `var` can assign a variable of its own source.
    const after = [...names, ...patternProbes(id, kind === 'var' ? undefined : (init ?? undefined), declarator, context)];
    // `using` allows no pattern, but it ignores a variable that is null.
    const declare = (probes: string, side: string): string =>
      isUsing(path.node) ? `${G}${side}${declarator.order}=(${probes},null)` : emptyDeclarator(probes);
    const textBefore = (): string => (anchor.probes.length === 0 ? '' : `${declare(joined(anchor.probes), 'b')},`);
    const textAfter = (): string => (after.length === 0 ? '' : `,${declare(joined(after), 'a')}`);
    region.surround(declarator.node, textBefore, textAfter);
  }
  planDisposalReads(path, context);
}

function planCatch(path: IndexedPath, { param, body }: NodeOf<'CatchClause'>, context: Context): void {
  const block = childOf(path, body);
  const start = childrenOf(block).find(({ isErased }) => !isErased);
  if (param && start) {
    const probes = [...bindingProbes('caught', param, path, {}, context), ...patternProbes(param, undefined, path, context)];
    addBefore(start, joined(probes), context);
  }
  const first = context.region.next;
  planStatement(block, context);
  for (const spot of context.region.spots.slice(first)) if (spot.role === 'statement') spot.isInCatch = true;
}

type LoopParts = Partial<Record<'init' | 'test' | 'update' | 'left' | 'right' | 'body', Node | null>>;

/** The head runs with the id of the last pass, so that it is over the budget together with the body. */
function planLoop(path: IndexedPath, context: Context): void {
  const { region, walk, id } = context;
  const [init, test, update, left, right, body] = (['init', 'test', 'update', 'left', 'right', 'body'] as const).map((name) => {
    const part = (path.node as LoopParts)[name];
    return part ? childOf(path, part) : undefined;
  });
  const [last, own] = [`${G}p${path.order}`, `${G}v${path.order}`];
  const within = (pass: string, scope: string): Context => ({
    ...context,
    id: pass,
    scopes: new Map(context.scopes).set(path.node, scope),
  });
  const [before, head, inner] = [within(id, '0'), within(last, '0'), within(own, own)];
  markStatement(path, context);
  const [first, anchor] = [region.next, anchorAt(region)];
  const declared = (left ?? init)?.node;
  const hasCopies = is(declared, 'VariableDeclaration') && (left !== undefined || declared.kind !== 'var');
  if (init?.type === 'VariableDeclaration') planDeclaration(init, before, !hasCopies);
  else if (init) planner.wrapped(init, before);
  if (left) planDisposalReads(left, before);
  const holder = right && planner.quoted(right, before, anchor, { use: 'iterated' });
  addBefore(path, joined(anchor.probes), context);
  walk.statements.add('before', path, region.code(`{let ${last}=${id},${counter}=${probe('N')}(\0);`));
  walk.statements.add('after', path, region.code('}'));
  const pass = region.add('pass', path.node);
  const patterns = hasCopies ? declared.declarations.map((each) => each.id) : left ? [left.node] : [];
  const items = patterns.flatMap((each) => bindingProbes('item', each, path, { first, holder: holder?.index ?? 0 }, inner));
  const start = unlessIdle(`${probe('l')}(\0,${pass.index},${id},${region.site('', path.node)})`, region.declareCache(own));
  walk.statements.add('before', body!, region.code(`const ${own}=${last}=${id}&&${start};`));
  const fields = patterns.flatMap((each) => targetsIn(each)).filter(([target]) => !is(target, 'Identifier'));
  const reads = left ? patterns.flatMap((each) => patternProbes(each, undefined, path, inner)) : [];
  addBefore(body!, joined([...items, ...reads, ...fields.flatMap(([target]) => blindProbes(target, path, inner))]), inner);
  if (test) planner.wrapped(test, head, { use: 'tested', canLeave: true });
  planStatement(body!, inner);
  if (update) planner.wrapped(update, head);
}
