// Recognizes the expressions that read or write a place: a variable, a field, or an entry of a collection or a store.

import { is, isFunction, type Node, type NodeOf, unwrap } from '../syntax.ts';
import { lastName, receiverOf } from './flows.ts';
import { keyOperands, literalOperand, operandOf } from './operands.ts';
import { consumerOf, type Path } from './paths.ts';

export interface Access {
  readonly path: Path;
  /** Undefined for a variable, and for a call of a function without a receiver. */
  readonly owner: Node | undefined;
  /** The variable or field. `()Balance` for `getBalance` and `setBalance`. Empty for a computed member. */
  readonly name: string;
  readonly keys: readonly Node[];
}

export interface Write extends Access {
  /** The assigned expression, or the called function. */
  readonly target: Node;
  /** `=`, `+=`, `++`, or the verb of a call, such as `set`. */
  readonly operator: string;
  readonly value: Node | undefined;
}

const reader = /^(?:get|has|includes|read|load|find|fetch)([A-Z]\w*?)??(?:ById|One)?(?:Sync)?$/;
const writer = /^(set|put|write|save|update|add$|delete$|push$)([A-Z]\w*?)??(?:Sync)?$/;

export function readAt(path: Path): Access | undefined {
  const { node, parent } = path;
  if (is(node, 'CallExpression')) {
    const match = reader.exec(lastName(node.callee));
    return match ? { path, owner: receiverOf(node.callee), name: `()${match[1] ?? ''}`, keys: dataArguments(node) } : undefined;
  }
  const declarator = parent?.parent?.node;
  if (is(node, 'ObjectProperty') && is(declarator, 'VariableDeclarator') && declarator.id === parent?.node && declarator.init) {
    return node.computed ? undefined : { path, owner: declarator.init, name: lastName(node.key), keys: [] };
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
  const [target, value] = is(node, 'UpdateExpression') ? [node.argument] : [node.left, unwrap(node.right)];
  const place = placeAt(unwrap(target), path);
  return place && { ...place, target, operator: node.operator, value };
}

function writingCall(node: NodeOf<'CallExpression'>, path: Path): Write | undefined {
  const [name, operator, noun = ''] = writer.exec(lastName(node.callee)) ?? [];
  const args = operator === undefined ? [] : dataArguments(node);
  if (operator === undefined || args.length === 0 || (name === 'write' && args.length === 1)) return undefined;
  const hasValue = !/add|delete|push/.test(operator);
  const keys = hasValue && args.length === 1 ? [] : args.slice(0, 1);
  const value = hasValue ? unwrap(args[keys.length]!) : undefined;
  return { path, owner: receiverOf(node.callee), name: `()${noun}`, keys, target: node.callee, operator, value };
}

function dataArguments(call: NodeOf<'CallExpression'>): readonly Node[] {
  return call.arguments.filter((argument) => !isFunction(argument));
}

export function placeAt(node: Node, path: Path): Access | undefined {
  if (is(node, 'Identifier')) return { path, owner: undefined, name: node.name, keys: [] };
  if (!is(node, 'MemberExpression', 'OptionalMemberExpression')) return undefined;
  return { path, owner: node.object, name: lastName(node), keys: node.computed ? [node.property] : [] };
}

export function isCall({ name }: Access): boolean {
  return name.startsWith('()');
}

/** The operands that identify a place, except for the scope of a variable. Undefined if one of them could have side effects. */
export function placeOperands({ path, owner, name, keys }: Access): string | undefined {
  const operands = [owner ? operandOf(owner, path) : '[0]', literalOperand(name), ...keys.flatMap((key) => keyOperands(key, path))];
  return operands.includes(undefined) ? undefined : operands.join();
}

/** `save(user)` has no key, and matches `load(id)`. Further arguments of a read are options. */
export function isSamePlace(access: Access | undefined, write: Access): boolean {
  if (access?.name !== write.name) return false;
  return placeOperands({ ...access, keys: access.keys.slice(0, write.keys.length) }) === placeOperands(write);
}

/** `cache[…]`. Keys are omitted, because a literal can be a secret. */
export function describeExpression(expression: Node): string {
  const node = unwrap(expression);
  if (is(node, 'ThisExpression')) return 'this';
  if (is(node, 'CallExpression')) return `${describeExpression(node.callee)}(${node.arguments.length > 0 ? '…' : ''})`;
  if (!is(node, 'MemberExpression', 'OptionalMemberExpression') || lastName(node.object).startsWith('__vi')) return lastName(node);
  return describeExpression(node.object) + (node.computed ? '[…]' : `.${lastName(node)}`);
}
