// Finds the functions that use a variable without a spot, so that their values don't show all that they have read or written.
//
//     function wait({ ms } = usual) {}  V8 quotes the default of a pattern, so it has no probe
//     next()[key].run()                 V8 quotes `key`, and a probe before the call of `next` would read it too early

import { anyKey } from '../../model/facts/consumers.ts';
import { isExports, isRequire, replacesExports } from '../exportForms.ts';
import { closest, contains } from '../paths.ts';
import { outermost } from '../probePlaces.ts';
import { bindingOf } from '../scopes.ts';
import { keyOf } from '../state/writes.ts';
import { is, isFunction, type Node, type NodeOf } from '../syntax.ts';
import { childrenOf, type IndexedPath } from '../treeIndex.ts';
import type { Walk } from '../walk.ts';
import { isWritten } from './consumers.ts';
import { literalKey } from './describe.ts';
import type { Region } from './region.ts';

const usesOfState: ReadonlySet<string> = new Set(['Identifier', 'ThisExpression', 'Super', 'PrivateName', 'Import', 'ImportExpression']);

/** `regions`: by the function, field, default or program whose code each has. */
export function markGaps(regions: ReadonlyMap<Node, Region>, { tree, lines }: Walk): void {
  const open = [...childrenOf(tree.root)];
  for (let path = open.pop(); path !== undefined; path = open.pop()) {
    if (path.isErased) continue;
    for (const child of childrenOf(path)) open.push(child);
    const readsField = isFieldRead(path);
    const callsSetter = usesPrivateSetter(path);
    if (!readsField && !callsSetter && (!usesOfState.has(path.type) || !needsSpot(path))) continue;
    const owner = closest(path, (node) => regions.has(node) || isFunction(node))?.node;
    const region = owner && regions.get(owner);
    if (region === undefined) continue;
    if (callsSetter) addUnseenKey(anyKey, region);
    else if (readsField) markUnseenKey(path.node as NodeOf<'MemberExpression'>, region);
    else if (!hasSpot(path, region)) markGap(path, region, lines.lineAt(path.node.start));
  }
}

function markGap(path: IndexedPath, { spots }: Region, line: number): void {
  const start = spots[0]!;
  const { node } = path;
  start.gapLine ??= line;
  if (is(node, 'Identifier') && isExportedAsItIs(path)) start.exportedNames = [...(start.exportedNames ?? []), node.name];
  else if (!isNameOfLoader(path) && !isOperandOfTypeof(path)) start.hasUnseenReads = true;
}

/** As `a` is in a top-level `module.exports = { a }`. */
function isExportedAsItIs({ node, parent, owner }: IndexedPath): boolean {
  const property = parent!.node;
  const assignment = parent!.parent?.parent?.node;
  const isValue = is(property, 'ObjectProperty') && property.value === node;
  return isValue && owner === undefined && assignment !== undefined && replacesExports(assignment);
}

function isOperandOfTypeof({ parent }: IndexedPath): boolean {
  const outer = parent!.node;
  return is(outer, 'UnaryExpression') && outer.operator === 'typeof';
}

/** As `require` is in `require('a')`, and `module` in `module.exports`. */
function isNameOfLoader({ node, parent }: IndexedPath): boolean {
  const outer = parent!.node;
  return (is(outer, 'CallExpression') && outer.callee === node && isRequire(outer)) || isExports(outer);
}

/** A method that is called is no data. */
function isFieldRead(path: IndexedPath): boolean {
  if (!is(path.node, 'MemberExpression', 'OptionalMemberExpression')) return false;
  const { node, parent } = outermost(path);
  const outer = parent!.node;
  if (is(outer, 'CallExpression', 'OptionalCallExpression')) return outer.callee !== node;
  return !is(outer, 'AssignmentExpression') || outer.operator !== '=' || outer.left !== node;
}

function markUnseenKey(member: NodeOf<'MemberExpression'>, region: Region): void {
  if (!region.spotsByNode.has(member)) addUnseenKey(literalKey(member.property, member.computed) ?? anyKey, region);
}

function addUnseenKey(key: string, { spots }: Region): void {
  const start = spots[0]!;
  start.unseenKeys = [...new Set(start.unseenKeys).add(key)];
}

/** Such an assignment looks as if it only stored its value, and the object does not show the setter. */
function usesPrivateSetter({ node, parent }: IndexedPath): boolean {
  if (node.type !== 'PrivateName' || !is(parent!.node, 'MemberExpression')) return false;
  const isSetter = (member: Node): boolean =>
    is(member, 'ClassPrivateMethod') && member.kind === 'set' && keyOf(member.key!) === keyOf(node);
  return closest(parent, (each) => is(each, 'ClassBody') && each.body.some(isSetter)) !== undefined;
}

function needsSpot(path: IndexedPath): boolean {
  const { node } = path;
  const outer = path.parent!.node;
  if (node.type === 'Super') return !is(outer, 'CallExpression');
  if (node.type === 'PrivateName') return isPrivateRead(path);
  if (!is(node, 'Identifier')) return true;
  if (node.name === 'undefined' || /^(?:Import|Export|TSEnum)/.test(outer.type)) return false;

  const { property, key, id, superClass, computed } = outer as unknown as Readonly<Record<string, unknown>>;
  if (property === node || key === node) return computed === true;
  if (is(outer, 'VariableDeclarator')) return outer.init !== null;
  return id !== node && superClass !== node;
}

/** Unlike other fields, a private one can't be found by looking into its object. */
function isPrivateRead({ node, parent }: IndexedPath): boolean {
  if (!is(parent!.node, 'MemberExpression', 'OptionalMemberExpression')) return is(parent!.node, 'BinaryExpression');
  const declaresMethod = (member: Node): boolean => is(member, 'ClassPrivateMethod') && keyOf(member.key!) === keyOf(node);
  const isMethod = closest(parent, (each) => is(each, 'ClassBody') && each.body.some(declaresMethod)) !== undefined;
  return !isMethod && !isWritten(parent!);
}

function hasSpot(path: IndexedPath, region: Region): boolean {
  const { node } = path;
  if (node.type === 'PrivateName') return region.spotsByNode.has(path.parent!.node);
  if (is(node, 'Identifier') && !hasKnownScope(node.name, path)) return false;
  return region.spotsByNode.has(node) || region.spotsOfTargets.has(outermost(path).node) || region.spotsOfTargets.has(node);
}

/** The probes know no call that owns `arguments`, a variable of a namespace or a static block, or a parameter for a function in a default. */
function hasKnownScope(name: string, path: IndexedPath): boolean {
  const binding = bindingOf(name, path);
  if (binding === undefined) return name !== 'arguments';
  const owner = closest(binding.scope, (node) => isFunction(node) || is(node, 'TSModuleBlock', 'StaticBlock'));
  if (owner === undefined || !isFunction(owner.node)) return owner === undefined;
  return contains(owner.node.body, path.node) || closest(path, isFunction)?.node === owner.node;
}
