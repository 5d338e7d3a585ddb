// Rewrites namespaces to the code that TypeScript emits, but keeps their line breaks.
//
//   namespace A.B                                    { export const x = 1, f = () => x ; }
//   var A;(function(n1){let B;(function(n2)          {;n2.x = 1, n2.f = () => n2.x     ; })(B=n1.B||(n1.B={}));})(A||(A={}));
//
// Exported variables exist only as properties of the namespace object: {@link findMemberPrefixes} finds the references to them.

import { declarationOf, declaredNames, functionNames, isInstantiated, namespacePath } from '../declarations.ts';
import { escapeNonAscii } from '../editList.ts';
import { namespaceVariable } from '../scopes.ts';
import { is, isErased, type Node, type NodeOf, unwrap } from '../syntax.ts';
import { namespaceScope, plainScope, type Scope, type Walk } from '../walk.ts';
import { objectInitializer } from './enums.ts';

export function visitNamespace(node: NodeOf<'TSModuleDeclaration'>, parent: Node, scope: Scope, walk: Walk): void {
  if (!isInstantiated(node)) return;
  if (!walk.desugar) return walk.visitChildren(node.body, plainScope());
  const path = namespacePath(node.id).map(escapeNonAscii);
  const outer = scope.namespace;
  const firstDepth = outer === null ? 1 : Number(outer.slice(namespaceVariable(0).length - 1)) + 1;
  let before = '';
  let after = '';
  path.forEach((name, index) => {
    const variable = namespaceVariable(firstDepth + index);
    const isMerged = index === 0 && walk.mergedDeclarations.has(node);
    before += `${isMerged ? '' : `${index === 0 && outer === null ? 'var' : 'let'} ${name}`};(function(${variable}){`;
    const target =
      index === 0 ? objectInitializer(name, parent, scope) : memberInitializer(name, namespaceVariable(firstDepth + index - 1));
    after = `${index === path.length - 1 ? '' : '}'})(${target});${after}`.replace(/^\}\}/, '}');
  });
  walk.edits.replace(node.start, node.body.start + 1, before);
  collectMergedDeclarations(node.body.body, walk.mergedDeclarations);
  const inner = namespaceScope(namespaceVariable(firstDepth + path.length - 1));
  for (const statement of node.body.body) walk.visit(statement, node.body, inner);
  walk.edits.insert(node.end, after);
}

function memberInitializer(name: string, owner: string): string {
  return `${name}=${owner}.${name}||(${owner}.${name}={})`;
}

/** Rewrites an exported statement of the namespace `scope.namespace`. */
export function visitNamespaceExport(node: NodeOf<'ExportNamedDeclaration'>, declaration: Node, scope: Scope, walk: Walk): void {
  if (is(declaration, 'VariableDeclaration') && !isErased(declaration)) return desugarVariables(node, declaration, scope, walk);
  walk.edits.replace(node.start, declaration.start, '');
  walk.visit(declaration, node, scope);
  if (!is(declaration, 'FunctionDeclaration', 'ClassDeclaration') || isErased(declaration)) return;
  const assignments = declaredNames(declaration).map((name) => `;${scope.namespace}.${escapeNonAscii(name)}=${escapeNonAscii(name)};`);
  walk.edits.insert(node.end, assignments.join(''));
}

function desugarVariables(node: Node, declaration: NodeOf<'VariableDeclaration'>, scope: Scope, walk: Walk): void {
  const { edits } = walk;
  edits.replace(node.start, declaration.declarations[0]!.start, ';');
  for (const declarator of declaration.declarations) {
    const { id, init } = declarator;
    // There is nothing to assign, but the comma remains and needs an operand.
    if (!init) {
      edits.replace(declarator.start, declarator.end, '0');
      continue;
    }
    const isPattern = !is(id, 'Identifier');
    if (isPattern) edits.insert(id.start, '(');
    walk.visit(id, declarator, scope);
    const type = (id as Node & { readonly typeAnnotation?: Node }).typeAnnotation;
    if (type) edits.replace(type.start, type.end, '');
    // An anonymous function gets the name of its variable, but not of a property: `{name:…}[name]` names it.
    const name = !isPattern && isAnonymousFunction(init) ? escapeNonAscii(JSON.stringify(id.name)) : null;
    if (name !== null) edits.insert(init.start, `{${name}:`);
    walk.visit(init, declarator, scope);
    edits.insert(declarator.end, `${name === null ? '' : `}[${name}]`}${isPattern ? ')' : ''}`);
  }
}

function isAnonymousFunction(init: Node): boolean {
  const node = unwrap(init);
  return is(node, 'ArrowFunctionExpression') || (is(node, 'FunctionExpression', 'ClassExpression') && !node.id);
}

/** Adds to `mergedDeclarations` those of `statements` that must not declare their variable again. */
export function collectMergedDeclarations(statements: readonly Node[], mergedDeclarations: Set<Node>): void {
  const declarations = statements.map(declarationOf);
  if (!declarations.some((declaration) => is(declaration, 'TSEnumDeclaration', 'TSModuleDeclaration'))) return;
  // A function is hoisted, so it counts as earlier even if it follows the namespace.
  const seen = new Set(functionNames(declarations));
  for (const declaration of declarations) {
    const names = declaredNames(declaration);
    if (is(declaration, 'TSEnumDeclaration', 'TSModuleDeclaration') && names.some((name) => seen.has(name)))
      mergedDeclarations.add(declaration);
    for (const name of names) seen.add(name);
  }
}
