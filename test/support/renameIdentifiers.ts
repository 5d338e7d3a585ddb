// Gives meaningless names to what a program declares itself: variables, functions, parameters, classes, and their properties and methods.

import { createRequire } from 'node:module';
import { parse } from '@babel/parser';
import { boundNames } from '../../src/transform/declarations.ts';
import { is, isFunction, type Node } from '../../src/transform/syntax.ts';

interface Visit {
  readonly node: Node & Readonly<Record<string, unknown>>;
  readonly parent: Visit | undefined;
  readonly field: string;
}

const require = createRequire(import.meta.url);
const builtins = [Object, Function, Array, String, Map, Set, Promise, Error, Date, Buffer, Atomics, AbortController, AbortSignal, Response];
/** Properties that the platform reads or sets, but that no prototype has. */
const protocols = [
  'value',
  'done',
  'next',
  'code',
  'signal',
  'agent',
  'host',
  'port',
  'url',
  'method',
  'headers',
  'log',
  'error',
  'exit',
  'env',
];

/**
 * Lines stay where they are. The files share their new names.
 * @param libraries - the sources of other imported files, whose names must stay
 */
export function renameIdentifiers(sources: readonly string[], libraries: readonly string[]): readonly string[] {
  const files = sources.map(nodesOf);
  const all = files.flat();
  const variables = without(all.flatMap(declaredVariables), all.flatMap(importedVariables));
  const foreign = [...protocols, ...platformNames(sources), ...libraries.flatMap(nodesOf).flatMap(declaredProperties)];
  const properties = without(all.flatMap(declaredProperties), [...foreign, ...all.flatMap(quotedNames)]);
  const numbers = [...variables, ...properties];
  const rename = (name: string, own: ReadonlySet<string>): string =>
    own.has(name) ? `${/^[A-Z]/.test(name) ? 'Z' : 'z'}q${numbers.indexOf(name)}` : name;
  return files.map((visits, at) => {
    const edits = new Map<number, { end: number; text: string }>();
    for (const { node, parent, field } of visits) {
      if (!is(node, 'Identifier') || parent === undefined || is(parent.node, 'MetaProperty')) continue;
      const [variable, property] = [rename(node.name, variables), rename(node.name, properties)];
      const owner = is(parent.node, 'AssignmentPattern') && field === 'left' ? parent.parent!.node : parent.node;
      if (field === 'imported' && owner.local !== undefined && (owner.local as Node).start !== node.start) continue;
      const isProperty = ((field === 'key' || field === 'property') && !owner.computed) || is(owner, 'PrivateName');
      const isShorthand = owner.shorthand === true && (owner.key as Node).start === node.start;
      const text = isShorthand && property !== variable ? `${property}: ${variable}` : isProperty ? property : variable;
      edits.set(node.start, { end: node.start + node.name.length, text });
    }
    return [...edits]
      .sort(([a], [b]) => b - a)
      .reduce((source, [start, { end, text }]) => source.slice(0, start) + text + source.slice(end), sources[at]!);
  });
}

function without(names: readonly string[], kept: readonly string[]): ReadonlySet<string> {
  return new Set(names.filter((name) => !kept.includes(name)));
}

/** Includes types, because they name classes. */
function nodesOf(source: string): readonly Visit[] {
  const { program } = parse(source, { sourceType: 'unambiguous', plugins: ['typescript'], errorRecovery: true });
  const visits = [{ node: program, parent: undefined, field: '' } as unknown as Visit];
  for (const parent of visits)
    for (const [field, value] of Object.entries(parent.node))
      for (const node of [value].flat() as Visit['node'][]) if (typeof node?.type === 'string') visits.push({ node, parent, field });
  return visits;
}

function declaredVariables({ node }: Visit): readonly string[] {
  if (is(node, 'VariableDeclarator', 'ClassDeclaration', 'ClassExpression')) return boundNames(node.id);
  if (is(node, 'CatchClause')) return boundNames(node.param);
  if (is(node, 'ImportSpecifier')) return [node.local.name];
  return isFunction(node) ? [...boundNames(node.id), ...node.params.flatMap(boundNames)] : [];
}

/** An alias is the user's own name. What a neighboring file exports is renamed there. */
function importedVariables({ node, parent }: Visit): readonly string[] {
  if (is(node, 'VariableDeclarator'))
    return (node.init as { callee?: { name?: string } })?.callee?.name === 'require' ? imported(node.id) : [];
  if (!is(node, 'ImportSpecifier') || (parent!.node.source as { value: string }).value.startsWith('./')) return [];
  return (node.imported as Node).start === node.local.start ? [node.local.name] : [];
}

function imported(pattern: Node): readonly string[] {
  if (!is(pattern, 'ObjectPattern')) return boundNames(pattern);
  return pattern.properties.flatMap((each) => (is(each, 'ObjectProperty') && each.shorthand ? boundNames(each.value) : []));
}

/** An object that is an argument may hold the options of a function of the platform. */
function declaredProperties(visit: Visit): readonly string[] {
  const { node, parent } = visit;
  if (is(node, 'PrivateName')) return [node.id.name];
  if (is(node, 'AssignmentExpression') && is(node.left, 'MemberExpression') && is(node.left.object, 'ThisExpression'))
    return node.left.computed ? [] : boundNames(node.left.property);
  if (is(node, 'ClassMethod', 'ClassProperty')) return node.computed ? [] : boundNames(node.key);
  if (!is(node, 'ObjectProperty', 'ObjectMethod') || node.computed || !is(parent?.node, 'ObjectExpression')) return [];
  let outer = visit;
  while (is(outer.parent?.node, 'ObjectExpression', 'ObjectProperty')) outer = outer.parent;
  return outer.field === 'arguments' ? [] : boundNames(node.key);
}

/** The program may look these up by their text, or get them as columns from SQL. */
function quotedNames({ node, field }: Visit): readonly string[] {
  if (!is(node, 'StringLiteral') || field === 'source') return [];
  return node.value.startsWith('SELECT') ? node.value.split(' ') : [node.value];
}

/** The members of the built-in classes, and of the modules of Node.js that the files import. */
function platformNames(sources: readonly string[]): readonly string[] {
  const modules = sources.flatMap((source) => source.match(/(?<=')node:[\w/]+/g) ?? []).map((name): object => require(name));
  const dataOf = (object: object): unknown[] => Object.values(Object.getOwnPropertyDescriptors(object)).map(({ value }) => value);
  const classes = [...builtins, ...modules, ...modules.flatMap(dataOf)].filter((each) => typeof each === 'function');
  const namesOf = (object: unknown): string[] =>
    object ? [...Object.getOwnPropertyNames(object), ...namesOf(Object.getPrototypeOf(object))] : [];
  return [...builtins, ...modules, ...classes.map(({ prototype }) => prototype)].flatMap(namesOf);
}
