// Removes the probes of variables whose only writer runs once, such as the sum in the loop of a `main` function.

import { is, isFunction } from '../syntax.ts';
import { calledAs, calleeName } from './flows.ts';
import { closest, type Path } from './paths.ts';
import type { Hazard } from './staleReads.ts';

export function withoutSingleWriters(hazards: readonly Hazard[], source: string): readonly Hazard[] {
  const counts = new Map<string, number>();
  for (const { access } of hazards) counts.set(access.name, (counts.get(access.name) ?? 0) + 1);
  return hazards.filter(
    ({ kind, access: { owner, name, path } }) =>
      kind !== 'update' || owner !== undefined || counts.get(name)! > 1 || !runsOnce(closest(path, isFunction)!, source),
  );
}

/** Whether the only mention of a function is a call by a top-level statement. */
function runsOnce(declaration: Path, source: string): boolean {
  const [program, name] = [declaration.parent?.node, calledAs(declaration)];
  if (!is(program, 'Program') || source.split(name).length !== 3) return false;
  const expressions = program.body.flatMap((statement) => (is(statement, 'ExpressionStatement') ? [statement.expression] : []));
  return expressions.some((node) => calleeName(is(node, 'AwaitExpression') ? node.argument : node) === name);
}
