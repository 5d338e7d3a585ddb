// Probes a `return` whose value can be a query. Nothing awaits such a query in its function, so no wait has its line.
//
//     return            db.query(text) ;
//            L(site,Z(),              )

import { runtimeGlobal as G } from '../model/contract/launch.ts';
import { is, type Node, unwrap } from './syntax.ts';
import type { Scope, Walk } from './walk.ts';

interface Probe {
  /** Before the value. */
  readonly text: string;
  readonly sites: readonly number[];
  readonly end: string;
}

export const noProbe: Probe = { text: '', sites: [], end: '' };

export function probeReturnedQuery(value: Node, { name }: Scope, walk: Walk): Probe {
  if (!mayBeQuery(value)) return noProbe;
  return { text: `${G}.L(\0,${G}.Z(),`, sites: [walk.edits.site('await', name, value)], end: ')' };
}

/** A variable can hold a query that starts only when it is awaited. */
function mayBeQuery(value: Node): boolean {
  const node = unwrap(value);
  if (is(node, 'ConditionalExpression')) return mayBeQuery(node.consequent) || mayBeQuery(node.alternate);
  if (is(node, 'LogicalExpression')) return mayBeQuery(node.left) || mayBeQuery(node.right);
  return is(node, 'CallExpression', 'OptionalCallExpression', 'TaggedTemplateExpression', 'NewExpression', 'Identifier');
}
