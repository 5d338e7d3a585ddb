// Lists the assignments of a file to variables and fields, and decides which of them can keep a state.

import { boundNames } from '../declarations.ts';
import { replacesExports } from '../exportForms.ts';
import { isPrivateField } from '../operands.ts';
import { closest, type Path } from '../paths.ts';
import { canRead, takesName } from '../probePlaces.ts';
import { bindingOf } from '../scopes.ts';
import { is, isFunction, type Node, unwrap } from '../syntax.ts';
import type { IndexedPath } from '../treeIndex.ts';
import type { Walk } from '../walk.ts';

/** `this.a.b`, or `a.b` with the root `a`. A private key starts with `#`. */
export interface Target {
  readonly root: string;
  readonly keys: readonly string[];
}

export interface Write extends Target {
  readonly path: IndexedPath;
  /** An assignment, or the first value of a variable or of a field of a class. */
  readonly node: Node;
  readonly value: Node | undefined;
  readonly isDeclaration: boolean;
  /** The function or program that declares the root; for `this`, its class. */
  readonly scope: Node | undefined;
}

/** `isWanted` gets the last name of each target. */
export function findWrites(
  { tree, mayProbe }: Pick<Walk, 'tree' | 'mayProbe'>,
  isWanted: (name: string) => boolean = () => true,
): readonly Write[] {
  return tree
    .all('VariableDeclarator', 'AssignmentExpression', 'UpdateExpression', 'ClassProperty', 'ClassPrivateProperty')
    .filter(({ node }) => !is(node, 'VariableDeclarator') || isWanted(keyOf(node.id)))
    .flatMap((path) => writesAt(path, isWanted))
    .filter(({ path }) => mayProbe(path))
    .map((write) => ({ ...write, scope: scopeOfRoot(write.root, write.path)?.node }));
}

function scopeOfRoot(root: string, at: Path): Path | undefined {
  if (root === 'this') return closest(at, (node) => is(node, 'ClassDeclaration', 'ClassExpression'));
  return closest(bindingOf(root, at)?.scope, (node) => isFunction(node) || is(node, 'Program'));
}

/** The code by which a probe at `at` reads the root of a target. Undefined for a global, which can be a getter. */
export function readRoot(root: string, at: Path, { desugar }: Walk): string | undefined {
  const binding = bindingOf(root, at);
  if (binding?.kind === 'member') return desugar ? `${binding.object}.${root}` : root;
  return root === 'this' || root === 'process' || canRead(root, at) ? root : undefined;
}

function writesAt(path: IndexedPath, isWanted: (name: string) => boolean): readonly Omit<Write, 'scope'>[] {
  const { node } = path;
  if (is(node, 'AssignmentExpression', 'UpdateExpression')) {
    const left = is(node, 'UpdateExpression') ? node.argument : node.left;
    const value = is(node, 'AssignmentExpression') && node.operator === '=' && targetOf(left) ? node.right : undefined;
    return targetsOf(left)
      .filter((target) => isWanted(lastName(target)) && isReadable(target, path))
      .map((target) => ({ ...target, path, node, value, isDeclaration: false }));
  }
  const declaration = (root: string, keys: readonly string[], value: Node): Omit<Write, 'scope'> => {
    return { root, keys, path, node: value, value, isDeclaration: true };
  };
  if (is(node, 'VariableDeclarator') && is(node.id, 'Identifier') && node.init) return [declaration(node.id.name, [], node.init)];
  const isField = is(node, 'ClassProperty', 'ClassPrivateProperty') && !node.computed && keyOf(node.key) !== '';
  return isField && node.value && isWanted(keyOf(node.key).replace('#', '')) ? [declaration('this', [keyOf(node.key)], node.value)] : [];
}

function isReadable({ root, keys }: Target, at: Path): boolean {
  return keys.every((key) => !key.startsWith('#') || (root === 'this' && keys.length === 1 && isPrivateField(key, at)));
}

/** A pattern has several. */
function targetsOf(node: Node): readonly Target[] {
  if (is(node, 'ObjectPattern')) return node.properties.flatMap((each) => (is(each, 'ObjectProperty') ? targetsOf(each.value) : []));
  if (is(node, 'ArrayPattern')) return node.elements.flatMap((each) => (each ? targetsOf(each) : []));
  if (is(node, 'AssignmentPattern')) return targetsOf(node.left);
  const target = targetOf(node);
  return target ? [target] : [];
}

export function targetOf(wrapped: Node): Target | undefined {
  const node = unwrap(wrapped);
  if (is(node, 'ThisExpression')) return { root: 'this', keys: [] };
  if (is(node, 'Identifier')) return { root: node.name, keys: [] };
  if (!is(node, 'MemberExpression') || node.computed) return undefined;
  const owner = targetOf(node.object);
  return owner && { root: owner.root, keys: [...owner.keys, keyOf(node.property)] };
}

export function keyOf(key: Node): string {
  return is(key, 'PrivateName') ? `#${key.id.name}` : is(key, 'Identifier') ? key.name : '';
}

export function isSameTarget(one: Write, other: Write): boolean {
  return one.root === other.root && one.scope === other.scope && one.keys.join() === other.keys.join();
}

export function lastName({ root, keys }: Target): string {
  return (keys.at(-1) ?? root).replace('#', '');
}

/** Also false if no probe may stand around the value. */
export function mayBeObject({ node, value }: Write): boolean {
  return value !== undefined && !takesName(value) && !replacesExports(node) && !/Literal|Binary|Unary|Array/.test(unwrap(value).type);
}

export function isState(write: Write, writes: readonly Write[], program: Node): boolean {
  if (write.root !== 'this') return outlivesCall(write, writes, program);
  // A field that only a constructor sets is that of a record.
  return writes.some((other) => isSameTarget(other, write) && !isInConstructor(other));
}

/** A variable of the file, or one that an inner function writes to. A parameter is what a caller has passed, such as a peer. */
export function outlivesCall(write: Write, writes: readonly Write[], program: Node): boolean {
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
