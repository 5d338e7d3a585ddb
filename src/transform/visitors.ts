// Maps node types to their visitors. For any other type only the children are visited.

import { visitDeclarator, visitIgnoredCall } from './awaits/visitIgnoredCall.ts';
import { visitCall } from './calls.ts';
import { visitFor, visitVariables } from './disposals.ts';
import { visitFunction } from './functions.ts';
import { planHandlerProbe } from './listeners.ts';
import { visitNew } from './sharedState/contextProbes.ts';
import {
  visitClass,
  visitIdentifier,
  visitMember,
  visitObjectProperty,
  visitOtherStatements,
  visitProperty,
  visitStatements,
  visitWrapped,
} from './structure.ts';
import { visitAwait, visitForOf, visitLabeled, visitReturn, visitTry, visitYield } from './suspensions.ts';
import type { Node, NodeOf, NodeType } from './syntax.ts';
import { skipTrivia } from './syntax.ts';
import { visitEnum } from './typescript/enums.ts';
import { visitExport, visitExportAssignment, visitImport, visitImportEquals } from './typescript/modules.ts';
import { visitNamespace } from './typescript/namespaces.ts';
import type { Scope, Visitor, Walk } from './walk.ts';

type Visitors = { readonly [Type in NodeType]?: Visitor<NodeOf<Type>> };

const visitors: Visitors = {
  ArrowFunctionExpression: visitFunction,
  AwaitExpression: visitAwait,
  BlockStatement: visitStatements,
  CallExpression: visitIgnoredCall,
  ClassAccessorProperty: visitProperty,
  ClassDeclaration: visitClass,
  ClassExpression: visitClass,
  ClassMethod: visitFunction,
  ClassPrivateMethod: visitFunction,
  ClassPrivateProperty: visitProperty,
  ClassProperty: visitProperty,
  ExportNamedDeclaration: visitExport,
  ExpressionStatement: visitExpressionStatement,
  ForOfStatement: visitForOf,
  ForStatement: visitFor,
  FunctionDeclaration: visitFunction,
  FunctionExpression: visitFunction,
  Identifier: visitIdentifier,
  ImportDeclaration: visitImport,
  JSXIdentifier: visitIdentifier,
  LabeledStatement: visitLabeled,
  MemberExpression: visitMember,
  NewExpression: visitNew,
  ObjectMethod: visitFunction,
  ObjectProperty: visitObjectProperty,
  OptionalCallExpression: visitCall,
  OptionalMemberExpression: visitMember,
  ParenthesizedExpression: visitWrapped,
  Program: visitStatements,
  StaticBlock: visitOtherStatements,
  SwitchStatement: visitOtherStatements,
  ReturnStatement: visitReturn,
  TryStatement: visitTry,
  TSAsExpression: visitWrapped,
  TSEnumDeclaration: visitEnum,
  TSExportAssignment: visitExportAssignment,
  TSImportEqualsDeclaration: visitImportEquals,
  TSModuleDeclaration: visitNamespace,
  TSNonNullExpression: visitWrapped,
  TSSatisfiesExpression: visitWrapped,
  TSTypeAssertion: visitTypeAssertion,
  VariableDeclaration: visitVariables,
  VariableDeclarator: visitDeclarator,
  YieldExpression: visitYield,
};

const visitorsByType = new Map(Object.entries(visitors)) as ReadonlyMap<string, Visitor<Node>>;

export function visitorOf(node: Node): Visitor<Node> | undefined {
  return visitorsByType.get(node.type);
}

function visitTypeAssertion(node: NodeOf<'TSTypeAssertion'>, parent: Node, scope: Scope, walk: Walk): void {
  if (!walk.desugar) return walk.visit(node.expression, parent, scope);
  const close = skipTrivia(walk.source, node.typeAnnotation.end);
  // Without parentheses, `return <T>⏎x` would return undefined, and `() => <T>{}` would have an empty body.
  walk.edits.replace(node.start, close + 1, '(');
  walk.visit(node.expression, parent, scope);
  walk.edits.insert(node.end, ')');
}

function visitExpressionStatement(node: NodeOf<'ExpressionStatement'>, _parent: Node, scope: Scope, walk: Walk): void {
  planHandlerProbe(node.expression, walk);
  walk.visit(node.expression, node, scope);
}
