// Selects the uses of variables, fields and entries of maps that get a record, so that a failure can show who else has used them.
//
// A blind write replaces a value without reading it: `this.token = token`, `pending.delete(id)`, but not `count++`. A name is contested if
// a coroutine or a callback writes it blindly, if one of them reads what any function writes blindly, or if it is reset to `null`. Other
// names belong to synchronous code, which is often hot. For the same reason, a loop that never suspends has no probes.

import { entryOf } from '../../model/entryOf.ts';
import { closest, consumerOf, contains, isLoop, type Path, statementOf } from '../paths.ts';
import { isArgument } from '../probePlaces.ts';
import { bindingOf } from '../scopes.ts';
import { is, isFunction, type Node } from '../syntax.ts';
import type { IndexedPath, TreeIndex } from '../treeIndex.ts';
import { type Access, isAssigned, isCall, readAt, type Write } from './accesses.ts';
import { familyOf, sharedWriteAt } from './findHazards.ts';
import { type Flow, lastNameOfNode, receiverOf, suspends } from './flows.ts';
import { placeOperands } from './places.ts';
import { isShared, maxSteps } from './staleReads.ts';

export interface FieldUse {
  readonly access: Access;
  /** What the program calls the place: its variable, its field, or its map. */
  readonly subject: Node;
  readonly isWrite: boolean;
}

export function findFieldUses(allFlows: readonly Flow[]): readonly FieldUse[] {
  const flows = allFlows.filter(({ root: { node } }) => !is(node, 'ClassMethod') || node.kind !== 'constructor');
  if (!flows.some(isConcurrent)) return [];

  const writes = flows.flatMap((flow) => blindWritesOf(flow).map((write) => ({ flow, write })));
  const written = new Set(writes.map(({ write }) => familyOf(write)));
  const reset = new Set(writes.filter(({ write }) => resets(write)).map(({ write }) => familyOf(write)));
  if (written.size === 0) return [];

  const reads = flows.flatMap((flow) => readsOf(flow, isConcurrent(flow) ? written : reset));
  const concurrent = writes.filter(({ flow }) => isConcurrent(flow)).map(({ write }) => write);
  const contested = new Set([...concurrent, ...reads].map(familyOf));
  const probed = writes
    .map(({ write }) => write)
    .filter((write) => contested.has(familyOf(write)) && mayBeRead(write, flows[0]!.file.tree));
  return [
    ...reads.map((access) => ({ access, subject: isCall(access) ? access.owner! : access.path.node, isWrite: false })),
    ...probed.map((access) => ({ access, subject: isCall(access) ? access.owner! : access.target, isWrite: true })),
  ];
}

function canSuspend({ firstSuspension, steps }: Flow): boolean {
  return firstSuspension < steps.length;
}

function isConcurrent(flow: Flow): boolean {
  return canSuspend(flow) || isArgument(flow.root as IndexedPath);
}

/** A plain function can be hot, and is most likely to be if it works on entries and on the fields of other objects. */
function deservesProbe({ owner, keys, path }: Access, flow: Flow): boolean {
  const isOwnState = keys.length === 0 && (owner === undefined || is(owner, 'ThisExpression'));
  return (isOwnState || isConcurrent(flow)) && !isInBusyLoop(path, flow);
}

/** False for a variable of this file, or a field of one, that the file only assigns. */
function mayBeRead({ target, name, path, keys }: Write, tree: TreeIndex): boolean {
  let root = target;
  for (let owner = receiverOf(root); owner !== undefined; owner = receiverOf(root)) root = owner;
  const isOfFile = is(root, 'Identifier') && bindingOf(root.name, path)?.kind === 'lexical';
  return !isOfFile || keys.length > 0 || readNamesOf(tree).has(name);
}

const readNames = new WeakMap<TreeIndex, ReadonlySet<string>>();

function readNamesOf(tree: TreeIndex): ReadonlySet<string> {
  const isRead = (path: IndexedPath): boolean => {
    const outer = path.parent!.node;
    if (is(outer, 'ObjectProperty') && outer.key === path.node) return is(path.parent!.parent!.node, 'ObjectPattern');
    return !isAssigned(is(outer, 'MemberExpression') && outer.property === path.node ? path.parent! : path);
  };
  return entryOf(readNames, tree, () => new Set(tree.all('Identifier').flatMap((path) => (isRead(path) ? path.node.name : []))));
}

function resets({ value }: Write): boolean {
  return value?.type === 'NullLiteral' || (is(value, 'Identifier') && value.name === 'undefined');
}

function blindWritesOf(flow: Flow): readonly Write[] {
  const calls = flow.calls.filter(({ node }) => /^(?:set|delete)$/.test(lastNameOfNode(node.callee)));
  return [...flow.assignments, ...calls].flatMap((step) => {
    const write = sharedWriteAt(step, flow);
    if (write === undefined || !(isCall(write) ? hasOneKey(write) : write.operator === '=')) return [];
    return !deservesProbe(write, flow) || isOfFreshObject(write, flow) || readsItsPlace(write, flow) ? [] : [write];
  });
}

function hasOneKey({ owner, keys }: Access): boolean {
  return owner !== undefined && keys.length === 1;
}

/** `const result = {}; result.name = …` */
function isOfFreshObject({ owner }: Write, { steps }: Flow): boolean {
  const declares = ({ node }: Path): boolean =>
    is(node, 'VariableDeclarator') &&
    is(node.init, 'ObjectExpression', 'ArrayExpression') &&
    lastNameOfNode(node.id) === lastNameOfNode(owner);
  return is(owner, 'Identifier') && steps.slice(0, maxSteps).some(declares);
}

/** `peak = Math.max(peak, active)` builds on what other calls have written. */
function readsItsPlace(write: Write, { steps }: Flow): boolean {
  const index = (steps as readonly Path[]).lastIndexOf(write.path);
  for (let at = index - 1; at >= 0 && contains(write.path.node, steps[at]!.node); at--) {
    if (suspends(steps[at]!)) return false;
    const read = contains(write.value, steps[at]!.node) ? readOf(steps[at]!) : undefined;
    if (read !== undefined && familyOf(read) === familyOf(write)) return true;
  }
  return false;
}

function isInBusyLoop(step: Path, flow: Flow): boolean {
  const loop = closest(step, (node) => isLoop(node) || isFunction(node))!.node;
  if (!isLoop(loop) || (is(loop, 'ForOfStatement') && loop.await)) return false;
  return !canSuspend(flow) || !flow.steps.some((each) => contains(loop, each.node) && suspends(each));
}

/** The first read of each place after each suspension. */
function readsOf(flow: Flow, families: ReadonlySet<string>): readonly Access[] {
  if (families.size === 0) return [];
  const reads: Access[] = [];
  const places = new Set<string | undefined>();
  let suspension: Path | undefined;
  for (const step of flow.steps) {
    if (suspends(step)) {
      suspension = step;
      places.clear();
    }
    const read = readOf(step);
    if (read === undefined || !families.has(familyOf(read)) || (read.owner === undefined && !isShared(step, flow))) continue;
    // The probe stands before the statement, so the read must happen then.
    if (!startsWithStatement(step, suspension) || !deservesProbe(read, flow) || places.has(placeOperands(read))) continue;
    places.add(placeOperands(read));
    reads.push(read);
  }
  return reads;
}

function readOf(step: Path): Access | undefined {
  const { node } = step;
  if (is(node, 'Identifier', 'MemberExpression', 'OptionalMemberExpression')) return readAt(step);
  if (!is(node, 'CallExpression') || !/^(?:get|has)$/.test(lastNameOfNode(node.callee))) return undefined;
  const read = { path: step, owner: receiverOf(node.callee), name: '()', keys: node.arguments };
  return hasOneKey(read) ? read : undefined;
}

/** Whether an expression is evaluated in each execution of its statement, before that suspends. */
function startsWithStatement(step: Path, suspension: Path | undefined): boolean {
  const statement = statementOf(step);
  if (is(statement.node, 'ForStatement', 'DoWhileStatement') || is(consumerOf(step).node, 'UpdateExpression')) return false;
  if (suspension !== undefined && suspension.node !== statement.parent?.node && contains(statement.node, suspension.node)) return false;
  return closest(step, (node, path) => path === statement || mayBeSkipped(node, path.parent!.node)) === statement;
}

function mayBeSkipped(node: Node, parent: Node): boolean {
  if (is(parent, 'LogicalExpression', 'AssignmentPattern')) return node === parent.right;
  if (is(parent, 'AssignmentExpression')) return node === parent.right && /^[?|&]{2}=/.test(parent.operator);
  if (is(parent, 'ConditionalExpression')) return node !== parent.test;
  if (is(parent, 'OptionalCallExpression')) return node !== parent.callee;
  return parent.type === 'SwitchCase' || (is(parent, 'OptionalMemberExpression') && node !== parent.object);
}
