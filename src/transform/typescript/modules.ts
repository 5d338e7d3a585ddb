// Rewrites TypeScript's module syntax: `import =`, `export =`, and imported names that are types.

import { escapeNonAscii } from '../editList.ts';
import { is, type Node, type NodeOf, skipTrivia } from '../syntax.ts';
import type { Alias, Scope, Walk } from '../walk.ts';
import { visitNamespaceExport } from './namespaces.ts';

export function visitExport(node: NodeOf<'ExportNamedDeclaration'>, _parent: Node, scope: Scope, walk: Walk): void {
  const { declaration } = node;
  if (node.exportKind === 'type' && !declaration) return;
  if (!walk.desugar || !declaration) return walk.visitChildren(node, scope);
  if (scope.namespace !== null) return visitNamespaceExport(node, declaration, scope, walk);
  // Only the first of several merged declarations is exported.
  if (walk.mergedDeclarations.has(declaration)) walk.edits.replace(node.start, declaration.start, '');
  walk.visitChildren(node, scope);
}

/** `export = X` → `module.exports=X` */
export function visitExportAssignment(node: NodeOf<'TSExportAssignment'>, _parent: Node, scope: Scope, walk: Walk): void {
  if (walk.desugar && !walk.isModule) walk.edits.replace(node.start, node.expression.start, 'module.exports=');
  walk.visitChildren(node, scope);
}

/** `import X = A.B` → `const X=A.B`. `import x = require('x')` → `const x=require('x')`, with `createRequire` in an ES module. */
export function visitImportEquals(node: NodeOf<'TSImportEqualsDeclaration'>, parent: Node, scope: Scope, walk: Walk): void {
  if (node.importKind === 'type') return;
  const { moduleReference: target } = node;
  if (is(target, 'TSQualifiedName')) walk.visit(leftmost(target), node, scope);
  else if (is(target, 'Identifier')) walk.visit(target, node, scope);
  if (!walk.desugar) return;
  walk.aliases.push({ node, isExported: parent.type === 'ExportNamedDeclaration', namespace: scope.namespace });
}

function leftmost(name: Node): Node {
  return is(name, 'TSQualifiedName') ? leftmost(name.left) : name;
}

const requireInModule = 'process.getBuiltinModule("module").createRequire(import.meta.url)';

/** Called after the walk. An alias that is never used as a value is taken for a type and removed. */
export function desugarAlias({ node, isExported, namespace }: Alias, walk: Walk): void {
  const { edits } = walk;
  const { id, moduleReference: target } = node;
  if (!isExported && !walk.usedNames.has(id.name)) return edits.replace(node.start, node.end, '');
  const name = escapeNonAscii(id.name);
  const start = isExported && namespace !== null ? `${namespace}.${name}=` : `const ${name}=`;
  const isExternal = is(target, 'TSExternalModuleReference');
  edits.replace(node.start, target.start, start);
  if (isExternal && walk.isModule) edits.replace(target.start, target.start + 'require'.length, requireInModule);
}

export function visitImport(node: NodeOf<'ImportDeclaration'>, _parent: Node, _scope: Scope, walk: Walk): void {
  if (walk.desugar && node.importKind !== 'type') walk.imports.push(node);
}

/** Called after the walk. A name that is never used as a value may be a type: importing it would fail at run time. */
export function dropUnusedNames(node: NodeOf<'ImportDeclaration'>, removesUnusedImports: boolean, walk: Walk): void {
  const { source, edits, usedNames } = walk;
  const isUnused = node.specifiers.length > 0 && node.specifiers.every(({ local }) => !usedNames.has(local.name));
  // The semicolon keeps the next line from continuing the previous one.
  if (removesUnusedImports && isUnused) return edits.replace(node.start, node.end, ';');
  // `import source` and `import defer` can't name a type, and need their one name.
  if (node.phase) return;
  for (const specifier of node.specifiers) {
    if (usedNames.has(specifier.local.name) || is(specifier, 'ImportNamespaceSpecifier')) continue;
    if (is(specifier, 'ImportSpecifier') && specifier.importKind === 'type') continue;
    const next = skipTrivia(source, specifier.end);
    const hasComma = source[next] === ',';
    const isAlone = is(specifier, 'ImportDefaultSpecifier') && !hasComma;
    edits.replace(specifier.start, hasComma ? next + 1 : specifier.end, isAlone ? '{}' : '');
  }
}
