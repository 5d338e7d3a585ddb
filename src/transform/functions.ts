// Probes of async functions: a task starts when the body is entered, and ends when it returns or throws.
//
//   async function f(x) {                        body                                                   }
//                        const task=e(site);try{      }catch(error){E(…);c(task);throw error}finally{x(task)}

import { taskVariable as c } from '../model/contract/debugging.ts';
import { runtimeGlobal as G } from '../model/contract/launch.ts';
import { namesSecretValue } from '../model/texts/secretNames.ts';
import { canCancelReturn, resultVariable } from './canceledReturns.ts';
import { forEachChild } from './children.ts';
import { wrapDebuggedBody } from './debuggedFunctions.ts';
import { boundNames, canBeBlock } from './declarations.ts';
import { errorVariable, leavingProbe } from './errors/errorProbes.ts';
import { visitGenerator } from './generators.ts';
import { findInstantProbes } from './instantProbes.ts';
import { declaredName, factsOfCallback, lastSegment } from './names.ts';
import { planObstacleProbe } from './obstacles.ts';
import { isMeasured, isPassedToPackage, measuringProbes } from './packageCallbacks.ts';
import { hasAwaitUsing } from './resources.ts';
import { probeReturnedQuery } from './returnedQueries.ts';
import type { FunctionNode } from './syntax.ts';
import { is, isFunction, type Node, type NodeOf, unwrap } from './syntax.ts';
import { plainScope, type Scope, taskScope, visitBody, type Walk } from './walk.ts';

/** The instruction of TypeScript and swc for `await`. */
const awaitCode = 4;

export function visitFunction(node: FunctionNode, parent: Node, scope: Scope, walk: Walk): void {
  const outside = scope.outside ?? scope;
  for (const decorator of node.decorators ?? []) walk.visit(decorator, node, outside);
  if (node.id) walk.usedNames.add(node.id.name);
  if (node.computed === true && node.key !== undefined) walk.visit(node.key, node, outside);
  const inner = plainScope();
  for (const parameter of node.params) walk.visit(parameter, node, inner);
  if (!node.body) return;
  if (!walk.isDebugged || is(node.body, 'BlockStatement')) planObstacleProbe(node, parent, walk);
  if (walk.compiled.generators.has(node) && !walk.isLibrary(node))
    walk.edits.skip(
      declaredName(node, parent, scope.className, walk.source),
      node,
      'it is an async generator compiled for a target before ES2018',
    );
  if (node.generator && !node.async && is(node.body, 'BlockStatement') && visitGenerator(node, node.body, scope.className, walk)) return;
  if (!node.async || walk.isLibrary(node)) return visitSynchronousBody(node, node.body, parent, scope.className, inner, walk);
  const name = declaredName(node, parent, walk.objectKeys.get(node) ?? scope.className, walk.source);
  if (!canBeBlock(node)) {
    walk.edits.skip(name, node, 'it declares the name of an inner function twice');
    return visitBody(node, node.body, inner, walk);
  }
  const site = walk.edits.site(node.generator ? 'async generator' : 'async function', name, node, {
    ...factsOfCallback(node, parent, walk.source),
    ...(isPassedToPackage(node, parent, walk.bindings) && { isPackageCallback: true }),
    ...(walk.bufferUsers.has(node) && { usesBuffer: true }),
    ...(node.params.flatMap(boundNames).some((parameter) => namesSecretValue(parameter)) && { takesSecret: true }),
  });
  const machine = walk.compiled.restored.get(node);
  if (machine) return probeStateMachine(node, machine, name, site, walk);
  const task = { ...taskScope(name, node.generator), site };
  if (walk.isDebugged) return wrapDebuggedBody(node, node.body, site, task, walk);
  if (!node.generator) findInstantProbes(node.body, node, walk.knownFunctions, walk.instantProbes);
  const keepsResult = !node.generator && canCancelReturn(node, walk.tree);
  if (is(node.body, 'BlockStatement')) wrapBlock(node.body, node, site, { ...task, keepsResult }, walk);
  else wrapExpression(node.body, node, site, task, walk);
}

/** A callback of a package is measured, and the error that leaves the handler of a request is reported. */
function visitSynchronousBody(node: FunctionNode, body: Node, parent: Node, className: string, scope: Scope, walk: Walk): void {
  const isHandler = walk.requestHandlers.has(node);
  const canWrap = (isHandler || isMeasured(node, walk)) && !walk.isLibrary(node) && canBeBlock(node) && !walk.statements.has(body);
  if (!canWrap) return visitBody(node, body, scope, walk, walk.statements.opensBodyOf(node) ? 'return ' : '');
  const measure = isMeasured(node, walk) ? measuringProbes(node, walk) : { begin: '', end: '', sites: [] };
  const name = (): string => declaredName(node, parent, className, walk.source).replace('async …)', '…)');
  const left = isHandler ? leavingProbe(node, walk.edits.site('error', name(), node), '0', walk) : undefined;
  const onError = left === undefined ? '' : `catch(${errorVariable}){${left.text}throw ${errorVariable}}`;
  const isBlock = is(body, 'BlockStatement');
  if (isBlock) walk.edits.insert(body.directives.at(-1)?.end ?? body.start + 1, `;${measure.begin}try{`, ...measure.sites);
  else walk.edits.insert(body.start, `{${measure.begin}try{`, ...measure.sites);
  visitBody(node, body, scope, walk, 'return ');
  const sites = [...(left?.sites ?? []), ...measure.sites];
  walk.edits.insert(isBlock ? body.end - 1 : body.end, `}${onError}${measure.end}${isBlock ? '' : '}'}`, ...sites);
}

/** `b` instead of `e` for an instant probe: see instantProbes.ts. */
const startTask = (isInstant: boolean): string => `const ${c}=${G}.${isInstant ? 'b' : 'e'}(\0);try{`;

/** `isResumed`: the function may have suspended without a probe. */
function endTask(body: Node, node: Node, site: number, isResumed: boolean, { keepsResult }: Scope, walk: Walk): void {
  const left = walk.isOfPackage ? { text: '', sites: [] } : leavingProbe(node, site, c, walk);
  const { text = '', sites: ownSites = [] } = walk.onThrow.get(node) ?? {};
  const sites = [...left.sites, ...ownSites];
  const [forget, record] = keepsResult ? [`;var ${resultVariable}=0;`, `${G}.t(${c},${resultVariable});`] : ['', ''];
  const exit = `${isResumed ? `${G}.r(${c});` : ''}${record}${G}.x(${c})`;
  const end = `${forget}}catch(${errorVariable}){${forget}${left.text}${G}.c(${c});${text}throw ${errorVariable}}finally{${exit}}`;
  if (is(body, 'BlockStatement')) walk.edits.insert(body.end - 1, end, ...sites);
  else walk.edits.insert(body.end, `${end}}`, ...sites);
}

function wrapBlock(body: NodeOf<'BlockStatement'>, node: Node, site: number, task: Scope, walk: Walk): void {
  // Directives such as 'use strict' are valid only at the start of a function.
  const directive = body.directives.at(-1);
  const begin = startTask(walk.instantProbes.has(node));
  if (directive === undefined) walk.edits.insert(body.start + 1, begin, site);
  else walk.edits.insert(directive.end, `;${begin}`, site);
  visitBody(node, body, task, walk);
  endTask(body, node, site, hasAwaitUsing(body), task, walk);
}

function wrapExpression(body: Node, arrow: Node, site: number, task: Scope, walk: Walk): void {
  const awaited = is(body, 'AwaitExpression');
  walk.edits.insert(body.start, `{${startTask(walk.instantProbes.has(arrow))}`, site);
  const query = probeReturnedQuery(body, task, walk);
  const [start, end] = awaited ? ['return ', ''] : [`return ${G}.t(${c},${query.text}`, `${query.end})`];
  visitBody(arrow, body, task, walk, start, end, query.sites);
  endTask(body, arrow, site, false, task, walk);
}

// Probes of an async function that was compiled to ES5. Only the code that drives its state machine knows when it resumes and ends.
//
//   return         __generator(this, function (state) { case 0: return [4,          get(id) ]; case 1: return [2]; })           ;
//          (c=>D(c,                                                       s(c,site,       )                          ))(e(site))

function probeStateMachine(node: FunctionNode, machine: NodeOf<'CallExpression'>, name: string, site: number, walk: Walk): void {
  const { edits } = walk;
  const awaited = findAwaited(machine);
  edits.insert(machine.start, `(${c}=>${G}.D(${c},`);
  for (const value of awaited) {
    const call = unwrap(value);
    const callee = is(call, 'CallExpression') ? lastSegment(call.callee)?.name : undefined;
    edits.insert(value.start, `${G}.s(${c},\0,(`, edits.site('await', name, value, callee === undefined ? {} : { awaitedName: callee }));
  }
  visitBody(node, node.body!, plainScope(), walk);
  for (const value of awaited) edits.insert(value.end, '))');
  edits.insert(machine.end, `))(${G}.e(\0))`, site);
}

function findAwaited(machine: NodeOf<'CallExpression'>): readonly Node[] {
  const steps = machine.arguments.find((each) => is(each, 'FunctionExpression'))!;
  const isRegenerator = steps === machine.arguments[0];
  const [state] = steps.params;
  const awaited: Node[] = [];
  const visit = (node: Node): void => {
    const result = is(node, 'ReturnStatement') ? node.argument : undefined;
    const value = result && (isRegenerator ? yieldedValue(result, state) : awaitedValue(result));
    if (value) awaited.push(value);
    else if (!isFunction(node)) forEachChild(node, visit);
  };
  forEachChild(steps, visit);
  return awaited;
}

/** `[4, value]` */
function awaitedValue(result: Node): Node | null | undefined {
  const [code, value] = is(result, 'ArrayExpression') ? result.elements : [];
  return is(code, 'NumericLiteral') && code.value === awaitCode ? value : undefined;
}

/** Regenerator yields whatever is returned, except the calls of methods of its state, which jump or end the function. */
function yieldedValue(result: Node, state: Node | undefined): Node | undefined {
  const owner = is(result, 'CallExpression') && is(result.callee, 'MemberExpression') ? result.callee.object : undefined;
  return is(owner, 'Identifier') && is(state, 'Identifier') && owner.name === state.name ? undefined : result;
}
