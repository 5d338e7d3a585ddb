// Removes the probes of variables whose only writer runs once, such as the sum in the loop of a `main` function.

import { is, isFunction } from '../syntax.ts';
import { calledAs, calleeName } from './flows.ts';
import { closest, type Path } from './paths.ts';
import type { Hazard } from './staleReads.ts';

/** Each one costs a search of the whole file. */
const maxCandidates = 50;

export function withoutSingleWriters(hazards: readonly Hazard[], source: string): readonly Hazard[] {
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
  return expressions.some((node) => calleeName(is(node, 'AwaitExpression') ? node.argument : node) === name);
}
