// Plans the probes of what may be an access of shared memory. Unlike those of values, they also run beyond the budget.
//
//   a[i]          (o=a)[readElement(site,i,o,o=0)]
//   a[i] = X      (o=a)[k=i] = writeElement(site,X,o,k,o=k=0)     X can take a lock, so the probe follows it
//   a.fill(X)     a.fill(beforeMethod(site,X))                    the patched method takes the site
//   f(X)          f(handOver(site,X,[f]))                         `f` may have no probes

import { runtimeGlobal as G } from '../../model/contract/launch.ts';
import { numberMethod, wholeReads } from '../../model/kinds/memorySteps.ts';
import { withoutReceiver } from '../names.ts';
import { literalOperand, memberOperand, operandOf } from '../operands.ts';
import { takesName } from '../probePlaces.ts';
import { bindingOf } from '../scopes.ts';
import { is, isFunction, type Node, type NodeOf, unwrap } from '../syntax.ts';
import type { IndexedPath } from '../treeIndex.ts';
import { nameOfExpression } from './describe.ts';
import type { Anchor } from './planner.ts';
import { type Context, counter, lastId, probe, type Region, temporary } from './region.ts';

type Member = NodeOf<'MemberExpression' | 'OptionalMemberExpression'>;

/** The methods of typed arrays and buffers whose arguments say which bytes they use. */
const rangeMethod = /^(?:set|fill|copyWithin|slice|at|sort|reverse|write|copy|toString)$/;

function mayBeElement(node: Node): node is Member {
  if (!is(node, 'MemberExpression', 'OptionalMemberExpression') || !node.computed || node.object.type === 'Super') return false;
  return !(is(node.property, 'StringLiteral') && Number.isNaN(Number(node.property.value)));
}

/**
 * To be called after the object, the key and the value were planned.
 * @param value - what is assigned. Without it, the probe runs with the key
 * @returns false if no probe can surround the object
 */
export function planElement(path: IndexedPath, { region, id }: Context, isWrite: boolean, value?: Node): boolean {
  const { node } = path;
  if (!mayBeElement(node) || [node.object, node.property, value].some((each) => each && takesName(each))) return true;
  if (region.id === lastId || unwrap(node.object).type.startsWith('Optional')) return false;
  const surround = (inner: Node, open: string, close: string): void =>
    region.surround(
      inner,
      () => `${open}(`,
      () => `)${close}`,
    );
  // V8 names the functions in an object literal after the target.
  if (value !== undefined && is(unwrap(value), 'ObjectExpression', 'ArrayExpression')) return true;
  const site = region.site(nameOfExpression(node), node);
  const object = region.declare(`${G}o${depthOf(path)}`);
  surround(node.object, `(${object}=`, ')');
  const key = value && region.declare(`${object}k`);
  if (key) surround(node.property, `${key}=`, '');
  const [last, call] = [value ?? node.property, `${probe(value ? 'writeElement' : isWrite ? 'updateElement' : 'readElement')}(${site},`];
  const [operands, clear] = key ? [`${object},${key}`, `${object}=${key}=0`] : [object, `${object}=0`];
  const [recent, index] = [region.declareCache(id), key ?? temporary];
  const isRepeated = `${recent}&&${recent}.index===${index}&&${recent}.view===${object}&&${recent}.records===${counter}.total`;
  const inLoop = `(${isRepeated}||(${recent}=${probe('accessInLoop')}(${site},${isWrite || value !== undefined},${object},${index})))`;
  const check = recent === undefined ? `${call}${temporary},${operands})` : inLoop;
  // Without shared memory, the second form costs only a branch.
  if (region.revealsTemporary(last)) surround(last, call, `,${operands},${clear})`);
  else surround(last, `(${temporary}=`, `,${hasMemory(region)}&&${check},${clear},${temporary})`);
  return true;
}

function hasMemory(region: Region): string {
  return `(${region.declare(`${G}h`)}??=${probe('memoryFlag')}(\0))[0]`;
}

/** A function without probes may use any shared memory that it gets. See tracer/features/memory/handedMemory.ts. */
export function planHandedArguments(callee: IndexedPath, method: string, args: readonly IndexedPath[], context: Context): void {
  if (isOfThisFile(callee, context) || nameOfExpression(callee.node).startsWith('Atomics.')) return;
  const operand = calleeOperand(unwrap(withoutReceiver(callee.node)), callee);
  // As in `nextWorker().postMessage(a)`. These methods are patched.
  if (operand === undefined && (method === 'set' || method === 'postMessage')) return;
  for (const argument of args) if (argument.type !== 'SpreadElement') planHandedValue(argument.node, context, 'handOver', operand);
}

/** A global variable can have a getter, so the tracer looks it up. */
function calleeOperand(node: Node, at: IndexedPath): string | undefined {
  const known = operandOf(node, at);
  if (known !== undefined) return known;
  if (is(node, 'MemberExpression') && !node.computed && is(node.property, 'Identifier'))
    return memberOperand(calleeOperand(unwrap(node.object), at), literalOperand(node.property.name));
  if (!is(node, 'Identifier')) return undefined;
  return bindingOf(node.name, at) === undefined ? `[${probe('globals')},${literalOperand(node.name)}]` : undefined;
}

function isOfThisFile(callee: IndexedPath, { walk: { bindings } }: Context): boolean {
  const { node } = callee;
  if (is(node, 'MemberExpression')) return node.property.type === 'PrivateName';
  if (!is(node, 'Identifier') || bindings.parameters.has(node.name) || bindings.imports.has(node.name)) return false;
  const values = bindings.values.get(node.name) ?? [];
  return values.length === 1 && isFunction(values[0]!) && bindingOf(node.name, callee) !== undefined;
}

/** `{ ...a }` reads the elements of a view without its iterator. */
export function planSpreadFields(node: Node, context: Context): void {
  planHandedValue(node, context, 'spreadFields');
}

/** `callee`: the operand of the function that gets the value, if it has one. */
function planHandedValue(node: Node, { region }: Context, name: 'handOver' | 'spreadFields', callee = 'void 0'): void {
  const isPrimitive = /Literal$|^(?:Binary|Unary|Update)Expression$/.test(unwrap(node).type);
  if (isPrimitive || takesName(node)) return;
  const call = `${probe(name)}(${region.site(nameOfExpression(node), node)},`;
  const isByCall = region.id === lastId || region.revealsTemporary(node);
  const open = isByCall ? `${call}(` : `(${temporary}=(`;
  const close = isByCall ? `),${callee})` : `),${hasMemory(region)}&&${call}${temporary},${callee}),${temporary})`;
  region.surround(
    node,
    () => open,
    () => close,
  );
}

/** An access within another one, or within its value, needs other variables. */
function depthOf(path: IndexedPath): number {
  let depth = 0;
  for (let at: IndexedPath | undefined = path; at !== undefined && at !== path.owner; at = at.parent) {
    const outer = at.parent?.node;
    if (mayBeElement(at.node)) depth++;
    if (is(outer, 'AssignmentExpression') && outer.right === at.node) depth++;
  }
  return depth;
}

/** For an element that must stay as it is. If its index can't be read before, or it may be skipped, any element is possible. */
export function planQuotedElement(path: IndexedPath, { region }: Context, anchor: Anchor, isWrite: boolean): void {
  const { node } = path;
  if (!mayBeElement(node)) return;
  const isCertain = anchor.effects === region.effects;
  const object = operandOf(node.object, path, !isCertain);
  if (object === undefined) return;
  const key = isCertain ? keyOperand(node.property, path) : undefined;
  const site = region.site(nameOfExpression(node), node);
  anchor.probes.push(() => `${probe('checksMemory')}(\0)&&${probe('quotedElement')}(${site},${isWrite},${object}${key ? `,${key}` : ''})`);
}

/** `i + 1` becomes the operand of `i` and the number 1. */
function keyOperand(key: Node, path: IndexedPath): string | undefined {
  const mayBeSkipped = path.type === 'OptionalMemberExpression';
  if (!is(key, 'BinaryExpression') || !/^[+-]$/.test(key.operator) || !is(key.right, 'NumericLiteral'))
    return operandOf(key, path, mayBeSkipped);
  const base = operandOf(key.left, path, mayBeSkipped);
  return base && `${base},${key.operator}${key.right.value}`;
}

export function planMemoryCall(callee: Node, method: string, last: Node | undefined, { region }: Context, anchor: Anchor): void {
  const name = nameOfExpression(callee);
  const readsAll = wholeReads.includes(method);
  if (!readsAll && !rangeMethod.test(method) && !numberMethod.test(method) && !name.startsWith('Atomics.')) return;
  if (last !== undefined && (last.type === 'SpreadElement' || (takesName(last) && !readsAll))) return;
  const start = `${probe('beforeMethod')}(${region.site(`${name}()`, callee)}`;
  if (last === undefined) anchor.probes.push(() => `${start})`);
  else
    region.surround(
      last,
      () => `${start},`,
      () => ')',
    );
}
