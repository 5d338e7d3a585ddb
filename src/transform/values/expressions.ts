// Plans the probes of expressions: `a.b` → `R(R(a).b)`, where `R` stands for the probe of `Region.record`.
//
// V8 quotes what is called, iterated or taken apart in its errors. Such an expression stays as it is, and a probe before it reads an
// operand instead: `a.f(x)` → `(id&&p(site,2,id,[a]), a.f(R(x)))`.

import type { SpotRole } from '../../model/facts/spots.ts';
import { replacesExports } from '../exportForms.ts';
import { operandOf } from '../operands.ts';
import { hiddenCallee, outermost, takesName } from '../probePlaces.ts';
import { is, isFunction, type Node, type NodeOf, unwrap } from '../syntax.ts';
import { childOf, childrenOf, type IndexedPath, innermost } from '../treeIndex.ts';
import { isDerived, literalKey, nameOfExpression } from './describe.ts';
import { isFormatting, isPartOfText } from './formatting.ts';
import { packageAt } from './imports.ts';
import { planElement, planQuotedElement, planSpreadFields } from './memoryProbes.ts';
import { planCall } from './planCall.ts';
import { type Anchor, anchorAt, conditional, type Found, type Planner } from './planner.ts';
import { planAssignment, planUpdate } from './planWrite.ts';
import { type Context, type Draft, type Facts, joined, peek, probe } from './region.ts';
import { isSecretName } from './secretNames.ts';
import { formulaFacts } from './tests.ts';
import { classOfPrivate, contextOfValue, variableAt } from './variables.ts';

const constant: Found = { role: 'literal' };

export const planner: Planner = { wrapped, quoted, member };

function wrapped(outer: IndexedPath, context: Context, facts: Facts = {}): Draft | undefined {
  const { region } = context;
  const path = innermost(outer);
  const first = region.next;
  const anchor = anchorAt(region);
  if (isLeftAlone(path, context)) return undefined;
  const found = describe(path, context, anchor, false);
  const open = (): string => `(${joined(anchor.probes)},`;
  if (anchor.probes.length > 0) region.surround(outer.node, open, () => ')');
  if (found === undefined && (facts.use === undefined || facts.use === 'dropped')) return undefined;
  const spot = addSpot(path, found ?? { role: isConstant(path.node) ? 'literal' : 'computed' }, first, facts, context);
  // A call has its result even if it returns from a pass without records.
  region.record(outer.node, spot, facts.use === 'returned' ? region.id : context.id, found?.scope);
  return spot;
}

function quoted(outer: IndexedPath, context: Context, anchor: Anchor, facts: Facts = {}): Draft | undefined {
  const { region, id } = context;
  const path = innermost(outer);
  const first = region.next;
  if (isLeftAlone(path, context)) return undefined;
  const operand = anchor.effects === region.effects ? operandOf(path.node, path, false, context.walk.tracksAccesses) : undefined;
  const found = describe(path, context, anchor, true) ?? (facts.use === 'key' ? constant : undefined);
  if (found?.same !== undefined) return found.same;
  if (found === undefined || (operand === undefined && found.role !== 'await')) return undefined;
  const spot = addSpot(path, found, first, facts, context);
  if (operand !== undefined) anchor.probes.push(peek(spot, id, operand, found.scope));
  else region.recordByCall(path.node, spot, id, '', (name) => hiddenCallee(probe(name), facts.use === 'iterated'));
  return spot;
}

function addSpot(path: IndexedPath, { role, facts: own }: Found, first: number, facts: Facts, { region, isSecret, walk }: Context): Draft {
  const { node } = path;
  const packageName = packageAt(path, walk.tree);
  const name = nameOfExpression(node);
  const at = is(node, 'CallExpression') ? node.callee : node;
  const hasSecret = isSecret || own?.isSecret === true || isSecretName(own?.key ?? '');
  region.spotsByNode.set(node, region.next);
  // In a chain of calls, each has a line of its own.
  const place = is(at, 'MemberExpression') && walk.lines.lineAt(at.end) > walk.lines.lineAt(at.start) ? at.property : node;
  const found: Facts = { first };
  if (name) found.name = name;
  if (packageName) found.packageName = packageName;
  const spot = region.add(role, place, found, formulaFacts(node, region), own, facts);
  if (walk.tracksAccesses) region.expressions.set(path, spot);
  if (hasSecret) spot.isSecret = true;
  if (isDerived(node)) spot.isDerived = true;
  return spot;
}

function isLeftAlone(path: IndexedPath, context: Context): boolean {
  const { node } = path;
  if (replacesExports(node) || node.type.startsWith('JSX')) context.planInner(path, context);
  else return node.type === 'Super' || context.walk.prefixes.has(node) || !context.walk.mayProbe(path);
  return true;
}

export function isConstant(node: Node): boolean {
  if (is(node, 'TemplateLiteral')) return node.expressions.length === 0;
  return node.type.endsWith('Literal') || takesName(node) || (is(node, 'Identifier') && node.name === 'undefined');
}

/** Plans the operands. Returns undefined if the value of the expression itself tells nothing new. */
function describe(path: IndexedPath, context: Context, anchor: Anchor, isQuoted: boolean): Found | undefined {
  const { node } = path;
  const operand = (child: IndexedPath, facts?: Facts, within: Anchor = anchor): Draft | undefined =>
    isQuoted ? quoted(child, context, within, facts) : wrapped(child, context, facts);
  if (is(node, 'Identifier')) return node.name === 'undefined' ? undefined : readVariable(node.name, path, context);
  if (is(node, 'ThisExpression')) return { role: 'this' };
  if (isFunction(node) || is(node, 'ClassExpression')) return void context.planInner(path, context);
  if (is(node, 'MemberExpression', 'OptionalMemberExpression')) return planRead(path, context, anchor, isQuoted);
  if (is(node, 'CallExpression', 'OptionalCallExpression', 'NewExpression', 'TaggedTemplateExpression'))
    return planCall(path, context, anchor, isQuoted, planner);
  if (is(node, 'AssignmentExpression')) return planAssignment(path, context, anchor, isQuoted, planner);
  if (is(node, 'UpdateExpression') || (is(node, 'UnaryExpression') && node.operator === 'delete'))
    return void planUpdate(path, context, anchor, isQuoted, planner);
  if (is(node, 'AwaitExpression', 'YieldExpression')) return planSuspension(path, context, anchor);
  if (is(node, 'ObjectExpression')) return planProperties(path, context, isQuoted);
  // `typeof` accepts a name that is not declared.
  if (is(node, 'UnaryExpression') && node.operator === 'typeof' && is(unwrap(node.argument), 'Identifier'))
    if (operandOf(node.argument, path) === undefined) return undefined;
  const isArray = is(node, 'ArrayExpression');
  const hasIndexes = isArray && node.elements.length <= maxMembers && node.elements.every((each) => each && each.type !== 'SpreadElement');
  for (const [at, child] of childrenOf(path).entries()) {
    if (child.type === 'SpreadElement') quoted(child.firstChild!, context, anchor);
    else if (at > 0 && is(node, 'LogicalExpression', 'ConditionalExpression')) operand(child, {}, conditional(anchor));
    else operand(child, hasIndexes && !isConstant(child.node) ? { use: 'member', memberKey: String(at) } : {});
  }
  if (context.walk.tracksAccesses && isPartOfText(path)) return { role: 'computed' };
  return isArray ? { role: 'literal' } : undefined;
}

/** The constants of a larger literal are data, and get no spots. */
const maxMembers = 32;

function readVariable(name: string, path: IndexedPath, context: Context): Found {
  const { facts, scope, isImported } = variableAt(name, path, context);
  return isImported ? { role: 'import', facts } : { role: 'variable', facts, scope };
}

function planRead(path: IndexedPath, context: Context, anchor: Anchor, isQuoted: boolean): Found {
  const facts = member(path, context, isQuoted ? anchor : undefined, anchor);
  if (!isTarget(path) && (isQuoted || !planElement(path, context, false))) planQuotedElement(path, context, anchor, false);
  return { role: 'field', facts };
}

/** The write of `a[i] += 1` conflicts with all that its read does. `a[i] ||= 1` may only read. */
function isTarget(path: IndexedPath): boolean {
  const { node, parent } = outermost(path);
  const outer = parent?.node;
  return is(outer, 'UpdateExpression') || (is(outer, 'AssignmentExpression') && outer.left === node && !/\?|\|\||&&/.test(outer.operator));
}

function member(path: IndexedPath, context: Context, quotedAt: Anchor | undefined, anchor: Anchor): Facts {
  const { object, property, computed, type } = path.node as NodeOf<'MemberExpression' | 'OptionalMemberExpression'>;
  // A probe within an optional chain would end it.
  const isInChain = type === 'OptionalMemberExpression' && unwrap(object).type.startsWith('Optional');
  const plain = context.isSecret ? { ...context, isSecret: false } : context;
  const key = literalKey(property, computed);
  const plan = (node: Node, facts: Facts, at: Anchor | undefined): Draft | undefined =>
    at === undefined ? wrapped(childOf(path, node), plain, facts) : quoted(childOf(path, node), plain, at, facts);
  const isNeverQuoted = context.walk.tracksAccesses && isFormatting(path.node);
  const holderAt = isNeverQuoted ? undefined : quotedAt;
  const holder = plan(object, { use: 'holder' }, isInChain ? anchor : holderAt);
  const mayThrow = type === 'OptionalMemberExpression' && operandOf(property, path, true) === undefined;
  const keyAt = quotedAt && mayThrow ? conditional(quotedAt) : quotedAt;
  const keySpot = key === undefined && computed ? plan(property, { use: 'key' }, keyAt) : undefined;
  // As in `passwords[user]`.
  const facts: Facts = { isSecret: isSecretName(key ?? holder?.key ?? '') };
  if (holder) facts.holder = holder.index;
  if (keySpot) facts.keySpot = keySpot.index;
  if (key) facts.key = key;
  return Object.assign(facts, classOfPrivate(property, path));
}

function planSuspension(path: IndexedPath, context: Context, anchor: Anchor): Found {
  const { node, firstChild } = path;
  const role: SpotRole = is(node, 'AwaitExpression') ? 'await' : 'computed';
  if (is(node, 'YieldExpression') && node.delegate) quoted(firstChild!, context, anchor);
  else if (firstChild !== undefined) wrapped(firstChild, context, { use: role === 'await' ? 'awaited' : 'yielded' });
  context.region.effects++;
  return { role };
}

/** V8 does not quote the values of an object literal. */
function planProperties(path: IndexedPath, context: Context, isQuoted: boolean): Found {
  const properties = childrenOf(path);
  for (const property of properties) {
    const { node } = property;
    if (node.type === 'SpreadElement') {
      wrapped(property.firstChild!, context);
      planSpreadFields(property.firstChild!.node, context);
    } else if (!is(node, 'ObjectProperty') || takesName(node.value)) context.planInner(property, context);
    else {
      const memberKey = literalKey(node.key, node.computed) ?? '…';
      if (node.computed) wrapped(childOf(property, node.key), context);
      if (memberKey === '__proto__' || (isConstant(node.value) && (isQuoted || context.isSecret || properties.length > maxMembers)))
        continue;
      const spot = wrapped(childOf(property, node.value), contextOfValue(memberKey, { ...context, isSecret: false }), {
        use: 'member',
        memberKey,
      });
      if (spot !== undefined && node.shorthand) context.region.nameShorthand(node.value, (node.key as NodeOf<'Identifier'>).name);
    }
  }
  return { role: 'literal' };
}
