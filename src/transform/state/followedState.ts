// Probes the assignments to the variables and fields that `--node-state` names: see tracer/features/nodes/followState.ts.
//
// A message or an entry of a log often has a field with the same name. So only what outlives a call counts as the state of a node.

import type { StateClaim } from '../../model/source/factProbes.ts';
import { boundNames } from '../declarations.ts';
import { escapeNonAscii } from '../editList.ts';
import { replacesExports } from '../exportForms.ts';
import { variableOf } from '../instances/frameProbes.ts';
import { planProbe } from '../locks/lockProbes.ts';
import { nameOfNode } from '../names.ts';
import { closest } from '../paths.ts';
import { takesName } from '../probePlaces.ts';
import { is, isFunction, type Node, unwrap } from '../syntax.ts';
import type { IndexedPath } from '../treeIndex.ts';
import type { Walk } from '../walk.ts';
import { planConstantProbes } from './constants.ts';
import { findTemplates } from './templates.ts';
import { findWrites, isSameTarget, keyOf, lastName, readRoot, targetOf, type Write } from './writes.ts';

/** O(program + writes of these names and of replaced objects × writes). */
export function planStateProbes(fields: readonly string[], walk: Walk): void {
  if (fields.length === 0) return;
  const writes = findWrites(walk);
  for (const [position, field] of fields.entries()) planField(field, position, writes, walk);
}

function planField(field: string, position: number, writes: readonly Write[], walk: Walk): void {
  const [[name = '', owner], program] = [field.split('.').reverse(), walk.tree.root.node];
  const templatesOf = owner === undefined ? findTemplates(walk.tree, name) : (): readonly string[] => [];
  const plan = (write: Write, node: Node, operands: string, claim: StateClaim, holder = ownerName(write)): void => {
    const templates = /candidate|made/i.test(claim) ? `,${JSON.stringify(templatesOf(write))}` : '';
    const all = escapeNonAscii(`${position},${operands},"${claim}","${holder}",${originOf(write, walk)}${templates}`);
    planProbe(node, 'stateAssigned', walk.edits.site('call', name, write.node), all, walk);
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
  planConstantProbes(name, position, named, walk);
  for (const write of writes) {
    const { node, root, keys, isDeclaration } = write;
    if (direct.includes(write))
      planWrite(write, walk, (operands) => plan(write, node, operands, isDeclaration && keys.length === 0 ? 'newHolder' : 'holder'));
    // Only the run can tell whether this object is the one that has the state.
    else if (lastName(write) === name && root !== 'this' && keys.length > 0)
      planWrite(write, walk, (operands) => plan(write, node, operands, owner === undefined && !isAssigned ? 'onlyAlias' : 'alias'));
  }
  const hasTemplate = started.some((write) => templatesOf(write).includes(write.root));
  for (const write of objects.filter((each) => !direct.includes(each))) {
    const { value, keys, scope, isDeclaration } = write;
    const planObject = (claim: StateClaim): void => plan(write, value!, '"result","field"', claim, lastName(write));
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

/** Also false if no probe may stand around the value. */
export function mayBeObject({ node, value }: Write): boolean {
  return value !== undefined && !takesName(value) && !replacesExports(node) && !/Literal|Binary|Unary|Array/.test(unwrap(value).type);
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

/** `maker`, `root` and `scope` of `StateOperands`. A function has a frame only with `--instances`. */
function originOf({ path, root, keys, scope }: Write, walk: Walk): string {
  const at = closest(path, (node) => node === scope) as IndexedPath | undefined;
  const maker = at?.parent ? nameOfNode(at.node, at.parent.node, walk.source).split('.').at(-1)! : '';
  const frame = at && isFunction(at.node) ? `typeof ${variableOf(at)}=="object"?${variableOf(at)}:null` : 'null';
  return `"${/^[\p{L}\d_$]+$/u.test(maker) ? maker : ''}",${(keys.length > 0 && readRoot(root, path, walk)) || 'null'},${root === 'this' ? '"this"' : frame}`;
}

export function planWrite({ path, root, keys, value, isDeclaration }: Write, walk: Walk, plan: (operands: string) => void): void {
  if (isDeclaration && takesName(value!)) return;
  const start = readRoot(root, path, walk) ?? `globalThis,["${root}"]`;
  const holder = `[${[start, ...keys.slice(0, -1).map((key) => `["${key}"]`)].join()}]`;
  if (keys.length === 0) plan(isDeclaration ? '"variable","result"' : `"variable",[${start}]`);
  else if (isDeclaration) plan(`${holder},"result"`);
  else plan(`${holder},${keys[0]!.startsWith('#') ? `[this.${keys[0]}]` : '"field"'}`);
}

export function isState(write: Write, writes: readonly Write[], program: Node): boolean {
  if (write.root !== 'this') return outlivesCall(write, writes, program);
  // A field that only a constructor sets is that of a record.
  return writes.some((other) => isSameTarget(other, write) && !isInConstructor(other));
}

/** A variable of the file, or one that an inner function writes to. A parameter is what a caller has passed, such as a peer. */
function outlivesCall(write: Write, writes: readonly Write[], program: Node): boolean {
  if (write.scope === undefined || write.scope === program) return write.scope === program || write.keys.length > 0;
  const ofRoot = writes.filter(({ root, scope }) => root === write.root && scope === write.scope);
  const isParameter = isFunction(write.scope) && write.scope.params.flatMap(boundNames).includes(write.root);
  return !isParameter && ofRoot.some(({ path }) => closest(path, isFunction)?.node !== write.scope);
}

export function isInConstructor({ path, isDeclaration }: Write): boolean {
  const { node } = closest(path, isFunction) ?? path;
  return isDeclaration || (isFunction(node) && (node.kind === 'constructor' || /^[A-Z]/.test(node.id?.name ?? '')));
}

/** The class or the object that has the field. */
export function ownerName({ root, keys, scope }: Write): string {
  if (root === 'this' && keys.length === 1) return is(scope, 'ClassDeclaration', 'ClassExpression') ? (scope.id?.name ?? '') : '';
  return keys.length === 0 ? '' : lastName({ root, keys: keys.slice(0, -1) });
}

function hasField(node: Node | undefined, name: string): boolean {
  return (
    is(node, 'ObjectExpression') && node.properties.some((each) => is(each, 'ObjectProperty') && !each.computed && keyOf(each.key) === name)
  );
}
