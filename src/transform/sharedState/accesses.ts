// Recognizes the expressions that read or write a place: a variable, a field, or an entry of a collection or a store.

import { isUpsert } from '../../model/facts/spots.ts';
import { startsWithWord, wordsOf } from '../../model/words.ts';
import { consumerOf, type Path } from '../paths.ts';
import { is, isFunction, type Node, type NodeOf, unwrap } from '../syntax.ts';
import { lastNameOfNode, receiverOf } from './flows.ts';

export interface Access {
  readonly path: Path;
  /** Undefined for a variable, and for a call of a function without a receiver. */
  readonly owner: Node | undefined;
  /** The variable or field. `()balance` for `getBalance` and `setBalance`. Empty for a computed member. */
  readonly name: string;
  readonly keys: readonly Node[];
}

export interface Write extends Access {
  /** The assigned expression, or the called function. */
  readonly target: Node;
  /** `=`, `+=`, `++`, or the verb of a call, such as `set`. */
  readonly operator: string;
  readonly value: Node | undefined;
  /** What an SQL statement sets to the value. */
  readonly column?: string | undefined;
}

const meanings = new Map<string, readonly [string | undefined, string]>();
const verbs = ['get', 'set', 'write', 'save', 'update', 'insert', 'create'] as const;

interface RowAccess {
  readonly table: string;
  /** `select`, `update` or `insert`. */
  readonly operator: string;
  readonly keys: readonly Node[];
  /** Of an update: the first column that it sets. */
  readonly column?: string | undefined;
  readonly value: Node | undefined;
}

/** Further conditions and `FOR UPDATE` can protect the row, so they don't match. */
const statement =
  /^(?:select .+ from (?<read>\w+)|update (?<written>\w+) set (?<column>\w+) ?= ?(?:\?|\$(?<value>\d))(?:,.*)?) where \w+ ?= ?(?:\?|\$(?<key>\d))(?: limit 1)?;?$/i;
const insertion = /^insert into (\w+) ?\([^()]*\) values ?\([^()]*\)(?: returning .*|;)?$/i;
const maxLength = 500;

/** `['get', 'balance']` for `findBalanceById`. Nothing but its verb shows that a method reads or writes a store. */
function meaningOf(method: string): readonly [verb: string | undefined, noun: string] {
  if (/^(?:add|delete|push)$/.test(method)) return [method, ''];
  // What it inserts replaces nothing, so it counts only as a read.
  if (isUpsert(method)) return ['get', ''];
  if (!meanings.has(method)) {
    const verb = /^[a-z]/.test(method) ? verbs.find((each) => startsWithWord(method, each)) : undefined;
    const rest = wordsOf(method)
      .slice(1)
      .join(' ')
      .replace(/ ?\bsync$/, '');
    meanings.set(method, [verb, verb === 'get' ? rest.replace(/ ?\b(?:(?:by|por) .+|one)$/, '') : rest]);
  }
  return meanings.get(method)!;
}

export function readAt(path: Path): Access | undefined {
  const { node, parent } = path;
  if (is(node, 'CallExpression')) {
    const row = rowAt(node, path);
    if (row !== undefined) return row.operator === 'select' ? row : undefined;
    const [verb, noun] = meaningOf(lastNameOfNode(node.callee));
    return verb === 'get' ? { path, owner: receiverOf(node.callee), name: `()${noun}`, keys: searchKeys(node) } : undefined;
  }
  if (is(node, 'BinaryExpression')) return { path, owner: node.right, name: '', keys: [node.left] };
  const declarator = parent?.parent?.node;
  if (is(node, 'ObjectProperty') && is(declarator, 'VariableDeclarator') && declarator.id === parent?.node && declarator.init) {
    return node.computed ? undefined : { path, owner: declarator.init, name: lastNameOfNode(node.key), keys: [] };
  }
  return isAssigned(path) ? undefined : placeAt(node, path);
}

export function isAssigned(path: Path): boolean {
  const { node } = consumerOf(path);
  if (is(node, 'VariableDeclarator')) return node.id === path.node;
  return is(node, 'AssignmentExpression') && node.operator === '=' && unwrap(node.left) === path.node;
}

export function writeAt(path: Path): Write | undefined {
  const { node } = path;
  if (is(node, 'CallExpression')) return writingCall(node, path);
  if (!is(node, 'AssignmentExpression', 'UpdateExpression')) return undefined;
  const target = is(node, 'UpdateExpression') ? node.argument : node.left;
  const value = is(node, 'UpdateExpression') ? undefined : unwrap(node.right);
  const place = placeAt(unwrap(target), path);
  return place && { path, owner: place.owner, name: place.name, keys: place.keys, target, operator: node.operator, value };
}

function writingCall(node: NodeOf<'CallExpression'>, path: Path): Write | undefined {
  const row = rowAt(node, path);
  if (row !== undefined) return row.operator === 'select' ? undefined : row;
  const [operator, noun] = meaningOf(lastNameOfNode(node.callee));
  const args = operator === undefined || operator === 'get' ? [] : dataArguments(node);
  if (operator === undefined || args.length === 0 || (operator === 'write' && noun === '' && args.length === 1)) return undefined;
  const hasValue = !/add|delete|push|insert|create/.test(operator);
  const keys = inserts({ operator }) || (hasValue && args.length === 1) ? [] : args.slice(0, 1);
  const value = hasValue ? unwrap(args[keys.length]!) : undefined;
  return { path, owner: receiverOf(node.callee), name: `()${noun}`, keys, target: node.callee, operator, value };
}

function rowAt(node: NodeOf<'CallExpression'>, path: Path): Write | undefined {
  const row = sqlRowOf(node);
  return row && { ...row, path, owner: receiverOf(node.callee), name: `()${row.table}`, target: node.callee };
}

/** Such a write has the key that was searched before it. */
export function inserts({ operator }: Pick<Write, 'operator'>): boolean {
  return /push|insert|create/.test(operator);
}

/** `email` in `get(email)`, and in `find((user) => user.email === email)`. */
function searchKeys(call: NodeOf<'CallExpression'>): readonly Node[] {
  if (isUpsert(lastNameOfNode(call.callee))) return call.arguments.slice(0, 1);
  const body = is(call.arguments[0], 'ArrowFunctionExpression') ? call.arguments[0].body : undefined;
  return is(body, 'BinaryExpression') && body.operator.startsWith('==') ? [body.right] : dataArguments(call);
}

function dataArguments(call: NodeOf<'CallExpression'>): readonly Node[] {
  return call.arguments.filter((argument) => !isFunction(argument));
}

export function placeAt(node: Node, path: Path): Access | undefined {
  if (is(node, 'Identifier')) return { path, owner: undefined, name: node.name, keys: [] };
  if (!is(node, 'MemberExpression', 'OptionalMemberExpression')) return undefined;
  return { path, owner: node.object, name: lastNameOfNode(node), keys: node.computed ? [node.property] : [] };
}

export function isCall({ name }: Access): boolean {
  return name.startsWith('()');
}

/** Recognizes the SQL statements that insert a row, or read or overwrite it by its key, as in `query('SELECT … WHERE id = ?', [id])`. */
function sqlRowOf({ arguments: args }: NodeOf<'CallExpression'>): RowAccess | undefined {
  const text = args.length > 1 ? textOf(args[0]).trim().replace(/\s+/g, ' ') : '';
  if (text === '' || text.length > maxLength) return undefined;
  const table = insertion.exec(text)?.[1];
  if (table !== undefined) return { table, operator: 'insert', keys: [], value: undefined };
  const parts = statement.exec(text)?.groups;
  if (parts === undefined) return undefined;
  const values = is(args[1], 'ArrayExpression') ? args[1].elements : args.slice(1);
  const key = values[Number(parts.key ?? text.split('?').length - 1) - 1];
  const value = values[Number(parts.value ?? 1) - 1] ?? undefined;
  return key
    ? { table: (parts.read ?? parts.written)!, operator: parts.read ? 'select' : 'update', keys: [key], column: parts.column, value }
    : undefined;
}

function textOf(node: Node | undefined): string {
  if (is(node, 'StringLiteral')) return node.value;
  return is(node, 'TemplateLiteral') && node.expressions.length === 0 ? node.quasis[0]!.value.cooked : '';
}
