// Describes the structure of a type in the source, without its comments and without the names of the types that it uses.

import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { parse } from '@babel/parser';

type Statement = ReturnType<typeof parse>['program']['body'][number];
type Declaration<Type> = Extract<Statement, { type: Type }>;
type TypeNode = Declaration<'TSTypeAliasDeclaration'>['typeAnnotation'];
type Members = Declaration<'TSInterfaceDeclaration'>['body']['body'];

/** The fields of an object by name, with `?` if they are optional; or a text. */
export type Shape = string | readonly Shape[] | { readonly [field: string]: Shape };

/**
 * The type must not be recursive.
 * @param file - the absolute path of the module that declares or imports the type
 * @param picked - the fields to describe, as the text of a union; by default all
 */
export async function describeType(file: string, name: string, picked?: string): Promise<Shape> {
  for (const statement of parse(readFileSync(file, 'utf8'), { sourceType: 'module', plugins: ['typescript'] }).program.body) {
    const node = statement.type === 'ExportNamedDeclaration' ? statement.declaration : statement;
    if (node?.type === 'ImportDeclaration' && node.specifiers.some(({ local }) => local.name === name))
      return describeType(join(dirname(file), node.source.value), name, picked);
    if (node?.type === 'TSTypeAliasDeclaration' && node.id.name === name) return describeNode(file, node.typeAnnotation);
    if (node?.type !== 'TSInterfaceDeclaration' || node.id.name !== name) continue;
    const bases = (node.extends ?? []).map((base) => describeReference(file, textOf(file, base.expression), base.typeArguments?.params));
    return Object.assign({}, ...(await Promise.all(bases)), await describeMembers(file, node.body.body, picked));
  }
  return name;
}

async function describeMembers(file: string, members: Members, picked?: string): Promise<Shape> {
  const fields: Record<string, Shape> = {};
  for (const member of members) {
    if (member.type !== 'TSPropertySignature' || !member.typeAnnotation) continue;
    if (picked?.includes(`'${textOf(file, member.key)}'`) === false) continue;
    fields[`${textOf(file, member.key)}${member.optional ? '?' : ''}`] = await describeNode(file, member.typeAnnotation.typeAnnotation);
  }
  return fields;
}

async function describeNode(file: string, node: TypeNode): Promise<Shape> {
  const text = textOf(file, node);
  const list = /^\(typeof (\w+)\)\[number\]$/.exec(text)?.[1];
  if (list !== undefined) return (await import(pathToFileURL(file).href))[list] as readonly string[];
  // A unit or a brand is not stored.
  if (text.startsWith('number & ')) return 'number';
  if (node.type === 'TSTypeLiteral') return describeMembers(file, node.members);
  if (node.type === 'TSArrayType') return { '[]': await describeNode(file, node.elementType) };
  if (node.type === 'TSUnionType') return Promise.all(node.types.map((type) => describeNode(file, type)));
  if (node.type === 'TSTypeOperator' && node.operator === 'readonly') return describeNode(file, node.typeAnnotation);
  if (node.type === 'TSTypeReference') return describeReference(file, textOf(file, node.typeName), node.typeArguments?.params);
  return text;
}

async function describeReference(file: string, name: string, parameters: readonly TypeNode[] = []): Promise<Shape> {
  if (parameters.length === 0) return describeType(file, name);
  if (name === 'Readonly') return describeNode(file, parameters[0]!);
  if (name === 'Pick') return describeType(file, textOf(file, parameters[0]!), textOf(file, parameters[1]!));
  return { [name]: await Promise.all(parameters.map((type) => describeNode(file, type))) };
}

function textOf(file: string, { start, end }: { readonly start?: number | null; readonly end?: number | null }): string {
  return readFileSync(file, 'utf8').slice(start!, end!).replaceAll(/\s+/g, ' ');
}
