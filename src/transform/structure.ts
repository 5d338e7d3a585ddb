// Visitors of classes, properties, identifiers and blocks: they maintain names and scopes for the other visitors.

import { resumeAfter } from './cleanups.ts';
import { nameOfNode } from './names.ts';
import { hasAwaitUsing, hasUsing } from './resources.ts';
import { is, isErased, isFunction, type Node, type NodeOf } from './syntax.ts';
import { collectMergedDeclarations } from './typescript/namespaces.ts';
import { desugarParameterProperties } from './typescript/parameterProperties.ts';
import { classScope, type Scope, type Walk } from './walk.ts';

export function visitStatements(node: NodeOf<'BlockStatement' | 'Program'>, parent: Node, scope: Scope, walk: Walk): void {
  if (walk.desugar) collectMergedDeclarations(node.body, walk.mergedDeclarations);
  // The body of a function is wrapped by `visitFunction`, and a module resumes in a resource of its own: see disposals.ts.
  const isInnerBlock = scope.task !== null && is(node, 'BlockStatement') && !isFunction(parent);
  const isProbed = isInnerBlock && (walk.isDebugged && scope.isAsyncFunction ? hasUsing(node) : hasAwaitUsing(node));
  if (isProbed) resumeAfter(node, scope, walk, () => walk.visitChildren(node, scope));
  else walk.visitChildren(node, scope);
}

/** Like a block, these can declare an enum in several parts. */
export function visitOtherStatements(node: NodeOf<'StaticBlock' | 'SwitchStatement'>, _parent: Node, scope: Scope, walk: Walk): void {
  const statements = is(node, 'StaticBlock') ? node.body : node.cases.flatMap(({ consequent }) => consequent);
  if (walk.desugar) collectMergedDeclarations(statements, walk.mergedDeclarations);
  walk.visitChildren(node, scope);
}

export function visitClass(node: NodeOf<'ClassDeclaration' | 'ClassExpression'>, parent: Node, scope: Scope, walk: Walk): void {
  for (const decorator of node.decorators ?? []) walk.visit(decorator, node, scope);
  if (node.superClass) walk.visit(node.superClass, node, scope);
  const suffixes = walk.desugar ? desugarParameterProperties(node, walk) : null;
  const inner = classScope(nameOfNode(node, parent, walk.source), scope);
  for (const member of node.body.body) {
    walk.visit(member, node.body, inner);
    const suffix = suffixes?.get(member);
    if (suffix !== undefined && is(member, 'ClassProperty', 'ClassPrivateProperty')) walk.edits.insert(member.value!.end, suffix);
  }
}

type PropertyNode = NodeOf<'ClassProperty' | 'ClassPrivateProperty' | 'ClassAccessorProperty'>;

export function visitProperty(node: PropertyNode, _parent: Node, scope: Scope, walk: Walk): void {
  const outside = scope.outside ?? scope;
  for (const decorator of node.decorators ?? []) walk.visit(decorator, node, outside);
  if (node.computed === true) walk.visit(node.key, node, outside);
  if (node.value) walk.visit(node.value, node, scope);
}

export function visitObjectProperty(node: NodeOf<'ObjectProperty'>, _parent: Node, scope: Scope, walk: Walk): void {
  if (node.computed) walk.visit(node.key, node, scope);
  walk.visit(node.value, node, scope);
}

export function visitMember(node: NodeOf<'MemberExpression' | 'OptionalMemberExpression'>, _parent: Node, scope: Scope, walk: Walk): void {
  walk.visit(node.object, node, scope);
  if (node.computed) walk.visit(node.property, node, scope);
}

type WrappedNode = NodeOf<'ParenthesizedExpression' | 'TSAsExpression' | 'TSSatisfiesExpression' | 'TSNonNullExpression'>;

/** Passes on the outer parent, because a function in parentheses is named after it. */
export function visitWrapped(node: WrappedNode, parent: Node, scope: Scope, walk: Walk): void {
  walk.visit(node.expression, parent, scope);
}

export function visitIdentifier(node: NodeOf<'Identifier' | 'JSXIdentifier'>, _parent: Node, scope: Scope, walk: Walk): void {
  if (walk.desugar) walk.usedNames.add(node.name);
  const prefix = walk.prefixes.get(node);
  if (prefix !== undefined) walk.edits.insert(node.start, prefix);
  if (is(node, 'Identifier') && node.decorators) walk.visitChildren(node, scope);
}

/** Whether a node exists at run time: type-only declarations and abstract properties don't. */
export function existsAtRuntime(node: Node): boolean {
  return !isErased(node) && !(is(node, 'ClassProperty') && node.abstract === true);
}
