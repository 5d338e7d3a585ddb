// Rewrites enums to the code that TypeScript emits, but keeps their line breaks.
//
//   enum E                    { A           , B = A + 1                   , C = 'c'     }
//   var E;(function(E)        {[E[E["A"]=0]="A", E[E["B"]=E.A + 1]="B"    , E["C"]='c'  ]})(E||(E={}));
//
// The members become elements of an array literal, because that allows a trailing comma too.

import { escapeNonAscii } from '../editList.ts';
import { nameOfMember } from '../scopes.ts';
import { is, type Node, type NodeOf, unwrap } from '../syntax.ts';
import { plainScope, type Scope, type Walk } from '../walk.ts';

type Member = NodeOf<'TSEnumMember'>;

export function visitEnum(node: NodeOf<'TSEnumDeclaration'>, parent: Node, scope: Scope, walk: Walk): void {
  if (!walk.desugar) return;
  const name = escapeNonAscii(node.id.name);
  const keyword = parent.type === 'Program' || parent.type === 'ExportNamedDeclaration' ? 'var' : 'let';
  const declaration = walk.mergedDeclarations.has(node) ? ';' : `${scope.namespace === null ? keyword : 'let'} ${name};`;
  walk.edits.replace(node.start, node.body.start + 1, `${declaration}(function(${name}){[`);
  const strings = new Set<string>();
  let next = '0';
  for (const member of node.body.members) {
    const key = `${name}[${escapeNonAscii(JSON.stringify(nameOfMember(member)))}]`;
    desugarMember(member, key, name, next, strings, walk);
    next = nextMemberValue(member, key, next);
  }
  walk.edits.insert(node.end - 1, ']');
  walk.edits.insert(node.end, `)(${objectInitializer(name, parent, scope)});`);
}

/** `N||(N={})`, or `N=S.N||(S.N={})` for an enum or namespace that the namespace `S` exports. */
export function objectInitializer(name: string, parent: Node, scope: Scope): string {
  if (scope.namespace === null || parent.type !== 'ExportNamedDeclaration') return `${name}||(${name}={})`;
  const member = `${scope.namespace}.${name}`;
  return `${name}=${member}||(${member}={})`;
}

function desugarMember(member: Member, key: string, name: string, next: string, strings: Set<string>, walk: Walk): void {
  const quotedName = escapeNonAscii(JSON.stringify(nameOfMember(member)));
  const { initializer } = member;
  if (!initializer) return walk.edits.replace(member.start, member.end, `${name}[${key}=${next}]=${quotedName}`);
  const isString = isStringValue(initializer, strings, name);
  if (isString === true) strings.add(nameOfMember(member));
  // Only numeric members get a reverse mapping. If the type is unknown here, the inserted code checks it at run time.
  const before = { true: `${key}=`, false: `${name}[${key}=`, unknown: `typeof(${key}=` }[String(isString) as 'true' | 'false' | 'unknown'];
  const after = { true: '', false: `]=${quotedName}`, unknown: `)!=="string"&&(${name}[${key}]=${quotedName})` }[
    String(isString) as 'true' | 'false' | 'unknown'
  ];
  walk.edits.replace(member.start, initializer.start, before);
  walk.visit(initializer, member, plainScope());
  walk.edits.insert(member.end, after);
}

/** The value of the next member, if that has no initializer. */
function nextMemberValue({ initializer }: Member, key: string, value: string): string {
  if (is(initializer, 'NumericLiteral')) return String(initializer.value + 1);
  return initializer || Number.isNaN(Number(value)) ? `${key}+1` : String(Number(value) + 1);
}

function isStringValue(value: Node, strings: ReadonlySet<string>, name: string): boolean | 'unknown' {
  const node = unwrap(value);
  if (is(node, 'StringLiteral') || node.type === 'TemplateLiteral') return true;
  if (node.type === 'UnaryExpression' || is(node, 'NumericLiteral')) return false;
  if (is(node, 'Identifier') && strings.has(node.name)) return true;
  if (is(node, 'MemberExpression') && is(node.object, 'Identifier') && node.object.name === name && !node.computed) {
    return is(node.property, 'Identifier') && strings.has(node.property.name) ? true : 'unknown';
  }
  if (!is(node, 'BinaryExpression')) return 'unknown';
  if (node.operator !== '+') return false;
  const sides = [isStringValue(node.left, strings, name), isStringValue(node.right, strings, name)];
  if (sides.includes(true)) return true;
  return sides.includes('unknown') ? 'unknown' : false;
}
