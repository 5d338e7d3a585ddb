// Resolves identifiers that refer to an exported variable of a namespace or to an enum member.

import { entryOf } from '../../model/entryOf.ts';
import { forEachChild } from '../children.ts';
import { boundNames, declarationOf, declaredNames, isInstantiated, namespacePath, variableNames } from '../declarations.ts';
import { escapeNonAscii } from '../editList.ts';
import type { FunctionNode } from '../syntax.ts';
import { is, isErased, isFunction, type Node, type NodeOf } from '../syntax.ts';
import { nameOfMember } from './enums.ts';
import { namespaceVariable } from './namespaces.ts';

/** The names declared in a scope, with the prefix that makes a reference a member access, such as `E.`; empty for variables. */
type Names = Map<string, string>;
interface LexicalScope {
  readonly names: Names;
  readonly outer: LexicalScope | null;
}

/** The exported names of every namespace of the file, by its path such as `.A.B`. */
type Exports = Map<string, Set<string>>;

interface Resolution {
  readonly exports: Exports;
  readonly enums: Map<string, Set<string>>;
  readonly prefixes: Map<Node, string>;
}

/** Returns the text to insert before each identifier that refers to a member. O(nodes). */
export function findMemberPrefixes(program: NodeOf<'Program'>): ReadonlyMap<Node, string> {
  const resolution: Resolution = { exports: new Map(), enums: new Map(), prefixes: new Map() };
  collectExports(program.body, '', resolution.exports);
  const root: LexicalScope = { names: collectVariables(program.body), outer: null };
  for (const statement of program.body) resolve(statement, { scope: root, path: '', depth: 0 }, resolution);
  return resolution.prefixes;
}

interface Context {
  readonly scope: LexicalScope;
  /** The path of the enclosing namespace, such as `.A.B`; empty at the top level. */
  readonly path: string;
  readonly depth: number;
}

function collectExports(statements: readonly Node[], path: string, exports: Exports): void {
  const names = entryOf(exports, path, () => new Set());
  for (const statement of statements) {
    const declaration = declarationOf(statement);
    if (statement.type === 'ExportNamedDeclaration') for (const name of declaredNames(declaration)) names.add(name);
    if (!is(declaration, 'TSModuleDeclaration') || !isInstantiated(declaration)) continue;
    const parts = namespacePath(declaration.id);
    let inner = path;
    parts.forEach((part, index) => {
      inner += `.${part}`;
      if (index < parts.length - 1) exports.set(inner, (exports.get(inner) ?? new Set()).add(parts[index + 1]!));
    });
    collectExports(declaration.body.body, inner, exports);
  }
}

function collectVariables(statements: readonly Node[]): Names {
  const names = statements.map(declarationOf).flatMap((declaration) => (isErased(declaration) ? [] : declaredNames(declaration)));
  return new Map(names.map((name) => [name, '']));
}

function withNames(context: Context, names: Iterable<readonly [string, string]>): Context {
  return { ...context, scope: { names: new Map(names), outer: context.scope } };
}

function withLocals(context: Context, names: readonly string[]): Context {
  return names.length === 0
    ? context
    : withNames(
        context,
        names.map((name) => [name, '']),
      );
}

function resolve(node: Node, context: Context, resolution: Resolution): void {
  if (isErased(node)) return;
  if (is(node, 'Identifier', 'JSXIdentifier')) resolveIdentifier(node, context, resolution);
  else if (is(node, 'TSModuleDeclaration')) resolveNamespace(node, context, resolution);
  else if (is(node, 'TSEnumDeclaration')) resolveEnum(node, context, resolution);
  else if (isFunction(node)) resolveFunction(node, context, resolution);
  else if (is(node, 'ObjectProperty')) resolveProperty(node, context, resolution);
  else if (is(node, 'MemberExpression', 'OptionalMemberExpression')) {
    resolve(node.object, context, resolution);
    if (node.computed) resolve(node.property, context, resolution);
  } else if (is(node, 'ClassProperty', 'ClassPrivateProperty', 'ClassAccessorProperty')) {
    if (node.computed === true) resolve(node.key, context, resolution);
    if (node.value) resolve(node.value, context, resolution);
  } else {
    const inner = withLocals(context, declaredInside(node));
    forEachChild(node, (child) => resolve(child, inner, resolution));
  }
}

/** The names that a block, loop, class or `catch` clause declares for its children. */
function declaredInside(node: Node): readonly string[] {
  if (is(node, 'BlockStatement', 'StaticBlock')) return [...collectVariables(node.body).keys()];
  if (node.type === 'SwitchStatement') {
    const { cases } = node as Node & { readonly cases: readonly { readonly consequent: readonly Node[] }[] };
    return cases.flatMap(({ consequent }) => [...collectVariables(consequent).keys()]);
  }
  if (is(node, 'CatchClause')) return boundNames(node.param);
  if (is(node, 'ClassExpression', 'ClassDeclaration')) return node.id ? [node.id.name] : [];
  if (!/^For/.test(node.type)) return [];
  const { init, left } = node as Node & { readonly init?: Node; readonly left?: Node };
  const head = init ?? left;
  return head && is(head, 'VariableDeclaration') ? declaredNames(head) : [];
}

function resolveFunction(node: FunctionNode, context: Context, resolution: Resolution): void {
  if (node.computed === true && node.key) resolve(node.key, context, resolution);
  const own = is(node, 'FunctionExpression') && node.id ? [node.id.name] : [];
  const parameters = node.params.flatMap(boundNames);
  const inner = withLocals(context, [...own, ...parameters, ...(node.body ? variableNames(node.body) : [])]);
  for (const parameter of node.params) resolve(parameter, inner, resolution);
  if (node.body) resolve(node.body, inner, resolution);
}

function resolveProperty(node: NodeOf<'ObjectProperty'>, context: Context, resolution: Resolution): void {
  if (node.computed) resolve(node.key, context, resolution);
  resolve(node.value, context, resolution);
  if (!node.shorthand) return;
  const target = is(node.value, 'AssignmentPattern') ? node.value.left : node.value;
  const prefix = resolution.prefixes.get(target);
  // `{x}` → `{x:n1.x}`
  if (prefix !== undefined && is(target, 'Identifier')) resolution.prefixes.set(target, `${escapeNonAscii(target.name)}:${prefix}`);
}

function resolveNamespace(node: NodeOf<'TSModuleDeclaration'>, context: Context, resolution: Resolution): void {
  if (!isInstantiated(node)) return;
  const parts = namespacePath(node.id);
  let inner = context;
  parts.forEach((part, index) => {
    const path = `${inner.path}.${part}`;
    const depth = inner.depth + 1;
    const prefix = `${namespaceVariable(depth)}.`;
    inner = {
      ...withNames(
        inner,
        [...(resolution.exports.get(path) ?? [])].map((name) => [name, prefix]),
      ),
      path,
      depth,
    };
    const next = parts[index + 1];
    if (next !== undefined) inner = withLocals(inner, [next]);
  });
  const block = node.body.body;
  const locals = [...collectVariables(block).keys()].filter((name) => !exportsVariable(block, name));
  inner = withLocals(inner, locals);
  for (const statement of block) resolve(statement, inner, resolution);
}

/** Whether a namespace exports this name as a variable. Then there is no local variable, only the member. */
function exportsVariable(block: readonly Node[], name: string): boolean {
  return block.some((statement) => {
    if (statement.type !== 'ExportNamedDeclaration') return false;
    const declaration = declarationOf(statement);
    return is(declaration, 'VariableDeclaration', 'TSImportEqualsDeclaration') && declaredNames(declaration).includes(name);
  });
}

function resolveEnum(node: NodeOf<'TSEnumDeclaration'>, context: Context, resolution: Resolution): void {
  const path = `${context.path}.${node.id.name}`;
  const members = resolution.enums.get(path) ?? new Set();
  for (const member of node.body.members) members.add(nameOfMember(member));
  resolution.enums.set(path, members);
  const prefix = `${escapeNonAscii(node.id.name)}.`;
  const inner = withNames(context, [[node.id.name, ''], ...[...members].map((name) => [name, prefix] as const)]);
  for (const { initializer } of node.body.members) if (initializer) resolve(initializer, inner, resolution);
}

function resolveIdentifier(node: NodeOf<'Identifier' | 'JSXIdentifier'>, context: Context, resolution: Resolution): void {
  // A lower-case JSX name such as `<div>` is an element, not a variable.
  if (is(node, 'JSXIdentifier') && /^[a-z]/.test(node.name)) return;
  for (let scope: LexicalScope | null = context.scope; scope !== null; scope = scope.outer) {
    const prefix = scope.names.get(node.name);
    if (prefix === undefined) continue;
    if (prefix !== '') resolution.prefixes.set(node, prefix);
    return;
  }
}
