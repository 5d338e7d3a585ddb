// Finds through which variables and fields a job settles the promises of other code.

import type { SiteFacts } from '../../model/facts/sites.ts';
import { forEachChild } from '../children.ts';
import { lastSegment } from '../names.ts';
import { is, type Node, unwrap } from '../syntax.ts';

/** `claims` for `this.claims.get(id).resolve()`, also if a variable of the job stands for `this.claims.get(id)`. */
export function factsOfSettling(job: Node): SiteFacts {
  const values = new Map<string, Node>();
  const names = new Set<string>();
  const visit = (node: Node): void => {
    if (is(node, 'VariableDeclarator') && is(node.id, 'Identifier') && node.init) values.set(node.id.name, node.init);
    const name = containerOf(resolversOf(node), new Map(values));
    if (name !== undefined && name !== 'Promise') names.add(name);
    forEachChild(node, visit);
  };
  visit(job);
  return names.size === 0 ? {} : { settles: [...names].join() };
}

/** The object whose `resolve` or `reject` a node calls, as that of `Promise.withResolvers()`. */
function resolversOf(node: Node): Node | undefined {
  const callee = is(node, 'CallExpression', 'OptionalCallExpression') ? unwrap(node.callee) : undefined;
  if (!is(callee, 'MemberExpression', 'OptionalMemberExpression')) return undefined;
  const method = lastSegment(callee)?.name;
  return method === 'resolve' || method === 'reject' ? callee.object : undefined;
}

/** The variable or field that an object is, or is looked up in. Each of `values` is followed once. */
function containerOf(wrapped: Node | undefined, values: Map<string, Node>): string | undefined {
  const node = wrapped && unwrap(wrapped);
  if (is(node, 'CallExpression', 'OptionalCallExpression')) {
    const callee = unwrap(node.callee);
    return is(callee, 'MemberExpression', 'OptionalMemberExpression') ? containerOf(callee.object, values) : undefined;
  }
  if (is(node, 'MemberExpression', 'OptionalMemberExpression'))
    return node.computed ? containerOf(node.object, values) : lastSegment(node)?.name;
  if (!is(node, 'Identifier')) return undefined;

  const value = values.get(node.name);
  return values.delete(node.name) ? containerOf(value, values) : node.name;
}
