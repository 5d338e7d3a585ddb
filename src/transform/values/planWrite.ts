// Plans the probes of assignments: `a.b = X` → `R(a).b = R(X)`, and `n += X` → `(p(site,2,id,[n]), R(n += X))`. See expressions.ts.

import { isExports } from '../exportForms.ts';
import { operandOf } from '../operands.ts';
import { takesName } from '../probePlaces.ts';
import { is, type Node, type NodeOf, unwrap } from '../syntax.ts';
import { childOf, type IndexedPath, innermost, inSubtree } from '../treeIndex.ts';
import { missed, planBlindWrite } from './blindWrites.ts';
import { isDerived, nameOfExpression } from './describe.ts';
import { planElement, planQuotedElement } from './memoryProbes.ts';
import { patternProbes } from './patternReads.ts';
import { type Anchor, anchorAt, conditional, type Found, type Planner } from './planner.ts';
import { type Context, type Draft, joined, peek, probe } from './region.ts';
import { isSecretName } from './secretNames.ts';
import { bindingProbes, classOfPrivate, targetsIn, variableAt } from './variables.ts';

interface Target extends Required<Pick<Found, 'role' | 'facts' | 'scope'>> {
  /** The spot of the value before the write. */
  readonly old: Draft | undefined;
}

export function planAssignment(
  path: IndexedPath,
  context: Context,
  anchor: Anchor,
  isQuoted: boolean,
  planner: Planner,
): Found | undefined {
  const { region, id } = context;
  const { left, right, operator } = path.node as NodeOf<'AssignmentExpression'>;
  if (is(left, 'ObjectPattern', 'ArrayPattern')) return void planPattern(path, context, anchor, isQuoted, planner);
  const [first, isLogical] = [region.next, /^(?:\?\?|\|\||&&)=$/.test(operator)];
  const target = planTarget(innermost(childOf(path, left)), context, anchor, planner, operator !== '=', isQuoted || takesName(right));
  const firstOfValue = region.next;
  planner.wrapped(childOf(path, right), target?.facts.isSecret ? { ...context, isSecret: true } : context);
  planElementWrite(innermost(childOf(path, left)), context, isLogical ? conditional(anchor) : anchor, isQuoted, right);
  region.effects++;
  const isAtValue = (operator === '=' || isLogical) && !takesName(right);
  if (target === undefined || (!isAtValue && (isQuoted || isLogical))) return void planBlindWrite(path, context, anchor);
  const spot = region.add(target.role, left, {
    ...target.facts,
    first: isAtValue ? firstOfValue : first,
    isDerived: !isAtValue || isDerived(right),
  });
  if (isAtValue) region.record(right, spot, id, target.scope);
  // V8 would make a plain callee a part of the name of the function.
  else if (takesName(right)) region.recordByCall(path.node, spot, id, target.scope, (name) => `(0,${probe(name)})`);
  else region.record(path.node, spot, id, target.scope);
  if (!isQuoted) return undefined;
  // In `(lists[key] ??= []).push(item)`, the receiver is the old value or the new one. So both are recorded at one spot.
  const same = isLogical ? target.old : spot;
  if (isLogical && same !== undefined) region.record(right, same, id, target.scope);
  return same && { role: same.role, same };
}

/** Also for `delete`. */
export function planUpdate(path: IndexedPath, context: Context, anchor: Anchor, isQuoted: boolean, planner: Planner): void {
  const { region, id } = context;
  const { operator, argument } = path.node as NodeOf<'UpdateExpression'>;
  const [first, isDelete, inner] = [region.next, operator === 'delete', innermost(path.firstChild!)];
  const isProbed = !isQuoted && (inner.type === 'MemberExpression' || (inner.type === 'Identifier' && !isDelete));
  const target = isProbed ? planTarget(inner, context, anchor, planner, !isDelete, false) : void context.planInner(inner, context);
  if (!isDelete) planElementWrite(inner, context, anchor, isQuoted);
  region.effects++;
  if (target === undefined) return planBlindWrite(path, context, anchor);
  const step = argument.start > path.node.start ? 0 : operator === '++' ? 1 : -1;
  const spot = region.add(isDelete ? 'deleteField' : target.role, argument, { ...target.facts, first, ...(step && { step }) });
  region.record(path.node, spot, id, target.scope);
}

function planElementWrite(target: IndexedPath, context: Context, anchor: Anchor, isQuoted: boolean, value?: Node): void {
  if (isQuoted || !planElement(target, context, true, value)) planQuotedElement(target, context, anchor, true);
}

/** `keepsText`: V8 can quote the target, or names a function in stacks after it. */
function planTarget(
  path: IndexedPath,
  context: Context,
  anchor: Anchor,
  planner: Planner,
  isRead: boolean,
  keepsText: boolean,
): Target | undefined {
  const { node } = path;
  if (context.walk.prefixes.has(node)) return undefined;
  const canPeek = anchor.effects === context.region.effects && operandOf(node, path) !== undefined;
  const old = isRead && canPeek ? planner.quoted(path, context, anchor) : undefined;
  if (is(node, 'Identifier')) {
    const { facts, scope } = variableAt(node.name, path, context);
    return { role: 'setVariable', facts: { ...facts, isSecret: isSecretName(node.name) }, scope, old };
  }
  if (!is(node, 'MemberExpression')) return void context.planInner(path, context);
  const isKept = keepsText || isExports(node) || isExports(node.object);
  const { holder = 0, keySpot = 0, key = '', isSecret = false } = old ?? planner.member(path, context, isKept ? anchor : undefined, anchor);
  return {
    role: 'setField',
    facts: { name: nameOfExpression(node), holder, keySpot, key, isSecret, ...classOfPrivate(node.property, path) },
    scope: '',
    old,
  };
}

/** `[a, b] = X` → `k([a, b] = X, probes of a and b)` */
function planPattern(path: IndexedPath, context: Context, anchor: Anchor, isQuoted: boolean, planner: Planner): void {
  const { region, walk } = context;
  const { left, right } = path.node as NodeOf<'AssignmentExpression'>;
  const first = region.next;
  const holder = planner.quoted(childOf(path, right), context, anchor)?.index ?? 0;
  context.planInner(childOf(path, left), context);
  region.effects++;
  if (isQuoted) return planBlindWrite(path, context, anchor);
  const after = anchorAt(region);
  after.probes.push(...patternProbes(left, undefined, path, context));
  after.probes.push(...bindingProbes('setVariable', left, path, { first, holder }, context));
  const targets = targetsIn(left).map(([target]) => unwrap(target));
  for (const field of inSubtree(walk.tree.all('MemberExpression'), childOf(path, left)).filter(({ node }) => targets.includes(node))) {
    planElementWrite(field, context, after, false);
    const operand = operandOf(field.node, field);
    const place = operand === undefined ? {} : planner.member(field, context, after, after);
    const spot = region.add('setField', field.node, { ...place, name: nameOfExpression(field.node), first });
    after.probes.push(operand === undefined ? missed(spot) : peek(spot, context.id, operand));
  }
  const close = (): string => `,${joined(after.probes)})`;
  region.surround(path.node, () => `${probe('k')}(\0,`, close);
}
