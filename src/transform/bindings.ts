// What the variables and fields of a file stand for, by name: their values, and the modules that they come from.

import { boundNames } from './declarations.ts';
import { calleeName, lastSegment } from './names.ts';
import { type CallNode, is, isFunction, type Node, unwrap } from './syntax.ts';
import { type IndexedPath, type TreeIndex, withoutSubtrees } from './treeIndex.ts';

export interface Bindings {
  /** Declarations and assignments, in the order of the source. */
  readonly all: readonly (readonly [target: Node, value: Node])[];
  /** By the last name of the target. Includes methods. Scopes are ignored. */
  readonly values: ReadonlyMap<string, readonly Node[]>;
  /** `name` is empty for the whole module and its default export. */
  readonly imports: ReadonlyMap<string, { readonly module: string; readonly name: string }>;
  readonly parameters: ReadonlySet<string>;
  /** What is passed to `on('message', …)` or assigned to `onmessage`. */
  readonly messageListeners: readonly Node[];
}

export function findBindings(tree: TreeIndex): Bindings {
  const all: [Node, Node][] = [];
  const imports = new Map<string, { module: string; name: string }>();
  const parameters = new Set<string>();
  const messageListeners: Node[] = [];
  const paths = tree.all(
    'CallExpression',
    'Function',
    'VariableDeclarator',
    'AssignmentExpression',
    'ImportDeclaration',
    'ClassProperty',
    'ClassPrivateProperty',
    'ObjectProperty',
    'Decorator',
  );
  // The decorators of parameters are left out.
  for (const { node } of withoutSubtrees<IndexedPath>(paths, ({ parent }) => parent!.type === 'Identifier')) {
    if (is(node, 'CallExpression')) {
      const event = node.arguments[0];
      const listener = node.arguments[1];
      if (listener && is(event, 'StringLiteral') && event.value === 'message') messageListeners.push(listener);
    } else if (isFunction(node)) {
      const name = is(node, 'FunctionDeclaration') ? node.id : node.key;
      if (name) all.push([name, node]);
      for (const parameter of node.params) for (const each of boundNames(parameter)) parameters.add(each);
    } else if (is(node, 'VariableDeclarator') && node.init) all.push([node.id, unwrap(node.init)]);
    else if (is(node, 'AssignmentExpression')) all.push([node.left, unwrap(node.right)]);
    else if (is(node, 'ClassProperty', 'ClassPrivateProperty', 'ObjectProperty') && node.value) all.push([node.key, unwrap(node.value)]);
    else if (is(node, 'ImportDeclaration'))
      for (const each of node.specifiers)
        imports.set(each.local.name, { module: node.source.value, name: is(each, 'ImportSpecifier') ? nameOfTarget(each.imported) : '' });
  }
  const values = new Map<string, Node[]>();
  for (const [target, value] of all) {
    const name = nameOfTarget(target);
    const module = requiredModule(value);
    if (name !== '' && !values.get(name)?.push(value)) values.set(name, [value]);
    if (name === 'onmessage') messageListeners.push(value);
    if (module === undefined) continue;
    if (!is(target, 'ObjectPattern')) imports.set(name, { module, name: is(value, 'MemberExpression') ? nameOfTarget(value) : '' });
    else
      for (const each of target.properties)
        if (is(each, 'ObjectProperty')) imports.set(nameOfTarget(each.value), { module, name: nameOfTarget(each.key) });
  }
  return { all, values, imports, parameters, messageListeners };
}

function nameOfTarget(target: Node): string {
  return is(target, 'PrivateName') ? `#${target.id.name}` : (lastSegment(target)?.name ?? '');
}

/** Also for `require('a').b`, and for what compilers and Vitest make of an import. */
export function requiredModule(value: Node | undefined): string | undefined {
  if (is(value, 'MemberExpression')) return requiredModule(value.object);
  if (is(value, 'AwaitExpression')) return requiredModule(value.argument);
  if (!is(value, 'CallExpression')) return undefined;
  const first = value.arguments[0];
  if (!is(first, 'StringLiteral', 'CallExpression', 'MemberExpression', 'AwaitExpression')) return undefined;
  const name = calleeName(value.callee);
  if (is(first, 'StringLiteral')) return name === 'require' || name === '__vite_ssr_import__' ? first.value : undefined;
  return name.startsWith('_') ? requiredModule(first) : undefined;
}

/** The calls whose results a variable or field gets, such as `new Pool()`. */
export function originsOf({ values }: Bindings, name: string): readonly CallNode[] {
  return (values.get(name) ?? []).filter((value) => is(value, 'CallExpression', 'NewExpression'));
}

/** Relative paths, and the usual forms of path aliases and workspace packages. */
export function isOwnModule(module: string): boolean {
  return /^[./~#@]/.test(module);
}
