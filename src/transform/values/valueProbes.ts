// Plans the probes of `--variables` for each function of a file. See src/tracer/features/values/README.md.
//
//   function total(order) {                                                        body                                 }
//                          var id=e(site,outer);id&&p(site,2,id,[order],id);try{        }finally{id&&s(site,1,id)}

import { runtimeGlobal as G } from '../../model/contract/launch.ts';
import { patternMark } from '../../model/facts/consumers.ts';
import { exitSpot } from '../../model/facts/spots.ts';
import { topLevelName } from '../../model/userCode.ts';
import { canBeBlock } from '../declarations.ts';
import { generatorName } from '../generators.ts';
import { declaredName, nameOfNode } from '../names.ts';
import { closest, contains } from '../paths.ts';
import { outermost, takesName } from '../probePlaces.ts';
import { existsAtRuntime } from '../structure.ts';
import { type FunctionNode, is, isFunction, type Node, type NodeOf, unwrap } from '../syntax.ts';
import { bodyOf, childOf, childrenOf, type IndexedPath } from '../treeIndex.ts';
import type { Walk } from '../walk.ts';
import { planBlindWrite } from './blindWrites.ts';
import { describeConsumers } from './consumers.ts';
import { literalKey } from './describe.ts';
import { isConstant, planner } from './expressions.ts';
import { markGaps } from './gaps.ts';
import { patternProbes } from './patternReads.ts';
import { type Context, emptyDeclarator, joined, lastId, peek, probe, Region } from './region.ts';
import { planStatement } from './statements.ts';
import { bindingProbes, classOfPrivate, contextOfValue } from './variables.ts';

const exitProbe = (id: string): string => `${id}&&${probe('s')}(\0,${exitSpot},${id})`;

/** To be called before other probes of statements are planned. */
export function planValueProbes(walk: Walk): void {
  const { root } = walk.tree;
  const statements = childrenOf(root).filter(({ isErased, type }) => !isErased && !/^Import|Directive$/.test(type));
  if (statements.length === 0) return;
  // A test runner wraps a file in a function, and runs that as a script, whose variables would be globals.
  const isWrapper = statements.every(({ type }) => type === 'ExpressionStatement' || type === 'EmptyStatement');
  const id = isWrapper ? lastId : `${G}v0`;
  const region = new Region(statements[0]!.node, { name: topLevelName }, id, walk);
  region.spots[exitSpot]!.line = walk.lines.lineAt(statements.at(-1)!.node.end);
  const enter = `${probe('o')}(\0)`;
  walk.statements.add('before', statements[0]!, region.code(`var ${isWrapper ? emptyDeclarator(enter) : `${id}=${enter}`};`));
  const regions = new Map<Node, Region>([[root.node, region]]);
  planStatement(root, { walk, region, regions, id, scopes: new Map(isWrapper ? [] : [[root.node, id]]), isSecret: false, planInner });
  walk.statements.add(
    'after',
    statements.at(-1)!,
    region.code(`var ${isWrapper ? '' : `${region.variables},`}${emptyDeclarator(exitProbe(id))};`),
  );
  region.finish();

  if (walk.tracksAccesses) {
    for (const each of regions.values()) describeConsumers(each);
    markGaps(regions, walk);
  }
  for (const each of regions.values()) each.describeSpots();
}

function planInner(path: IndexedPath, context: Context): void {
  const { node } = path;
  if (!existsAtRuntime(node) || !context.walk.mayProbe(path)) return;
  if (isFunction(node)) planFunction(path as IndexedPath<FunctionNode>, context);
  else if (is(node, 'ClassProperty', 'ClassPrivateProperty') && node.value && !takesName(node.value)) planField(path, node, context);
  else if (context.walk.tracksAccesses && isDefaultOfParameter(path))
    planDefault(path as IndexedPath<NodeOf<'AssignmentPattern'>>, context);
  else for (let child = path.firstChild; child !== undefined; child = child.nextSibling) planInner(child, context);
  planBlindWrite(path, context);
}

function planFunction(path: IndexedPath<FunctionNode>, outer: Context): void {
  const [{ node }, { walk }, body] = [path, outer, bodyOf(path)];
  if (body === undefined || walk.isLibrary(node)) return;
  const id = `${G}v${path.order}`;
  const className = walk.objectKeys.get(node) ?? classNameOf(path, walk);
  const name =
    node.generator && !node.async
      ? generatorName(path, className, walk.source)
      : declaredName(node, outermost(path).parent!.node, className, walk.source, node.async ? 'async' : '');
  const region = new Region(node, { name: name.replace(/([( ]) …/, '$1…'), isAsync: node.async }, id, walk);
  outer.regions.set(node, region);
  const context: Context = { ...outer, region, id, scopes: new Map(outer.scopes).set(node, id), isSecret: false };
  for (const each of childrenOf(path)) if (each !== body && !walk.compiled.restored.has(node)) planInner(each, outer);
  const parameters = parametersOf(node).flatMap((each, at) => bindingProbes('parameter', each, path, { position: at + 1 }, context));
  const reads = node.params.flatMap((each) => patternProbes(each, undefined, path, context));
  const mark = walk.tracksAccesses && node.params.some(hasPattern) ? patternMark : '';
  const start = `${mark}${id}=${probe(node.async ? 'y' : 'e')}(\0,${outerScopeOf(outer)});${joined([...parameters, ...reads])};`;
  const [open, close] = canBeBlock(node) ? [`${start}try{`, `}finally{${exitProbe(id)}}`] : [start, `;${exitProbe(id)}`];
  if (is(body.node, 'BlockStatement')) planStatement(body, context);
  else planResult(body, contextOfValue(name, context));
  // As in `getToken`.
  if (contextOfValue(name, context).isSecret) for (const spot of region.spots) spot.isSecret ||= spot.use === 'returned';
  region.finish();
  walk.bodyProbes.set(node, { open: region.code(`var ${region.variables},${open}`), close: region.code(close) });
}

function parametersOf({ params }: FunctionNode): readonly Node[] {
  return params.filter((each) => !(is(each, 'Identifier') && each.name === 'this'));
}

/** V8 quotes the default of a pattern in its errors, and names an anonymous function after its parameter. So these get no probe. */
function isDefaultOfParameter(path: IndexedPath): boolean {
  const { node } = path;
  if (!is(node, 'AssignmentPattern') || !is(node.left, 'Identifier')) return false;
  const value = unwrap(node.right);
  return !isConstant(value) && !isFunction(value) && positionOfParameter(path) > 0;
}

/** From 1: the parameter that the node is a part of. 0 if there is none. */
function positionOfParameter(path: IndexedPath): number {
  const owner = closest(path, isFunction)?.node as FunctionNode | undefined;
  return owner === undefined ? 0 : parametersOf(owner).findIndex((each) => contains(each, path.node)) + 1;
}

/** `ms = X` → `ms = z(site, f(site), 0, w(site,spot,id,X))`. It runs before the variables of its function exist. */
function planDefault(path: IndexedPath<NodeOf<'AssignmentPattern'>>, outer: Context): void {
  const { right } = path.node;
  const region = new Region(right, { isInitializer: true, position: positionOfParameter(path) }, lastId, outer.walk);
  outer.regions.set(right, region);
  planner.wrapped(childOf(path, right), { ...outer, region, id: lastId }, { use: 'returned' });
  const open = (): string => `${probe('z')}(\0,${probe('f')}(\0,${outerScopeOf(outer)}),0,`;
  region.surround(right, open, () => ')');
  region.finish();
}

function hasPattern(parameter: Node): boolean {
  if (is(parameter, 'AssignmentPattern')) return hasPattern(parameter.left);
  if (is(parameter, 'RestElement')) return hasPattern(parameter.argument);
  return is(parameter, 'ObjectPattern', 'ArrayPattern');
}

/** The body of an arrow function counts as its statement. */
function planResult(body: IndexedPath, context: Context): void {
  const { region, id } = context;
  const { index } = region.add('statement', body.node);
  planner.wrapped(body, context, { use: 'returned' });
  const open = (): string => `(${id}&&${probe('s')}(\0,${index},${id}),`;
  region.surround(body.node, open, () => ')');
}

/** `count = X` → `count = z(site, f(site), probe of this, w(site,spot,id,X))` */
function planField(path: IndexedPath, node: NodeOf<'ClassProperty' | 'ClassPrivateProperty'>, outer: Context): void {
  const { walk } = outer;
  const [value, key] = [childOf(path, node.value!), literalKey(node.key, node.computed)];
  if (key === undefined || walk.isLibrary(node)) return planInner(value, outer);
  const region = new Region(node, { name: `${classNameOf(path, walk)}.${key}`, isInitializer: walk.tracksAccesses === true }, lastId, walk);
  outer.regions.set(node, region);
  const context = contextOfValue(key, { ...outer, region, id: lastId, isSecret: false });
  const self = region.add('this', node, { name: 'this', use: 'holder' });
  planner.wrapped(value, context);
  const facts = {
    name: `this.${key}`,
    key,
    holder: self.index,
    first: self.index + 1,
    isSecret: context.isSecret,
    ...classOfPrivate(node.key, path),
  };
  region.record(value.node, region.add('setField', node, facts), lastId);
  const open = (): string => `${probe('z')}(\0,${probe('f')}(\0,${outerScopeOf(outer)}),${peek(self, lastId, '[this]')()},`;
  region.surround(value.node, open, () => ')');
  region.finish();
}

function outerScopeOf({ scopes }: Context): string {
  return [...scopes.values()].at(-1) ?? '0';
}

function classNameOf({ parent }: IndexedPath, { source }: Walk): string {
  const owner = parent?.type === 'ClassBody' ? parent.parent : undefined;
  return owner === undefined ? '' : nameOfNode(owner.node, owner.parent!.node, source);
}
