// Probes of shared state that is accessed on both sides of an `await`: a time stamp at the first access, and a report of the second.
//
//             const old = a.total; await save(); a.total = old + 1;
//   var t=N(site);                                              t&&W(site,[kind,firstSite,t,value,scope,[a],["total"]])
//
// The uses that fieldUses.ts selects only get a record: `A(site)&&B(site,[isWrite,isEntry,value,scope,[a],["total"]])`.

import { runtimeGlobal as G } from '../../model/contract/launch.ts';
import { accessKinds } from '../../model/kinds/accessKinds.ts';
import { debugProbe } from '../../model/source/probeSyntax.ts';
import { enclosingName } from '../callbackNames.ts';
import { memberOperand, operandOf } from '../operands.ts';
import { closest, consumerOf, type Path, statementOf } from '../paths.ts';
import { scopeOf } from '../scopes.ts';
import { is, isFunction } from '../syntax.ts';
import type { Walk } from '../walk.ts';
import { type Access, isCall, type Write } from './accesses.ts';
import { findFieldUses } from './fieldUses.ts';
import { findHazards } from './findHazards.ts';
import { calledAs, type Flow, lastNameOfNode, qualifiedCallee, suspends } from './flows.ts';
import { describeExpression, placeOperands } from './places.ts';
import type { Hazard } from './staleReads.ts';
import type { Code } from './statementProbes.ts';

/** Each one costs a search of the whole file. */
const maxCandidates = 50;

export function addAccessProbes(flows: readonly Flow[], walk: Walk): void {
  /** The first site identifies the top-level scope of the file. */
  let fileSite: number | undefined;
  for (const hazard of withoutSingleWriters(findHazards(flows), walk.source)) {
    const { kind, access, since } = hazard;
    // Updates of different columns don't conflict.
    const place = placeOperands('column' in access ? { ...access, name: `${access.name} ${access.column}` } : access);
    const scope = place && scopeOperand(access, walk);
    if (scope === undefined) continue;
    const site = walk.edits.site('access', nameOf(hazard), access.path.node);
    fileSite ??= site;
    const firstSite = since === undefined ? site : walk.edits.site('access', nameOf(hazard), since.node);
    const stamp = since && addStamp(kind === 'use' && !suspends(since) ? 'after' : 'before', since, firstSite, walk);
    const text = `${walk.probes.open('W', '\0')}[${accessKinds.indexOf(kind)},\0,${stamp ?? 0},${valueOperand(access) ?? '[]'},${scope},${place}])`;
    const sites = scope.includes('\0') ? [site, firstSite, fileSite] : [site, firstSite];
    const guard =
      stamp === undefined ? { text: stampProbe(walk), sites: [site] } : { text: `typeof ${stamp}=="number"&&${stamp}`, sites: [] };
    addReport(access, kind !== 'use', { text: `${guard.text}&&${text}`, sites: [...guard.sites, ...sites] }, walk);
  }
}

export function addFieldProbes(flows: readonly Flow[], walk: Walk): void {
  if (walk.isDebugged) return;
  let fileSite: number | undefined;
  for (const { access, subject, isWrite } of findFieldUses(flows)) {
    const place = placeOperands(access);
    const scope = place && scopeOperand(access, walk);
    if (scope === undefined) continue;
    const name = describeExpression(subject) + (isCall(access) ? '[…]' : '');
    const caller = enclosingName(access.path.node, walk);
    const site = walk.edits.site('access', name, access.path.node, caller === undefined ? {} : { caller });
    fileSite ??= site;
    const text = `${G}.A(\0)&&${G}.B(\0,[${Number(isWrite)},${Number(isCall(access))},${valueOperand(access) ?? '[]'},${scope},${place}])`;
    addReport(access, isWrite, { text, sites: scope.includes('\0') ? [site, site, fileSite] : [site, site] }, walk);
  }
}

function nameOf({ access, since }: Hazard): string {
  if (!('target' in access)) return describeExpression(access.path.node) || access.name;
  return describeExpression(isCall(access) ? (since?.node ?? access.owner ?? access.target) : access.target);
}

function scopeOperand(access: Access | Write, { statements }: Walk): string | undefined {
  if (access.owner !== undefined) return '[0]';
  const scope = scopeOf('target' in access ? lastNameOfNode(access.target) : access.name, access.path);
  return scope && (is(scope.node, 'Program') ? '[\0]' : statements.identify(scope));
}

function valueOperand(access: Access | Write): string | undefined {
  if (!('target' in access)) return undefined;
  const { path, value, target, owner, keys } = access;
  if (!isCall(access)) return (access.operator === '=' ? operandOf(value, path) : undefined) ?? operandOf(target, path);
  return operandOf(value, path) ?? memberOperand(operandOf(owner, path), operandOf(keys[0], path));
}

/** @returns the variable of the stamp */
function addStamp(side: 'before' | 'after', at: Path, site: number, walk: Walk): string {
  const variable = `${G}t${site}`;
  walk.statements.add(side, statementOf(at), walk.statements.statement({ text: stampProbe(walk), sites: [site] }, variable));
  return variable;
}

function stampProbe({ isDebugged }: Walk): string {
  return isDebugged ? debugProbe('N', ['\0']) : `${G}.N(\0)`;
}

function addReport({ path }: Access, isWrite: boolean, probe: Code, { statements }: Walk): void {
  const statement = statementOf(path);
  const isReturned = !is(statement.node, 'ExpressionStatement', 'VariableDeclaration');
  const owner = closest(path, isFunction)!.node;
  const consumer = consumerOf(path).node;
  if (!isWrite || !isReturned) statements.add(isWrite ? 'after' : 'before', statement, statements.statement(probe));
  else if (isFunction(owner) && (owner.async || owner.generator))
    statements.follow(is(consumer, 'AwaitExpression', 'YieldExpression') ? consumer : path.node, probe);
  else statements.add('before', statement, statements.statement(probe));
}

/** Removes the probes of variables whose only writer runs once, such as the sum in the loop of a `main` function. */
function withoutSingleWriters(hazards: readonly Hazard[], source: string): readonly Hazard[] {
  const counts = new Map<string, number>();
  for (const { access } of hazards) counts.set(access.name, (counts.get(access.name) ?? 0) + 1);
  const candidates = hazards.filter(({ kind, access }) => kind === 'update' && access.owner === undefined && counts.get(access.name) === 1);
  if (candidates.length > maxCandidates) return hazards;
  const removed = new Set(candidates.filter(({ access }) => runsOnce(closest(access.path, isFunction)!, source)));
  return hazards.filter((hazard) => !removed.has(hazard));
}

/** Whether the only mention of a function is a call by a top-level statement. */
function runsOnce(declaration: Path, source: string): boolean {
  const [program, name] = [declaration.parent?.node, calledAs(declaration)];
  if (!is(program, 'Program') || source.split(name).length !== 3) return false;
  const expressions = program.body.flatMap((statement) => (is(statement, 'ExpressionStatement') ? [statement.expression] : []));
  return expressions.some(
    (node) => qualifiedCallee(is(node, 'AwaitExpression', 'YieldExpression') ? (node.argument ?? node) : node) === name,
  );
}
