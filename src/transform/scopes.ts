// The index of bindings: which declaration a name refers to when the program runs.
//
// A binding is a name together with the scope that declares it. A declaration that type stripping erases, such as `declare var window`,
// binds nothing. A name without a binding is a global, which can be a getter or missing. The bindings of a scope are listed once, when
// the first name is looked up in it.

import { runtimeGlobal as G } from '../model/contract/launch.ts';
import { entryOf } from '../model/entryOf.ts';
import { boundNames, declarationOf, declaredNames, isInstantiated, namespacePath, variableNames } from './declarations.ts';
import { escapeNonAscii } from './editList.ts';
import { closest, type Path } from './paths.ts';
import { type FunctionNode, is, isErased, isFunction, isFunctionType, type Node, type NodeOf } from './syntax.ts';

type Declaration =
  /** A parameter, a `var` or a function. It can be read from the start of its scope. */
  | { readonly kind: 'hoisted' }
  /** A `let`, a `const` or a class. Reading it throws until the code up to the offset `end` has run. */
  | { readonly kind: 'lexical'; readonly end: number }
  | { readonly kind: 'import' }
  /** The name of a function expression or a class expression, which only its own code sees. */
  | { readonly kind: 'ownName' }
  /** An export of a namespace or a member of an enum. It has no variable, and is a property of the variable `object`. */
  | { readonly kind: 'member'; readonly object: string };

export type Binding = Declaration & { readonly scope: Path };

type Entry = readonly [name: string, declaration: Declaration];

const hoisted: Declaration = { kind: 'hoisted' };
const declare = (names: readonly string[], declaration: Declaration): readonly Entry[] => names.map((name) => [name, declaration]);

const otherScopes: ReadonlySet<string> = new Set([
  ...['Program', 'BlockStatement', 'StaticBlock', 'SwitchStatement', 'CatchClause', 'ClassExpression'],
  ...['ForStatement', 'ForOfStatement', 'ForInStatement', 'TSModuleBlock', 'TSEnumDeclaration'],
]);
const declarationsByScope = new WeakMap<Node, ReadonlyMap<string, Declaration>>();

/** Undefined for a global. If `at` is a scope itself, the name is looked up inside of it. O(depth). */
export function bindingOf(name: string, at: Path): Binding | undefined {
  for (let scope: Path | undefined = at, child: Node | undefined; scope !== undefined; child = scope.node, scope = scope.parent) {
    const { node } = scope;
    if (!isFunctionType(node.type) && !otherScopes.has(node.type)) continue;
    const declaration = declarationsOf(scope).get(name);
    if (declaration !== undefined && (child === undefined || isVisibleFrom(child, node, name))) return { ...declaration, scope };
  }
  return undefined;
}

/** The block, function or loop that declares a variable. Undefined for a global, and for a member, which is no variable. */
export function scopeOf(name: string, at: Path): Path | undefined {
  const binding = bindingOf(name, at);
  return binding?.kind === 'member' ? undefined : binding?.scope;
}

/** Whether the variable certainly has a value when the code at `at` runs, so that reading it can't throw. */
export function isInitialized(binding: Binding, at: Path): boolean {
  const { node: scope } = binding.scope;
  if (binding.kind === 'hoisted') return !isFunction(scope) || at.node.start >= scope.body!.start;
  if (binding.kind !== 'lexical' || binding.end > at.node.start || is(scope, 'SwitchStatement')) return false;
  // A function declaration is hoisted, so it can be called before the code above it has run.
  return closest(at, (node) => node === scope || is(node, 'FunctionDeclaration'))?.node === scope;
}

/** The local name of a namespace's object at nesting level `depth`. Unlike the namespace's own name, user code can't shadow it. */
export function namespaceVariable(depth: number): string {
  return `${G}n${depth}`;
}

function declarationsOf(scope: Path): ReadonlyMap<string, Declaration> {
  return entryOf(declarationsByScope, scope.node, () => new Map(listDeclarations(scope)));
}

/** The key of a method and the operand of `switch` are outside of the scope. The default of a parameter sees no `var` of the body. */
function isVisibleFrom(child: Node, scope: Node, name: string): boolean {
  if (is(scope, 'SwitchStatement')) return child !== scope.discriminant;
  if (!isFunction(scope) || child === scope.body) return true;
  return scope.params.includes(child) && [...ownNameOf(scope), ...scope.params.flatMap(boundNames)].includes(name);
}

function ownNameOf(node: Node): readonly string[] {
  return is(node, 'FunctionExpression', 'ClassExpression') ? boundNames(node.id) : [];
}

/** A later entry hides an earlier one of the same name. */
function listDeclarations(scope: Path): readonly Entry[] {
  const { node } = scope;
  if (isFunction(node)) return ofFunction(node);
  if (is(node, 'Program')) return [...declare(commonJsNames(node), hoisted), ...ofBody(node)];
  if (is(node, 'BlockStatement')) return node.body.flatMap(ofStatement);
  if (is(node, 'StaticBlock')) return ofBody(node);
  if (is(node, 'TSModuleBlock')) return ofNamespace(node, scope);
  if (is(node, 'TSEnumDeclaration')) return ofEnum(node, scope);
  if (is(node, 'SwitchStatement')) return node.cases.flatMap(({ consequent }) => consequent.flatMap(ofStatement));
  if (is(node, 'ForOfStatement', 'ForInStatement')) return ofStatement(node.left);
  if (is(node, 'ForStatement') && node.init) return ofStatement(node.init);
  return is(node, 'CatchClause') ? declare(boundNames(node.param), hoisted) : declare(ownNameOf(node), { kind: 'ownName' });
}

function ofFunction(node: FunctionNode): readonly Entry[] {
  const variables = [...node.params.flatMap(boundNames), ...variableNames(node)];
  return [...declare(ownNameOf(node), { kind: 'ownName' }), ...declare(variables, hoisted)];
}

/** In CommonJS, a compiler turns an exported variable into a property of `exports`. An ES module does not have these names. */
function commonJsNames(program: NodeOf<'Program'>): readonly string[] {
  return program.sourceType === 'module' ? [] : ['exports', 'module'];
}

/** For a scope that also has the `var` variables of its blocks. */
function ofBody(node: NodeOf<'Program' | 'StaticBlock' | 'TSModuleBlock'>): readonly Entry[] {
  return [...node.body.flatMap(ofStatement), ...declare(variableNames(node), hoisted)];
}

function ofStatement(statement: Node): readonly Entry[] {
  const node = declarationOf(statement);
  if (isErased(node) || isTypeImport(node) || (is(node, 'VariableDeclaration') && node.kind === 'var')) return [];
  if (is(node, 'ImportDeclaration'))
    return node.specifiers.flatMap((each) => (isTypeImport(each) ? [] : [[each.local.name, { kind: 'import' }]]));
  return declare(declaredNames(node), is(node, 'FunctionDeclaration') ? hoisted : { kind: 'lexical', end: node.end });
}

function isTypeImport(node: Node): boolean {
  return is(node, 'ImportDeclaration', 'ImportSpecifier', 'TSImportEqualsDeclaration') && node.importKind === 'type';
}

/** The code in `namespace A.B` sees the exports of all declarations of `A` and of `A.B`. Its own exported functions are also variables. */
function ofNamespace(block: NodeOf<'TSModuleBlock'>, scope: Path): readonly Entry[] {
  const { names, members } = surroundingsOf(scope);
  const ownCount = namespacePath((scope.parent!.node as NodeOf<'TSModuleDeclaration'>).id).length;
  const exported = names.flatMap((_, at) => {
    if (at < names.length - ownCount) return [];
    const ofLevel = declare(members.get(names.slice(0, at + 1).join('.')) ?? [], { kind: 'member', object: namespaceVariable(at + 1) });
    return [...ofLevel, ...declare(names.slice(at + 1, at + 2), hoisted)];
  });
  const properties = block.body
    .flatMap((statement) => (is(statement, 'ExportNamedDeclaration') && statement.declaration) || [])
    .flatMap((node) => (is(node, 'VariableDeclaration', 'TSImportEqualsDeclaration') ? declaredNames(node) : []));
  return [...exported, ...ofBody(block).filter(([name]) => !properties.includes(name))];
}

function ofEnum({ id }: NodeOf<'TSEnumDeclaration'>, scope: Path): readonly Entry[] {
  const { names, members } = surroundingsOf(scope);
  const own = members.get(`enum ${[...names, id.name].join('.')}`) ?? [];
  return [[id.name, hoisted], ...declare(own, { kind: 'member', object: escapeNonAscii(id.name) })];
}

/** By the dotted name of a namespace, or by `enum` and that of an enum: the members of all its declarations, which TypeScript merges. */
type Members = Map<string, readonly string[]>;

const membersByBlock = new WeakMap<Node, Members>();

/** The names of the namespaces around a path, from the outside in, and the members of everything in the block around those. */
function surroundingsOf(path: Path): { readonly names: readonly string[]; readonly members: Members } {
  const names: string[] = [];
  let block = path.parent!;
  for (; /^(?:TSModule|Export)/.test(block.node.type); block = block.parent!)
    if (is(block.node, 'TSModuleDeclaration')) names.unshift(...namespacePath(block.node.id));
  const { body, consequent } = block.node as { readonly body?: readonly Node[]; readonly consequent?: readonly Node[] };
  return { names, members: entryOf(membersByBlock, block.node, () => collectMembers([body ?? consequent ?? []].flat(), [], new Map())) };
}

function collectMembers(statements: readonly Node[], names: readonly string[], members: Members): Members {
  const add = (key: string, added: readonly string[]): unknown => members.set(key, [...(members.get(key) ?? []), ...added]);
  add(
    names.join('.'),
    statements
      .filter((each) => is(each, 'ExportNamedDeclaration'))
      .map(declarationOf)
      .flatMap(declaredNames),
  );
  for (const node of statements.map(declarationOf)) {
    if (is(node, 'TSEnumDeclaration')) add(`enum ${[...names, node.id.name].join('.')}`, node.body.members.map(nameOfMember));
    if (!is(node, 'TSModuleDeclaration') || !isInstantiated(node)) continue;
    const inner = [...names, ...namespacePath(node.id)];
    for (let at = names.length + 1; at < inner.length; at++) add(inner.slice(0, at).join('.'), [inner[at]!]);
    collectMembers(node.body.body, inner, members);
  }
  return members;
}

export function nameOfMember({ id }: NodeOf<'TSEnumMember'>): string {
  return is(id, 'Identifier') ? id.name : id.value;
}
