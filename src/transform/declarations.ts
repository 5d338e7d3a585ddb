// The names that statements and patterns declare.

import { forEachChild, someChild } from './children.ts';
import { type FunctionNode, is, isErased, isFunction, type Node } from './syntax.ts';

/** The names that a pattern binds, in order. */
export function boundNames(pattern: Node | null | undefined): readonly string[] {
  if (is(pattern, 'Identifier')) return [pattern.name];
  if (is(pattern, 'AssignmentPattern')) return boundNames(pattern.left);
  if (is(pattern, 'RestElement')) return boundNames(pattern.argument);
  if (is(pattern, 'ArrayPattern')) return pattern.elements.flatMap(boundNames);
  if (is(pattern, 'ObjectPattern')) return pattern.properties.flatMap(boundNames);
  if (is(pattern, 'ObjectProperty')) return boundNames(pattern.value);
  if (is(pattern, 'TSParameterProperty')) return boundNames(pattern.parameter);
  return [];
}

/** The exported declaration of an export statement; any other statement itself. */
export function declarationOf(statement: Node): Node {
  if (is(statement, 'ExportNamedDeclaration') && statement.declaration) return statement.declaration;
  return is(statement, 'ExportDefaultDeclaration') ? statement.declaration : statement;
}

/** The names that a declaration gives to runtime values. A dotted namespace `A.B` declares `A`. */
export function declaredNames(declaration: Node): readonly string[] {
  if (is(declaration, 'VariableDeclaration')) return declaration.declarations.flatMap((declarator) => boundNames(declarator.id));
  if (is(declaration, 'FunctionDeclaration', 'ClassDeclaration')) return declaration.id ? [declaration.id.name] : [];
  if (is(declaration, 'TSEnumDeclaration', 'TSImportEqualsDeclaration')) return [declaration.id.name];
  if (is(declaration, 'TSModuleDeclaration') && isInstantiated(declaration)) return namespacePath(declaration.id).slice(0, 1);
  return [];
}

/** `['A', 'B', 'C']` for `A.B.C`. */
export function namespacePath(name: Node): readonly string[] {
  if (is(name, 'TSQualifiedName')) return [...namespacePath(name.left), name.right.name];
  return is(name, 'Identifier') ? [name.name] : [];
}

/** Whether a namespace exists at run time, that is, contains anything but types. */
export function isInstantiated(namespace: Node): boolean {
  if (!is(namespace, 'TSModuleDeclaration') || isErased(namespace) || !is(namespace.body, 'TSModuleBlock')) return false;
  return namespace.body.body.some((statement) => {
    const declaration = declarationOf(statement);
    if (isErased(declaration)) return false;
    return declaration.type !== 'TSModuleDeclaration' || isInstantiated(declaration);
  });
}

/** The names of the functions declared directly in a list of statements. */
export function functionNames(statements: readonly Node[]): readonly string[] {
  return statements.filter((statement) => is(statement, 'FunctionDeclaration')).flatMap(({ id }) => boundNames(id));
}

/** The node types that can contain a `var` declaration of the function around them. */
const holdsStatements: ReadonlySet<string> = new Set([
  ...['BlockStatement', 'IfStatement', 'SwitchStatement', 'SwitchCase', 'TryStatement', 'CatchClause', 'LabeledStatement', 'WithStatement'],
  ...['ForStatement', 'ForInStatement', 'ForOfStatement', 'WhileStatement', 'DoWhileStatement'],
  'ExportNamedDeclaration',
]);

/** The names of all `var` variables of a function, a file or a namespace, including those in nested blocks. */
export function variableNames(node: Node): readonly string[] {
  const names: string[] = [];
  const collect = (child: Node): void => {
    if (holdsStatements.has(child.type)) forEachChild(child, collect);
    else if (is(child, 'VariableDeclaration') && child.kind === 'var' && !isErased(child)) names.push(...declaredNames(child));
  };
  forEachChild(node, collect);
  return names;
}

function hasRepeatedName(names: readonly string[]): boolean {
  return new Set(names).size < names.length;
}

/**
 * Whether a function's body can be wrapped in a block. Directly in a body, a function can be declared twice or share its name
 * with a `var`; in a block, that is a syntax error. In sloppy code, `eval` and the function of an inner block can also replace it,
 * and it replaces a parameter of its name in `arguments`.
 */
export function canBeBlock({ params, body }: FunctionNode): boolean {
  if (!is(body, 'BlockStatement')) return true;
  const functions = functionNames(body.body);
  if (body.body.some(isLabeledFunction)) return false;
  if (functions.length === 0) return true;
  const mayRedeclare = (node: Node): boolean => {
    if (isFunction(node)) return is(node, 'FunctionDeclaration') && functions.includes(node.id?.name ?? '');
    return (is(node, 'CallExpression') && is(node.callee, 'Identifier') && node.callee.name === 'eval') || someChild(node, mayRedeclare);
  };
  if (body.body.some((statement) => !isFunction(statement) && mayRedeclare(statement))) return false;
  return !hasRepeatedName(functions) && ![...variableNames(body), ...params.flatMap(boundNames)].some((name) => functions.includes(name));
}

function isLabeledFunction(node: Node): boolean {
  return is(node, 'LabeledStatement') && (isFunction(node.body) || isLabeledFunction(node.body));
}
