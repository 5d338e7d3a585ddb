// Probes the calls of a completion callback, so that a second one from another place is recorded.
//
// A variable of each call of the function has the site that has last called the callback, negated if it has passed an error.

import { runtimeGlobal as G } from '../../model/contract/launch.ts';
import { type Path, statementOf } from '../paths.ts';
import { is, unwrap } from '../syntax.ts';
import type { Walk } from '../walk.ts';
import { probeCall } from './exits.ts';

export function addRepeatProbes(owner: Path, calls: readonly Path[], name: string, passesError: (call: Path) => boolean, walk: Walk): void {
  // A probe comes before its statement, so that must make the call in any case.
  const sure = calls.filter((call) => {
    const { node } = statementOf(call);
    const value = is(node, 'ExpressionStatement') ? node.expression : is(node, 'ReturnStatement') ? node.argument : node;
    return is(call.node, 'CallExpression') && value && unwrap(value) === call.node;
  });
  if (sure.length < 2) return;
  const last = `${G}r${owner.node.start}`;
  walk.statements.addFirst(owner, { text: `var ${last}=0;`, sites: [] });
  for (const call of sure) {
    const site = walk.edits.site('call', name, call.node);
    const own = passesError(call) ? '-(\0)' : '\0';
    // Attaching to a process edits only async functions, so the declaration can be missing.
    const text = `typeof ${last}=="number"&&(${last}&&${last}!==${own}&&${probeCall('callbackRepeated', last)},${last}=${own});`;
    walk.statements.add('before', statementOf(call), { text, sites: [site, site, site] });
  }
}
