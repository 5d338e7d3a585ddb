// Readable names for functions and classes, as shown in a trace.

import type { SiteFacts } from '../model/facts/sites.ts';
import { testCalls } from '../model/testRunners.ts';
import { maskName } from '../model/texts/secrets.ts';
import { is, type Node, type NodeOf, unwrap } from './syntax.ts';

export const anonymous = '<anonymous>';

interface Named {
  readonly id?: Node | null | undefined;
  readonly key?: Node;
  readonly computed?: boolean;
}

/** The declared name, else the name of the variable or property that the node is assigned to, else `<anonymous>`. */
export function nameOfNode(node: Node & Named, parent: Node, source: string): string {
  if (is(node.id, 'Identifier')) return node.id.name;
  if (node.key !== undefined) return keyName(node.key, node.computed === true, source);
  return assignedName(parent, source);
}

/** `Class.method` for a method; for an anonymous callback the call that it is passed to, such as `app.get('/', async …)`. */
export function declaredName(node: Node & Named, parent: Node, className: string, source: string, keyword = 'async'): string {
  const name = nameOfNode(node, parent, source);
  return (name === anonymous && passedName(node, parent, source, keyword)) || memberName(className, name);
}

/** `Class.method`, or only `method` if the class is anonymous. */
function memberName(className: string, name: string): string {
  if (className === '' || className === anonymous) return name;
  return name.startsWith('[') ? className + name : `${className}.${name}`;
}

/** The variable or property that a node is, or `<anonymous>`. */
export function assignedName(parent: Node, source: string): string {
  if (is(parent, 'VariableDeclarator')) return targetName(parent.id);
  if (is(parent, 'AssignmentExpression', 'AssignmentPattern')) return targetName(parent.left);
  if (is(parent, 'ObjectProperty', 'ClassProperty', 'ClassPrivateProperty', 'ClassAccessorProperty')) {
    return keyName(parent.key, parent.computed === true, source);
  }
  return parent.type === 'ExportDefaultDeclaration' ? 'default' : anonymous;
}

/** For an anonymous callback: the call that gets it. */
export function factsOfCallback(node: Node & Named, parent: Node, source: string): SiteFacts {
  const isPassed = is(parent, 'CallExpression', 'OptionalCallExpression', 'NewExpression') && unwrap(parent.callee) !== node;
  if (!isPassed || nameOfNode(node, parent, source) !== anonymous) return {};
  const topic = topicOf(parent);
  return { passedTo: calleeName(parent.callee), ...(topic && { event: firstLine(topic.value) }) };
}

const addsListener = /(?:^|\.)(?:on|once|(?:add|prepend)\w*(?:Listener|Hook))$/;
const declaresTest = new RegExp(`(?:^|\\.)(?:${Object.values(testCalls).join('|')})(?:\\.|$)`);
const route = /^[/*]\S*$/;

/** The first argument, if it names an event, a test or a route. Any other literal is data, such as a key or the name of a lock. */
export function topicOf(call: { readonly callee: Node; readonly arguments: readonly Node[] }): NodeOf<'StringLiteral'> | undefined {
  const [first] = call.arguments;
  if (!is(first, 'StringLiteral')) return undefined;
  const callee = calleeName(call.callee);
  return addsListener.test(callee) || declaresTest.test(callee) || route.test(first.value) ? first : undefined;
}

/** The variable in which Vite keeps an imported module. The user's source has no such name. */
const viteModule = /^__vite_ssr_import_\d+__\./;

function passedName(node: Node, parent: Node, source: string, keyword: string): string | null {
  if (!is(parent, 'CallExpression', 'OptionalCallExpression', 'NewExpression')) return null;
  if (unwrap(parent.callee) === node) return `(${keyword} …)()`;
  const first = topicOf(parent);
  const topic = first ? `${firstLine(source.slice(first.start, first.end))}, ` : '';
  return `${is(parent, 'NewExpression') ? 'new ' : ''}${calleeName(parent.callee).replace(viteModule, '')}(${topic}${keyword} …)`;
}

/** `pool.run` for `this.pool.run`, like the names of call sites. For `each(rows)(…)` the name of `each`. */
export function calleeName(callee: Node): string {
  const node = unwrap(callee);
  if (is(node, 'CallExpression', 'OptionalCallExpression')) return calleeName(node.callee);
  const last = sourceName(node);
  if (last === undefined) return '…';
  const owner = is(node, 'MemberExpression', 'OptionalMemberExpression') ? sourceName(node.object) : undefined;
  return owner === undefined ? last : `${owner}.${last}`;
}

/** The last part of {@link calleeName}: `run` for `this.pool.run`. */
export function methodName(callee: Node): string {
  const node = unwrap(callee);
  return is(node, 'CallExpression', 'OptionalCallExpression') ? methodName(node.callee) : (sourceName(node) ?? '…');
}

/** The variables in which TypeScript, esbuild, Babel and swc keep a required module. */
const moduleVariable = /^(?:(\w+)_\d+|import_(\w+?)\d*|_(\w+?)\d*)$/;

/** As {@link lastSegment}, but `assert` for `assert_1.default`, which is what compilers make of a default import. */
function sourceName(expression: Node): string | undefined {
  const node = withoutReceiver(expression);
  const name = lastSegment(node)?.name;
  if (name !== 'default' || !is(node, 'MemberExpression') || !is(node.object, 'Identifier')) return name;
  return (
    moduleVariable
      .exec(node.object.name)
      ?.slice(1)
      .find(Boolean)
      ?.replace(/^node_/, '') ?? name
  );
}

/** Compilers turn the call of an imported function into `(0, module.name)(…)`. */
export function withoutReceiver(expression: Node): Node {
  const node = unwrap(expression);
  return is(node, 'SequenceExpression') ? node.expressions.at(-1)! : node;
}

/** A part of an expression that has a name. */
export interface NamedPart {
  readonly name: string;
  readonly at: Node;
}

/** `c` for `a.b.c` and for `(0, a.c)`. */
export function lastSegment(expression: Node): NamedPart | null {
  if (is(expression, 'Identifier')) return { name: expression.name, at: expression };
  const node = is(unwrap(expression), 'SequenceExpression') ? withoutReceiver(expression) : expression;
  if (is(node, 'Identifier')) return { name: node.name, at: node };
  if (node.type === 'ThisExpression') return { name: 'this', at: node };
  if (!is(node, 'MemberExpression', 'OptionalMemberExpression') || node.computed) return null;
  if (is(node.property, 'Identifier')) return { name: node.property.name, at: node.property };
  return is(node.property, 'PrivateName') ? { name: `#${node.property.id.name}`, at: node.property } : null;
}

function targetName(target: Node): string {
  const node = unwrap(target);
  if (is(node, 'Identifier')) return node.name;
  if (!is(node, 'MemberExpression') || node.computed) return anonymous;
  const { object } = node;
  const isMethod = is(object, 'MemberExpression') && lastSegment(object)?.name === 'prototype';
  return memberName((isMethod && lastSegment(object.object)?.name) || '', keyName(node.property, false, ''));
}

function keyName(key: Node, computed: boolean, source: string): string {
  if (computed) return `[${firstLine(source.slice(key.start, key.end))}]`;
  if (is(key, 'Identifier')) return key.name;
  if (is(key, 'PrivateName')) return `#${key.id.name}`;
  if (is(key, 'StringLiteral', 'NumericLiteral')) return maskName(String(key.value));
  return source.slice(key.start, key.end);
}

const maxKeyLength = 60;

function firstLine(text: string): string {
  const line = maskName(text.split(/[\n\r]/, 1)[0]!);
  return line.length <= maxKeyLength ? line : `${line.slice(0, maxKeyLength)}…`;
}
