// Selects the assignments and constants of the fields that `--node-state` names: see tracer/features/nodes/chosenStates.ts.
//
// A message or an entry of a log often has a field with the same name. So only what outlives a call counts as the state of a node.

import { isRoleName, type StateClaim } from '../../model/source/factProbes.ts';
import { variableOf } from '../instances/frameProbes.ts';
import { nameOfNode } from '../names.ts';
import { closest } from '../paths.ts';
import { canWrap } from '../probePlaces.ts';
import { is, isFunction, type Node, unwrap } from '../syntax.ts';
import { childOf, childrenOf, type IndexedPath, innermost } from '../treeIndex.ts';
import type { Walk } from '../walk.ts';
import { argumentsFor, constantAt, planAssignment, planConstant } from './stateProbes.ts';
import { findTemplates } from './templates.ts';
import {
  findWrites,
  isInConstructor,
  isSameTarget,
  isState,
  keyOf,
  lastName,
  mayBeObject,
  outlivesCall,
  ownerName,
  readRoot,
  targetOf,
  type Write,
} from './writes.ts';

/** O(program + writes of these names and of replaced objects × writes). */
export function planChosenStateProbes(fields: readonly string[], walk: Walk): void {
  if (fields.length === 0) return;
  const writes = findWrites(walk);
  for (const [position, field] of fields.entries()) planField(field, position, writes, walk);
}

function planField(field: string, position: number, writes: readonly Write[], walk: Walk): void {
  const [[name = '', owner], program] = [field.split('.').reverse(), walk.tree.root.node];
  const templatesOf = owner === undefined ? findTemplates(walk.tree, name) : (): readonly string[] => [];
  const plan = (write: Write, claim: StateClaim, isWhole = false): void => {
    const templates = /candidate|made/i.test(claim) ? [JSON.stringify(templatesOf(write))] : [];
    const holder = isWhole ? lastName(write) : ownerName(write);
    planAssignment(
      { write, field: name, isWhole },
      [`${position}`, `"${claim}"`, `"${holder}"`, originOf(write, walk), ...templates],
      walk,
    );
  };
  const named = writes.filter((write) => lastName(write) === name && (owner === undefined || owner === ownerName(write)));
  const assigned = named.filter((write) => isState(write, writes, program));
  const isAssigned = assigned.length > 0;
  // A class that the user has named is no record, even if only its constructor sets the field.
  const direct = isAssigned || owner === undefined ? assigned : named.filter(({ root }) => root === 'this');
  const objects = writes.filter((write) => (owner === undefined || owner === lastName(write)) && mayBeObject(write));
  const started = objects.filter(({ value }) => hasField(unwrap(value!), name));
  const mayReplace = ({ root, scope }: Write): boolean => assigned.every((other) => root === 'this' && other.scope !== scope);
  const replaced = objects.filter((write) => mayReplace(write) && replacesState(write, owner) && isState(write, writes, program));
  planConstants(name, position, named, walk);
  for (const write of writes) {
    const { root, keys, isDeclaration } = write;
    if (direct.includes(write)) plan(write, isDeclaration && keys.length === 0 ? 'newHolder' : 'holder');
    // Only the run can tell whether this object is the one that has the state.
    else if (lastName(write) === name && root !== 'this' && keys.length > 0)
      plan(write, owner === undefined && !isAssigned ? 'onlyAlias' : 'alias');
  }
  const hasTemplate = started.some((write) => templatesOf(write).includes(write.root));
  for (const write of objects.filter((each) => !direct.includes(each))) {
    const { keys, scope, isDeclaration } = write;
    const planObject = (claim: StateClaim): void => plan(write, claim, true);
    const isStarted = started.some((other) => other === write || (!isDeclaration && isSameTarget(other, write)));
    const isHolder = assigned.some((other) => isSameTarget(other, { ...write, keys: [...keys, name] }));
    const isOfInstance = write.root === 'this' && isInConstructor(write);
    if (isHolder && (isStarted || isOfInstance || hasNameOfState(write, owner)))
      planObject(isDeclaration && scope !== program ? 'holder' : 'newHolder');
    else if (replaced.some((other) => isSameTarget(other, write))) planObject(isDeclaration ? 'whole' : 'nextWhole');
    else if (!isAssigned) {
      const mayBeCopy = hasTemplate || templatesOf(write).length > 0;
      const claim = claimOfUnassigned(write, { isStarted, isNamed: owner !== undefined, mayBeCopy }, writes);
      if (claim !== undefined) planObject(claim);
    }
  }
}

/** Shows `Role.Leader` by its name and not as 2. A field that is counted up has no names, although it may start at a constant. */
function planConstants(field: string, position: number, writes: readonly Write[], walk: Walk): void {
  if (writes.some(({ node, value }) => is(node, 'UpdateExpression') || is(value, 'BinaryExpression'))) return;
  const inLiterals = walk.tree
    .all('ObjectProperty')
    .filter(({ node, parent }) => parent!.type === 'ObjectExpression' && !node.computed && !node.shorthand && keyOf(node.key) === field)
    .filter((path) => walk.mayProbe(path) && canWrap(path))
    .map((path) => childOf(path, path.node.value));
  const assigned = writes.flatMap((write) => (write.value ? [childOf(write.path, write.value), ...argumentsFor(write, walk)] : []));
  for (const path of new Set([...assigned, ...inLiterals].flatMap(branchesOf))) {
    const constant = walk.mayProbe(path) && constantAt(path.node, walk);
    if (!constant) continue;
    const [name, group = ''] = [constant.root, ...constant.keys].reverse();
    const isEnum = group.toLowerCase().includes(field.toLowerCase()) || (isRoleName(field) && isRoleName(group));
    if (/^[A-Z]/.test(name!) || (isEnum && /^[A-Z]/.test(group))) planConstant(field, path, [`${position}`, `${isEnum}`], walk);
  }
}

function branchesOf(wrapped: IndexedPath): readonly IndexedPath[] {
  const path = innermost(wrapped);
  return is(path.node, 'ConditionalExpression', 'LogicalExpression') ? childrenOf(path).slice(1).flatMap(branchesOf) : [path];
}

/** For an object in a file that never assigns to the field directly. `isStarted`: by a literal with the field. `mayBeCopy`: of a template. */
function claimOfUnassigned(
  write: Write,
  { isStarted, isNamed, mayBeCopy }: Readonly<Record<'isStarted' | 'isNamed' | 'mayBeCopy', boolean>>,
  writes: readonly Write[],
): StateClaim | undefined {
  const program = closest(write.path, (node) => is(node, 'Program'))!.node;
  const isKept = (): boolean => write.root === 'this' || outlivesCall(write, writes, program);
  const isMade = makesObject(unwrap(write.value!));
  if (isNamed ? isStarted || (isMade && write.isDeclaration) || isKept() : isStarted && isKept())
    return isInConstructor(write) ? 'candidate' : 'nextCandidate';
  if (isNamed || !isMade) return undefined;
  if (isKept()) return isInConstructor(write) ? 'made' : mayBeCopy ? 'madeLocally' : undefined;
  return mayBeCopy && !isStarted && write.isDeclaration ? 'madeLocally' : undefined;
}

/** Node.js reads some calls of `require` from the text, to find the exports of a file. */
function makesObject(node: Node): boolean {
  if (is(node, 'CallExpression')) return targetOf(node.callee)?.root !== 'require';
  return is(node, 'NewExpression', 'ObjectExpression', 'AwaitExpression');
}

function hasNameOfState(write: Write, owner: string | undefined): boolean {
  return owner !== undefined || /^_?(?:current|my|node)?_?state$/i.test(lastName(write));
}

/** As `me = next(me)` and `this.state = changed` do. `this.leader = peer` only keeps an object that has the same fields. */
function replacesState(write: Write, owner: string | undefined): boolean {
  const derives = (wrapped: Node): boolean => {
    const [node, target] = [unwrap(wrapped), targetOf(wrapped)];
    if (is(node, 'CallExpression')) return node.arguments.some(derives);
    if (is(node, 'ObjectExpression')) return node.properties.some(derives);
    if (node.type === 'SpreadElement' || node.type === 'AwaitExpression') return derives((node as Node & { argument: Node }).argument);
    return target !== undefined && isSameTarget({ ...write, ...target }, write);
  };
  return !write.isDeclaration && (hasNameOfState(write, owner) || derives(write.value!));
}

/** `maker`, `root` and `scope` of `AssignedFacts`. A function has a frame only with `--instances`. */
function originOf({ path, root, keys, scope }: Write, walk: Walk): string {
  const at = closest(path, (node) => node === scope) as IndexedPath | undefined;
  const maker = at?.parent ? nameOfNode(at.node, at.parent.node, walk.source).split('.').at(-1)! : '';
  const frame = at && isFunction(at.node) ? `typeof ${variableOf(at)}=="object"?${variableOf(at)}:null` : 'null';
  return `"${/^[\p{L}\d_$]+$/u.test(maker) ? maker : ''}",${(keys.length > 0 && readRoot(root, path, walk)) || 'null'},${root === 'this' ? '"this"' : frame}`;
}

function hasField(node: Node | undefined, name: string): boolean {
  return (
    is(node, 'ObjectExpression') && node.properties.some((each) => is(each, 'ObjectProperty') && !each.computed && keyOf(each.key) === name)
  );
}
