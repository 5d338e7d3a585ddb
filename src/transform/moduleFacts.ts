// Finds the syntax of a file that decides its module format, and whether it needs a compiler.

import type { ModuleFacts } from '../model/source/typeScript.ts';
import { forEachChild } from './children.ts';
import { boundNames, declarationOf, declaredNames } from './declarations.ts';
import { parse } from './parse.ts';
import { existsAtRuntime } from './structure.ts';
import { is, isFunction, type Node, type NodeOf } from './syntax.ts';

const commonJsVariables: ReadonlySet<string> = new Set(['require', 'module', 'exports', '__dirname', '__filename']);

/** The fields of the statements that import or export. */
interface ModuleStatement extends Node {
  readonly source?: NodeOf<'StringLiteral'> | null;
  readonly importKind?: string;
  readonly exportKind?: string;
  readonly declaration?: Node | null;
  readonly specifiers?: readonly (Node & { readonly local?: NodeOf<'Identifier'>; readonly exportKind?: string })[];
}

/** O(source). @throws SyntaxError if the source does not parse */
export function findModuleFacts(source: string, fileName: string): ModuleFacts {
  const program = parse(source, fileName, 'unambiguous');
  const statements: readonly ModuleStatement[] = program.body.filter(({ type }) => /^(?:Import|Export)/.test(type));
  const values = statements.filter(({ importKind, exportKind }) => importKind !== 'type' && exportKind !== 'type');
  const imports = values.filter(({ type }) => type === 'ImportDeclaration');
  const fromPackages = imports.filter(({ source: specifier }) => !specifier?.value.startsWith('.'));
  const imported = new Set(imports.flatMap(localNames));
  const declared = new Set(program.body.map(declarationOf).filter(existsAtRuntime).flatMap(declaredNames));
  const exported = values.flatMap(exportedNames);
  return {
    ...findSyntax(program, new Set(fromPackages.flatMap(localNames))),
    hasModuleSyntax: statements.length > 0,
    exportsImportedName: exported.some((name) => name === null || imported.has(name)),
    exportsOwnType: exported.some((name) => name !== null && !imported.has(name) && !declared.has(name)),
    imports: values.flatMap(({ source: specifier }) => specifier?.value ?? []),
  };
}

function localNames({ specifiers = [] }: ModuleStatement): readonly string[] {
  return specifiers.flatMap(({ local }) => local?.name ?? []);
}

/** The local names in `export { a }` and `export default a`; `null` for each name in `export { a } from`. */
function exportedNames({ source, declaration, specifiers = [] }: ModuleStatement): readonly (string | null)[] {
  if (is(declaration, 'Identifier')) return [declaration.name];
  const names = specifiers.filter(({ type, exportKind }) => type === 'ExportSpecifier' && exportKind !== 'type');
  return names.map(({ local }) => (source ? null : local!.name));
}

function findSyntax(
  program: Node,
  fromPackages: ReadonlySet<string>,
): Omit<ModuleFacts, 'hasModuleSyntax' | 'exportsImportedName' | 'exportsOwnType' | 'imports'> {
  const types = new Set<string>();
  const used = new Set<string>();
  /** Names that the file declares, or tests with `typeof`. */
  const optional = new Set<string>();
  const mayBeEnums = new Set<string>();
  const found = { hasTopLevelAwait: false, usesImportMeta: false, hasUsing: false };
  const visit = (node: Node, parent: Node, isTopLevel: boolean): void => {
    if (!existsAtRuntime(node)) return;
    types.add(node.type);
    for (const name of optionalNames(node)) optional.add(name);
    if (is(node, 'Identifier') && commonJsVariables.has(node.name) && isReference(node, parent)) used.add(node.name);
    const owner = ownerOfEnumMember(node, parent);
    if (owner !== undefined) mayBeEnums.add(owner);
    found.hasTopLevelAwait ||= isTopLevel && awaits(node);
    found.usesImportMeta ||= is(node, 'MetaProperty') && node.meta.name === 'import';
    found.hasUsing ||= is(node, 'VariableDeclaration') && node.kind.endsWith('using');
    forEachChild(node, (child) => visit(child, node, isTopLevel && !isFunction(node)));
  };
  visit(program, program, true);
  return {
    ...found,
    usesCommonJs:
      types.has('TSExportAssignment') || types.has('TSExternalModuleReference') || [...used].some((name) => !optional.has(name)),
    hasDecorators: types.has('Decorator') || types.has('ClassAccessorProperty'),
    mayReadDeclaredEnum: [...mayBeEnums].some((name) => fromPackages.has(name) || !(optional.has(name) || name in globalThis)),
    hasClassFields: types.has('ClassProperty'),
  };
}

/**
 * For `Color.red` and `pkg.Color.red`: the first name. Asking the compiler about every member would take seconds, so this relies on the
 * capital letter of an enum.
 */
function ownerOfEnumMember(node: Node, parent: Node): string | undefined {
  if (!is(node, 'MemberExpression') || (is(parent, 'CallExpression', 'NewExpression') && parent.callee === node)) return undefined;
  const name = is(node.object, 'MemberExpression') ? node.object.property : node.object;
  if (!is(name, 'Identifier') || !/^[A-Z]/.test(name.name)) return undefined;
  let first: Node = node.object;
  while (is(first, 'MemberExpression')) first = first.object;
  return is(first, 'Identifier') ? first.name : undefined;
}

function awaits(node: Node): boolean {
  if (is(node, 'VariableDeclaration')) return node.kind === 'await using';
  return is(node, 'ForOfStatement') ? node.await : is(node, 'AwaitExpression');
}

function optionalNames(node: Node): readonly string[] {
  if (is(node, 'UnaryExpression')) return node.operator === 'typeof' ? boundNames(node.argument) : [];
  if (is(node, 'VariableDeclarator', 'ClassDeclaration', 'TSEnumDeclaration', 'TSModuleDeclaration')) return boundNames(node.id);
  if (is(node, 'CatchClause')) return boundNames(node.param);
  if (is(node, 'ImportSpecifier', 'ImportDefaultSpecifier', 'ImportNamespaceSpecifier')) return [node.local.name];
  return isFunction(node) ? [...boundNames(node.id), ...node.params.flatMap(boundNames)] : [];
}

/** False for the name of a property, a member or an imported or exported binding. */
function isReference(node: Node, parent: Node): boolean {
  const { key, property, id, imported, exported, computed } = parent as unknown as Readonly<Record<string, unknown>>;
  return computed === true || ![key, property, id, imported, exported].includes(node);
}
