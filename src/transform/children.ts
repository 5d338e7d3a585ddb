// Visits the children of a node of the syntax tree.

import type { Node, NodeOf, NodeType } from './syntax.ts';

/** Fields without runtime code: types, comments, positions. */
const notChildren: ReadonlySet<string> = new Set([
  ...['type', 'start', 'end', 'extra', 'leadingComments', 'trailingComments', 'innerComments', 'comments', 'tokens', 'errors'],
  ...['typeAnnotation', 'returnType', 'typeParameters', 'typeArguments', 'superTypeParameters', 'implements', 'predicate', 'directives'],
]);

/** Node types whose identifiers are not references: `import.meta`, `#x in y`, `<a:b>`. */
const withoutChildren: ReadonlySet<string> = new Set(['MetaProperty', 'PrivateName', 'JSXNamespacedName']);
/** For each node type, the field whose identifier is not a reference: attribute names, member names and labels. */
const nameFields: ReadonlyMap<string, string> = new Map([
  ['JSXAttribute', 'name'],
  ['JSXMemberExpression', 'property'],
  ['LabeledStatement', 'label'],
  ['BreakStatement', 'label'],
  ['ContinueStatement', 'label'],
]);

/** Calls `visit` for each child with runtime code, in the order of the parser's fields, which is mostly source order. */
export function forEachChild(node: Node, visit: (child: Node) => void): void {
  // Most nodes have one of these types, and need no search through their fields.
  const known = node as NodeOf<NodeType>;
  switch (known.type) {
    case 'Identifier':
      if (known.decorators) break;
      return;
    case 'StringLiteral':
    case 'NumericLiteral':
    case 'BooleanLiteral':
    case 'NullLiteral':
    case 'ThisExpression':
      return;
    case 'VariableDeclarator':
      visit(known.id);
      if (known.init) visit(known.init);
      return;
    case 'VariableDeclaration':
      for (let at = 0; at < known.declarations.length; at++) visit(known.declarations[at]!);
      return;
    case 'IfStatement':
      visit(known.test);
      visit(known.consequent);
      if (known.alternate) visit(known.alternate);
      return;
    case 'AwaitExpression':
    case 'ReturnStatement':
    case 'UnaryExpression':
      if (known.argument) visit(known.argument);
      return;
    case 'MemberExpression':
      visit(known.object);
      return visit(known.property);
    case 'CallExpression':
      visit(known.callee);
      for (let at = 0; at < known.arguments.length; at++) visit(known.arguments[at]!);
      return;
    case 'AssignmentExpression':
    case 'BinaryExpression':
    case 'LogicalExpression':
      visit(known.left);
      return visit(known.right);
    case 'ExpressionStatement':
      return visit(known.expression);
    case 'BlockStatement':
      for (let at = 0; at < known.body.length; at++) visit(known.body[at]!);
      return;
  }
  const fields = node as unknown as Readonly<Record<string, unknown>>;
  if (withoutChildren.has(node.type)) return;
  const nameField = nameFields.get(node.type);
  for (const field in fields) {
    const value = fields[field];
    if (typeof value !== 'object' || value === null || notChildren.has(field) || field === nameField) continue;
    if (Array.isArray(value)) {
      for (let at = 0; at < value.length; at++) if (isNode(value[at])) visit(value[at]);
    } else if (isNode(value)) visit(value);
  }
}

/** Whether `test` accepts one of the children that {@link forEachChild} visits. */
export function someChild(node: Node, test: (child: Node) => boolean): boolean {
  let found = false;
  forEachChild(node, (child) => {
    found ||= test(child);
  });
  return found;
}

function isNode(value: unknown): value is Node {
  return typeof value === 'object' && value !== null && typeof (value as Partial<Node>).type === 'string';
}
