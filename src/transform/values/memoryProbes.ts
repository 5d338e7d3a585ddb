// Plans the probes of what may be an access of shared memory. Unlike those of values, they also run beyond the budget.
//
//   a[i]          (o=a)[read(site,i,o,o=0)]
//   a[i] = X      (o=a)[k=i] = write(site,X,o,k,o=k=0)       X can take a lock, so the probe follows it
//   a.fill(X)     a.fill(call(site,X))                       the patched method takes the site

import { runtimeGlobal as G } from '../../model/contract/launch.ts';
import { numberMethod, wholeReads } from '../../model/kinds/memorySteps.ts';
import { operandOf } from '../operands.ts';
import { takesName } from '../probePlaces.ts';
import { bindingOf } from '../scopes.ts';
import { is, type Node, type NodeOf, unwrap } from '../syntax.ts';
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
  const [last, call] = [value ?? node.property, `${probe(value ? 'W' : isWrite ? 'U' : 'R')}(${site},`];
  const [operands, clear] = key ? [`${object},${key}`, `${object}=${key}=0`] : [object, `${object}=0`];
  const [recent, index] = [region.declareCache(id), key ?? temporary];
  const isRepeated = `${recent}&&${recent}.index===${index}&&${recent}.view===${object}&&${recent}.records===${counter}.total`;
  const inLoop = `(${isRepeated}||(${recent}=${probe('A')}(${site},${isWrite || value !== undefined},${object},${index})))`;
  const check = recent === undefined ? `${call}${temporary},${operands})` : inLoop;
  // Without shared memory, the second form costs only a branch. V8 would name a function after its variable.
  if (region.hasFunction(last)) surround(last, call, `,${operands},${clear})`);
  else surround(last, `(${temporary}=`, `,${hasMemory(region)}&&${check},${clear},${temporary})`);
  return true;
}

function hasMemory(region: Region): string {
  return `(${region.declare(`${G}h`)}??=${probe('H')}(\0))[0]`;
}

/** A global function has no probes, and may read a view that it gets, as in `console.log(a)` or `new Int32Array(a)`. */
export function planGlobalCall(callee: IndexedPath, args: readonly IndexedPath[], { region }: Context): void {
  const root = is(callee.node, 'MemberExpression') ? callee.node.object : callee.node;
  if (region.id === lastId || !is(root, 'Identifier') || root.name === 'Atomics' || bindingOf(root.name, callee) !== undefined) return;
  for (const { node } of args) {
    if (!is(unwrap(node), 'Identifier', 'MemberExpression', 'CallExpression', 'NewExpression') || region.hasFunction(node)) continue;
    const close = `,${hasMemory(region)}&&${probe('B')}(${region.site(nameOfExpression(node), node)},${temporary}),${temporary})`;
    region.surround(
      node,
      () => `(${temporary}=`,
      () => close,
    );
  }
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
  anchor.probes.push(() => `${probe('S')}(\0)&&${probe('Q')}(${site},${isWrite},${object}${key ? `,${key}` : ''})`);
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
  const start = `${probe('C')}(${region.site(`${name}()`, callee)}`;
  if (last === undefined) anchor.probes.push(() => `${start})`);
  else
    region.surround(
      last,
      () => `${start},`,
      () => ')',
    );
}
