// Short names for expressions. They leave out texts and arguments, which can be secrets.

import { innermostPackageOf } from '../../model/packageName.ts';
import { maskName } from '../../model/texts/secrets.ts';
import type { Bindings } from '../bindings.ts';
import { withoutReceiver } from '../names.ts';
import { keyOf } from '../state/writes.ts';
import { is, type Node, unwrap } from '../syntax.ts';

const maxDepth = 6;
/** The variables in which Vite, TypeScript and esbuild keep an imported module. */
const moduleVariable = /^(?:__vi(?:te_ssr)?_import_\d+__|import_\w+|[a-z]\w*_\d)$/;

/** `order.items[i]`, `await cache.get(…)`. Empty if the expression has no such name. */
export function nameOfExpression(expression: Node, depth = 0): string {
  const node = unwrap(withoutReceiver(expression));
  const inner = (part: Node): string => (depth < maxDepth && nameOfExpression(part, depth + 1)) || '…';
  if (is(node, 'Identifier')) return node.name;
  if (is(node, 'ThisExpression')) return 'this';
  if (node.type === 'Super') return 'super';
  if (is(node, 'AwaitExpression')) return depth === 0 ? `await ${inner(node.argument)}` : `(await ${inner(node.argument)})`;
  if (is(node, 'CallExpression', 'OptionalCallExpression', 'NewExpression'))
    return `${node.type === 'NewExpression' ? 'new ' : ''}${inner(node.callee)}(${node.arguments.length > 0 ? '…' : ''})`;
  if (is(node, 'BinaryExpression')) {
    const text = `${inner(node.left)} ${node.operator} ${inner(node.right)}`;
    return depth === 0 ? (text.startsWith('…') ? '' : text) : `(${text})`;
  }
  if (depth > 0 && is(node, 'NumericLiteral', 'ArrayExpression')) return is(node, 'NumericLiteral') ? String(node.value) : '[…]';
  if (!is(node, 'MemberExpression', 'OptionalMemberExpression')) return '';
  const { object, property, computed } = node;
  if (computed) return `${inner(object)}[${inner(property).replace(/^\((.*)\)$/, '$1')}]`;
  const isImport = is(object, 'Identifier') && moduleVariable.test(object.name) && keyOf(property) !== 'default';
  return isImport ? keyOf(property) : `${inner(object)}.${keyOf(property)}`;
}

/** Vite has replaced the names of imports. `__vite_ssr_import_0__.default(…)` becomes `import('p-map').default(…)`. */
export function withoutViteNames(name: string, { imports }: Bindings): string {
  const describeModule = (variable: string): string => {
    const module = imports.get(variable)?.module;
    return module === undefined ? 'import(…)' : `import('${innermostPackageOf(module) ?? module.replace(/^.*\/|\?.*/g, '')}')`;
  };
  return name
    .replaceAll(/__vi(?:te_ssr)?_import_\d+__/g, describeModule)
    .replaceAll(/__vite_ssr_(?:dynamic_)?import__/g, 'import')
    .replaceAll('__vite_ssr_import_meta__', 'import.meta');
}

/** The key of a field or a property; undefined if only the run can tell it. */
export function literalKey(key: Node, isComputed: boolean | undefined): string | undefined {
  if (is(key, 'StringLiteral', 'NumericLiteral')) return maskName(String(key.value)) || undefined;
  return isComputed ? undefined : keyOf(key) || undefined;
}

/** See `SpotFacts.isDerived`. */
export function isDerived(value: Node | null | undefined): boolean {
  return is(value && unwrap(value), 'BinaryExpression', 'UnaryExpression', 'TemplateLiteral');
}
