// Probes the assignments to the variables and fields that `--state` names: see tracer/features/nodes/followState.ts.
//
// A message or an entry of a log often has a field with the same name. So only what outlives a call counts as the state of a node.

import { entryOf } from '../model/entryOf.ts';
import type { StateClaim } from '../model/source/factProbes.ts';
import { boundNames } from './declarations.ts';
import { escapeNonAscii } from './editList.ts';
import { planProbe } from './locks/lockProbes.ts';
import { closest, type Path } from './sharedState/paths.ts';
import { existsAtRuntime } from './structure.ts';
import { is, isFunction, type Node, unwrap } from './syntax.ts';
import { withoutSubtrees } from './treeIndex.ts';
import type { Walk } from './walk.ts';

/** `this.a.b`, or `a.b` with the root `a`. A private key starts with `#`. */
interface Target {
  readonly root: string;
  readonly keys: readonly string[];
}

interface Write extends Target {
  readonly path: Path;
  /** An assignment, or the first value of a variable or of a field of a class. */
  readonly node: Node;
  readonly value: Node | undefined;
  readonly isDeclaration: boolean;
  /** The function or program that declares the root; for `this`, its class. */
  readonly scope: Node | undefined;
}

/** O(program + writes of these names × writes). */
export function planStateProbes(program: Node, fields: readonly string[], walk: Walk): void {
  if (fields.length === 0) return;
  const writes = findWrites(program, walk);
  for (const [position, field] of fields.entries()) {
    const [name, owner] = field.split('.').reverse();
    const plan = (write: Write, node: Node, operands: string, claim: StateClaim): void => {
      const all = escapeNonAscii(`${position},${operands},"${claim}","${lastName(write)}"`);
      planProbe(node, 'stateAssigned', walk.edits.site('call', name!, write.node), all, walk);
    };
    const isNamed = (write: Write): boolean => lastName(write) === name && (owner === undefined || owner === ownerName(write));
    const isAssigned = writes.some((write) => isNamed(write) && isState(write, writes, program));
    // A class that the user has named is no record, even if only its constructor sets the field.
    const isDirect = (write: Write): boolean =>
      isNamed(write) && (isState(write, writes, program) || (!isAssigned && owner !== undefined && write.root === 'this'));
    const started = writes.filter(({ value }) => hasField(value && unwrap(value), name!));
    for (const write of writes) {
      const { node, value, root, keys, scope, isDeclaration } = write;
      const isObject = (owner === undefined || owner === lastName(write)) && setsObjectWith(write, started);
      if (isDirect(write))
        planWrite(write, (operands) => plan(write, node, operands, isDeclaration && keys.length === 0 ? 'newHolder' : 'holder'));
      else if (isObject && isHolder(write, name!, writes, program))
        plan(write, value!, '"result","field"', isDeclaration && scope !== program ? 'holder' : 'newHolder');
      else if (isObject && !isAssigned && (owner !== undefined || root === 'this' || outlivesCall(write, writes, program)))
        plan(write, value!, '"result","field"', isInConstructor(write) ? 'candidate' : 'nextCandidate');
      // Only the run can tell whether this object is the one that has the state.
      else if (lastName(write) === name && root !== 'this' && keys.length > 0)
        planWrite(write, (operands) => plan(write, node, operands, owner === undefined && !isAssigned ? 'onlyAlias' : 'alias'));
    }
  }
}

/** Whether it is among `started`, whose values are literals with the field, or replaces such an object, as `node = next(node)` does. */
function setsObjectWith(write: Write, started: readonly Write[]): boolean {
  if (started.includes(write)) return true;
  const isReplaced = !write.isDeclaration && write.value !== undefined && !/Function|Class/.test(unwrap(write.value).type);
  return isReplaced && started.some((other) => isSameTarget(other, write));
}

function planWrite({ root, keys, value, isDeclaration }: Write, plan: (operands: string) => void): void {
  // A probe around a function would take its name away.
  if (isDeclaration && /Function|Class/.test(unwrap(value!).type)) return;
  const holder = `[${[root, ...keys.slice(0, -1).map((key) => `["${key}"]`)].join()}]`;
  if (keys.length === 0) plan(isDeclaration ? '"variable","result"' : `"variable",[${root}]`);
  else if (isDeclaration) plan(`${holder},"result"`);
  else plan(`${holder},${keys[0]!.startsWith('#') ? `[this.${keys[0]}]` : '"field"'}`);
}

function isState(write: Write, writes: readonly Write[], program: Node): boolean {
  if (write.root !== 'this') return outlivesCall(write, writes, program);
  // A field that only a constructor sets is that of a record.
  return writes.some((other) => isSameTarget(other, write) && !isInConstructor(other));
}

/** Whether an object with this field holds the state: the field is assigned to later. */
function isHolder(write: Write, name: string, writes: readonly Write[], program: Node): boolean {
  const field = { ...write, keys: [...write.keys, name] };
  return writes.some((other) => isSameTarget(other, field) && isState(other, writes, program));
}

/** A variable of the file, or one that an inner function writes to. A parameter is what a caller has passed, such as a peer. */
function outlivesCall(write: Write, writes: readonly Write[], program: Node): boolean {
  if (write.scope === undefined || write.scope === program) return write.scope === program || write.keys.length > 0;
  const ofRoot = writes.filter(({ root, scope }) => root === write.root && scope === write.scope);
  const isParameter = isFunction(write.scope) && write.scope.params.flatMap(boundNames).includes(write.root);
  return !isParameter && ofRoot.some(({ path }) => closest(path, isFunction)?.node !== write.scope);
}

function isInConstructor({ path, isDeclaration }: Write): boolean {
  const { node } = closest(path, isFunction) ?? path;
  return isDeclaration || (isFunction(node) && (node.kind === 'constructor' || /^[A-Z]/.test(node.id?.name ?? '')));
}

function isSameTarget(one: Write, other: Write): boolean {
  return one.root === other.root && one.scope === other.scope && one.keys.join() === other.keys.join();
}

function lastName({ root, keys }: Target): string {
  return (keys.at(-1) ?? root).replace('#', '');
}

/** The class or the object that has the field. */
function ownerName({ root, keys, scope }: Write): string {
  if (root === 'this' && keys.length === 1) return is(scope, 'ClassDeclaration', 'ClassExpression') ? (scope.id?.name ?? '') : '';
  return keys.length === 0 ? '' : lastName({ root, keys: keys.slice(0, -1) });
}

function hasField(node: Node | undefined, name: string): boolean {
  return (
    is(node, 'ObjectExpression') && node.properties.some((each) => is(each, 'ObjectProperty') && !each.computed && keyOf(each.key) === name)
  );
}

function findWrites(program: Node, walk: Walk): readonly Write[] {
  const found: Omit<Write, 'scope'>[] = [];
  /** By function or program: the names that it declares, also in its blocks. */
  const declared = new Map<Node, Set<string>>();
  const declare = (scope: Node, pattern: Node): void => {
    for (const name of boundNames(pattern)) entryOf(declared, scope, () => new Set()).add(name);
  };
  const paths = walk.tree.all(
    'Function',
    'VariableDeclarator',
    'AssignmentExpression',
    'UpdateExpression',
    'ClassProperty',
    'ClassPrivateProperty',
    'WithStatement',
  );
  for (const path of withoutSubtrees(paths, ({ node, isErased }) => isErased || !existsAtRuntime(node) || is(node, 'WithStatement'))) {
    const { node, owner } = path;
    if (isFunction(node)) for (const parameter of node.params) declare(node, parameter);
    if (is(node, 'VariableDeclarator')) declare(owner?.node ?? program, node.id);
    for (const write of writesAt(path)) if (!walk.isLibrary(node)) found.push(write);
  }
  const isScopeOf = (root: string) => (node: Node) =>
    root === 'this' ? is(node, 'ClassDeclaration', 'ClassExpression') : declared.get(node)?.has(root) === true;
  return found.map((write) => ({ ...write, scope: closest(write.path, isScopeOf(write.root))?.node }));
}

function writesAt(path: Path): readonly Omit<Write, 'scope'>[] {
  const { node } = path;
  if (is(node, 'AssignmentExpression', 'UpdateExpression')) {
    const left = is(node, 'UpdateExpression') ? node.argument : node.left;
    const value = is(node, 'AssignmentExpression') && node.operator === '=' && targetOf(left) ? node.right : undefined;
    return targetsOf(left)
      .filter((target) => target.keys.every((key, at) => !key.startsWith('#') || (at === 0 && isPrivateField(path, target))))
      .map((target) => ({ ...target, path, node, value, isDeclaration: false }));
  }
  const declaration = (root: string, keys: readonly string[], value: Node): Omit<Write, 'scope'> => {
    return { root, keys, path, node: value, value, isDeclaration: true };
  };
  if (is(node, 'VariableDeclarator') && is(node.id, 'Identifier') && node.init) return [declaration(node.id.name, [], node.init)];
  const isField = is(node, 'ClassProperty', 'ClassPrivateProperty') && !node.computed && keyOf(node.key) !== '';
  return isField && node.value ? [declaration('this', [keyOf(node.key)], node.value)] : [];
}

/** Unlike a private accessor, a private field can be read without running code. */
function isPrivateField(path: Path, { root, keys }: Target): boolean {
  const body = closest(path, (node) => is(node, 'ClassBody'))?.node;
  const isDeclared = is(body, 'ClassBody') && body.body.some((each) => is(each, 'ClassPrivateProperty') && keyOf(each.key) === keys[0]);
  return isDeclared && root === 'this' && keys.length === 1;
}

/** A pattern has several. */
function targetsOf(node: Node): readonly Target[] {
  if (is(node, 'ObjectPattern')) return node.properties.flatMap((each) => (is(each, 'ObjectProperty') ? targetsOf(each.value) : []));
  if (is(node, 'ArrayPattern')) return node.elements.flatMap((each) => (each ? targetsOf(each) : []));
  if (is(node, 'AssignmentPattern')) return targetsOf(node.left);
  const target = targetOf(node);
  return target ? [target] : [];
}

function targetOf(wrapped: Node): Target | undefined {
  const node = unwrap(wrapped);
  if (is(node, 'ThisExpression')) return { root: 'this', keys: [] };
  if (is(node, 'Identifier')) return { root: node.name, keys: [] };
  if (!is(node, 'MemberExpression') || node.computed) return undefined;
  const owner = targetOf(node.object);
  return owner && { root: owner.root, keys: [...owner.keys, keyOf(node.property)] };
}

function keyOf(key: Node): string {
  return is(key, 'PrivateName') ? `#${key.id.name}` : is(key, 'Identifier') ? key.name : '';
}
