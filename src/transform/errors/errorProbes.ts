// Probes that report what the code does with an error. Except for the `return` of a handler, they run only if there is one.
//
//   catch (error) {                    …                    response.status(500) }        throw         error ;
//                  E(site,caught,error)  E(site,responded,error)                                E(site,thrown,     )
//
// A `catch` that throws again changes the line that Node.js quotes for an uncaught error. So of the synchronous functions, only the
// handlers of requests get one, whose errors a framework catches. The error of another function is seen where it arrives.

import { runtimeGlobal as G } from '../../model/contract/launch.ts';
import { type ErrorStep, errorSteps } from '../../model/kinds/errorSteps.ts';
import { codeOf } from '../../model/vocabulary.ts';
import { hasWord } from '../../model/words.ts';
import { lastSegment } from '../names.ts';
import { closest, contains, type Path } from '../paths.ts';
import { bindingOf } from '../scopes.ts';
import type { Code } from '../sharedState/statementProbes.ts';
import { type CallNode, is, isFunction, type Node, type NodeOf, unwrap } from '../syntax.ts';
import { childOf, type IndexedPath, inSubtree } from '../treeIndex.ts';
import { type Scope, type Walk, wrapExpression } from '../walk.ts';
import { type FunctionPath, findRequestHandlers, rejectionHandlerOf, roleOfFirstParameter } from './requestHandlers.ts';
import { type ErrorScope, findRespondingStatements } from './respondingStatements.ts';

/** The parameter of the `catch` clauses that the transformer adds, or that have none. */
export const errorVariable: string = `${G}e`;

/** To be called before the walk. */
export function planErrorProbes(walk: Walk): void {
  const { tree, requestHandlers } = walk;
  for (const [node, response] of findRequestHandlers(walk)) requestHandlers.set(node, response);
  for (const path of tree.all('CatchClause')) if (walk.mayProbe(path)) planCatchClause(path, walk);
  for (const path of tree.all('ThrowStatement')) if (walk.mayProbe(path)) planThrow(path, walk);
  for (const path of tree.all('Function')) {
    const role = roleOfFirstParameter(path, requestHandlers.has(path.node));
    if ((role === undefined && !requestHandlers.has(path.node)) || !path.node.body || !walk.mayProbe(path)) continue;
    if (requestHandlers.has(path.node)) planHandler(path, walk);
    const variable = role && lastSegment(path.node.params[0]!)!.name;
    if (variable === undefined || !isAscii(variable)) continue;
    if (role === 'rejection') walk.statements.addFirst(path, statementFor('caught', variable, path.node, walk));
    planResponses({ path, variable, isOptional: role === 'error or null' }, walk);
  }
}

/** For the `catch` that the transformer puts around the body of a function. `task`: that of an async function. */
export function leavingProbe(node: Node, site: number, task: string, walk: Walk): Code {
  return statementAt(site, walk.requestHandlers.has(node) ? 'left handler' : 'left', `${errorVariable},${task}`);
}

/** To be called by the walk, before it inserts anything else into the clause. */
export function probeCatchClause(clause: NodeOf<'CatchClause'>, mayHaveSuspended: boolean, scope: Scope, walk: Walk): void {
  const variable = walk.caughtVariables.get(clause);
  if (variable === undefined) return;
  const task = mayHaveSuspended && !scope.isGenerator ? scope.task : null;
  const { text, sites } = statementFor('caught', `${variable},${task ?? 0}`, clause, walk, scope.name);
  if (!clause.param) walk.edits.insert(clause.start + 'catch'.length, `(${variable})`);
  // A pattern gets a clause of its own, within one that has the whole error.
  else if (variable === errorVariable) walk.edits.insert(clause.param.start, `${variable}){try{throw ${variable}}catch(`);
  walk.edits.insert(clause.body.start + 1, text, ...sites);
}

/** To be called by the walk, after it has visited the clause. */
export function endCatchClause(clause: NodeOf<'CatchClause'>, walk: Walk): void {
  if (clause.param && walk.caughtVariables.get(clause) === errorVariable) walk.edits.insert(clause.end, '}');
}

function statementFor(step: ErrorStep, operands: string, at: Node, walk: Walk, name = ''): Code {
  return statementAt(walk.edits.site('error', name, at), step, operands);
}

/** The call itself can overflow the stack. */
function statementAt(site: number, step: ErrorStep, operands: string): Code {
  return { text: `try{${G}.E(\0,${codeOf(errorSteps, step)},${operands})}catch{}`, sites: [site] };
}

function planCatchClause(path: IndexedPath<NodeOf<'CatchClause'>>, walk: Walk): void {
  const { param } = path.node;
  const variable = is(param, 'Identifier') ? param.name : errorVariable;
  if (!isAscii(variable)) return;
  walk.caughtVariables.set(path.node, variable);
  planResponses({ path, variable, isOptional: false }, walk);
}

function planResponses(scope: ErrorScope, walk: Walk): void {
  const { variable } = scope;
  for (const statement of findRespondingStatements(scope, walk.tree, walk.requestHandlers)) {
    if (variable !== errorVariable && bindingOf(variable, statement)?.scope.node !== scope.path.node) continue;
    // An inner clause handles a later error.
    const clause = closest(statement, (node) => node === scope.path.node || is(node, 'CatchClause'));
    if (clause?.node !== scope.path.node) continue;
    const probe = statementFor('responded', `${variable},0,${responseAt(statement, walk)}`, statement.node, walk);
    walk.statements.add('before', statement, probe);
  }
}

/** Only where a `catch` follows anyway, because Node.js would quote the probe of an uncaught error. */
function planThrow(path: IndexedPath<NodeOf<'ThrowStatement'>>, walk: Walk): void {
  const { node, owner } = path;
  if (is(unwrap(node.argument), 'NewExpression')) return;
  const isCaughtBy = (outer: Node): boolean => is(outer, 'TryStatement') && Boolean(outer.handler) && contains(outer.block, node);
  const isInTry = is(closest(path, (outer) => isFunction(outer) || isCaughtBy(outer))?.node, 'TryStatement');
  const isInWrapper = owner !== undefined && (owner.node.async || walk.requestHandlers.has(owner.node));
  if (!isInTry && !isInWrapper) return;
  wrapExpression(node.argument, `${G}.E(\0,${codeOf(errorSteps, 'thrown')},`, [walk.edits.site('error', '', node)], walk);
}

function planHandler(handler: FunctionPath, walk: Walk): void {
  const { tree, edits } = walk;
  const { body } = handler.node;
  const returns = inSubtree(tree.all('ReturnStatement'), handler).filter(({ owner }) => owner === handler);
  const results = is(body, 'BlockStatement') ? returns.map(({ node }) => node.argument) : [body];
  for (const result of results) {
    const call = result && unwrap(result);
    if (!is(call, 'CallExpression') || callsFramework(call, childOf(handler, body!), handler)) continue;
    wrapExpression(result!, `${G}.R(\0,`, [edits.site('error', '', result!)], walk);
  }
  for (const path of inSubtree(tree.all('CallExpression'), handler)) if (walk.mayProbe(path)) planPassing(path, handler, walk);
}

/** `next(error)`, `reply.send(new Error(…))` and `promise.catch(next)`. */
function planPassing(path: IndexedPath<CallNode>, handler: FunctionPath, walk: Walk): void {
  const { node: call } = path;
  const wrap = (argument: Node, probe: string, more: string): void =>
    wrapExpression(argument, probe, [walk.edits.site('error', '', argument)], walk, `${more},${responseAt(path, walk)}`);
  const onRejected = rejectionHandlerOf(call);
  if (onRejected !== undefined && isParameter(onRejected, path, handler)) return wrap(onRejected, `${G}.F(\0,`, '');
  const [argument] = call.arguments;
  if (call.arguments.length !== 1 || /Literal$|^SpreadElement$/.test(argument!.type) || isFunction(argument!)) return;
  const isCallback = isParameter(call.callee, path, handler);
  if (isCallback || (sendsError(call) && callsFramework(call, path, handler)))
    wrap(argument!, `${G}.E(\0,${codeOf(errorSteps, 'passed on')},`, ',0');
}

function sendsError({ callee, arguments: [argument] }: CallNode): boolean {
  const name = lastSegment(is(argument, 'NewExpression') ? argument.callee : argument!)?.name ?? '';
  return lastSegment(callee)?.name === 'send' && hasWord(name, 'error');
}

function isParameter(node: Node, at: Path, handler: FunctionPath): boolean {
  if (!is(node, 'Identifier') || !handler.node.params.some((each) => is(each, 'Identifier') && each.name === node.name)) return false;
  return bindingOf(node.name, at)?.scope.node === handler.node;
}

/** `next()`, `context.json(…)` and `response.status(200).json(…)`, but not `request.db.query(…)`. */
function callsFramework(call: CallNode, at: Path, handler: FunctionPath): boolean {
  const { callee } = call;
  const receiver = is(callee, 'MemberExpression') ? callee.object : callee;
  return is(receiver, 'CallExpression') ? callsFramework(receiver, at, handler) : isParameter(receiver, at, handler);
}

/** The response identifies the request, also in the callback of a pooled connection, which works for several. */
function responseAt(path: Path, { requestHandlers }: Walk): string {
  const handler = closest(path, (node) => requestHandlers.get(node) !== undefined)?.node;
  const name = handler && requestHandlers.get(handler);
  return name !== undefined && isAscii(name) && bindingOf(name, path)?.scope.node === handler ? name : '0';
}

/** The transformer inserts only ASCII. */
function isAscii(name: string): boolean {
  return /^[\w$]+$/.test(name);
}
