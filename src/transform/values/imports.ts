// Finds the package from which the root of an expression is imported.

import { entryOf } from '../../model/entryOf.ts';
import { innermostPackageOf } from '../../model/packageName.ts';
import { requiredModule } from '../bindings.ts';
import { boundNames } from '../declarations.ts';
import { withoutReceiver } from '../names.ts';
import type { Path } from '../paths.ts';
import { scopeOf } from '../scopes.ts';
import { is, type Node, unwrap } from '../syntax.ts';
import type { TreeIndex } from '../treeIndex.ts';

/** By the name of a variable, and then by the scope that declares it: the module that it is imported from. */
type Imports = ReadonlyMap<string, ReadonlyMap<Node | undefined, string>>;

const importsByTree = new WeakMap<TreeIndex, Imports>();
const bareName = /^(?:@[\w.-]+\/)?\w[\w.-]*(?=\/|$)/;

/** `axios` for `axios.create().get(url)`, or empty. It can also be a built-in module or a path alias, which the tracer removes. */
export function packageAt(path: Path, tree: TreeIndex): string {
  const root = rootOf(path.node);
  const scopes = is(root, 'Identifier') ? entryOf(importsByTree, tree, () => listImports(tree)).get(root.name) : undefined;
  const module = (is(root, 'Identifier') ? scopes?.get(scopeOf(root.name, path)?.node) : loadedModule(root)) ?? '';
  // Vitest imports a package by its path.
  return bareName.exec(innermostPackageOf(module) ?? module)?.[0] ?? '';
}

/** The start of a chain of fields, calls and awaits. */
function rootOf(expression: Node): Node {
  const node = unwrap(withoutReceiver(expression));
  if (is(node, 'MemberExpression', 'OptionalMemberExpression')) return rootOf(node.object);
  if (is(node, 'AwaitExpression')) return rootOf(node.argument);
  if (is(node, 'TaggedTemplateExpression')) return rootOf(node.tag);
  const isCall = is(node, 'CallExpression', 'OptionalCallExpression', 'NewExpression');
  return isCall && loadedModule(node) === undefined ? rootOf(node.callee) : node;
}

/** For `require('a')`, `import('a')`, and what compilers make of them. */
function loadedModule(node: Node): string | undefined {
  const source = node.type === 'ImportExpression' && 'source' in node ? (node.source as Node) : undefined;
  return is(source, 'StringLiteral') ? source.value : requiredModule(node);
}

function listImports(tree: TreeIndex): Imports {
  const imports = new Map<string, Map<Node | undefined, string>>();
  const add = (names: readonly string[], at: Path, module: string | undefined): void => {
    if (module !== undefined) for (const name of names) entryOf(imports, name, () => new Map()).set(scopeOf(name, at)?.node, module);
  };
  for (const path of tree.all('ImportDeclaration', 'VariableDeclarator')) {
    const { node } = path;
    if (is(node, 'ImportDeclaration')) for (const { local } of node.specifiers) add([local.name], path, node.source.value);
    else if (is(node, 'VariableDeclarator') && node.init) add(boundNames(node.id), path, loadedModule(rootOf(node.init)));
  }
  return imports;
}
