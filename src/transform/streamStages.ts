// Finds the synchronous methods with which the user implements a stream. Each call of such a stage becomes a task.

import type { Bindings } from './bindings.ts';
import { anonymous, calleeName, nameOfNode } from './names.ts';
import { is, type Node } from './syntax.ts';
import type { TreeIndex } from './treeIndex.ts';

/** The methods that handle data, in the interfaces of Node.js and of web streams. */
const dataMethod = /^(?:read|pull|transform|flush|writev?)$/;

/** The name of each, such as `parse.transform` for `const parse = new Transform({ transform() {} })`. O(functions). */
export function findStreamStages(tree: TreeIndex, source: string, { imports }: Bindings): ReadonlyMap<Node, string> {
  const names = new Map<Node, string>();
  const isStream = (type: string): boolean =>
    /^(?:Readable|Writable|Transform)Stream$/.test(type) ||
    /^(?:node:|readable-)?stream$/.test(imports.get(type.split('.')[0]!)?.module ?? '');
  for (const { node, parent } of tree.all('Function')) {
    const members = parent!.type === 'ObjectProperty' ? parent!.parent! : parent!;
    if (node.async || node.generator || (members.type !== 'ObjectExpression' && members.type !== 'ClassBody')) continue;
    const { node: stream, parent: user } = members.parent!;
    const isClass = is(stream, 'ClassDeclaration', 'ClassExpression');
    const type = isClass ? stream.superClass : is(stream, 'NewExpression') && stream.callee;
    if (!type || !isStream(calleeName(type))) continue;
    const [method, owner] = [nameOfNode(node, parent!.node, source), nameOfNode(stream, user!.node, source)];
    // A subclass implements `_write`, and inherits `write`.
    if (dataMethod.test(isClass ? method.slice(1) : method)) names.set(node, `${owner === anonymous ? calleeName(type) : owner}.${method}`);
  }
  return names;
}
