// Plans the probes of the receiver and the arguments of a call, and marks the calls that can change a collection.

import { changingMethods, isUpsert } from '../../model/facts/spots.ts';
import { originsOf } from '../bindings.ts';
import { isRequire } from '../exportForms.ts';
import { lastSegment, withoutReceiver } from '../names.ts';
import { operandOf } from '../operands.ts';
import { bindingOf } from '../scopes.ts';
import { type CallNode, is, isFunction, unwrap } from '../syntax.ts';
import { childOf, childrenOf, type IndexedPath, innermost } from '../treeIndex.ts';
import { missed } from './blindWrites.ts';
import { nameOfExpression } from './describe.ts';
import { planHandedArguments, planMemoryCall } from './memoryProbes.ts';
import { type Anchor, conditional, type Found, type Planner } from './planner.ts';
import type { Context, Draft, Facts } from './region.ts';
import { isSecretName } from './secretNames.ts';

const changing: ReadonlySet<string> = new Set(changingMethods);

export function planCall(path: IndexedPath, context: Context, anchor: Anchor, isQuoted: boolean, planner: Planner): Found {
  const { region } = context;
  const [callee, ...args] = partsOf(path);
  const callFirst = region.next;
  const facts = planCallee(innermost(callee), context, anchor, planner);
  const { key = '' } = facts;
  const called =
    path.type === 'NewExpression' || callee.type === 'Super' ? 'constructor' : (lastSegment(innermost(callee).node)?.name ?? '');
  const topic = args[0]?.node;
  // As in `headers.set('authorization', value)`.
  const isSecret = (is(topic, 'StringLiteral') && isSecretName(topic.value)) || facts.isSecret === true;
  // The result of `map.get(key)` is then read before the call, and so is its key.
  const isLookup = isQuoted && anchor.effects === region.effects && operandOf(path.node, path) !== undefined;
  const spots = args.map((argument, at): Draft | undefined => {
    if (isLookup) return planner.quoted(argument, context, anchor, { use: 'key' });
    if (argument.type === 'SpreadElement')
      return planner.quoted(argument.firstChild!, context, /^Optional/.test(path.type) ? conditional(anchor) : anchor);
    // Only the name of the parameter can tell whether such a text is a secret.
    if (is(argument.node, 'StringLiteral') && !changing.has(key) && key !== 'get' && key !== 'has' && !isUpsert(key)) return undefined;
    const position = args.slice(0, at).some(({ type }) => type === 'SpreadElement') ? 0 : at + 1;
    return planner.wrapped(
      argument,
      { ...context, isSecret: isSecret && at > 0 },
      { use: 'argument', position, callFirst, callee: called },
    );
  });
  if (changing.has(key)) markChange(callee, facts, spots, context, anchor);
  planHandedArguments(callee, key, args, context);
  planMemoryCall(callee.node, key, args.at(-1)?.node, context, anchor);
  if (!isLookup) region.effects++;
  const endsWithText = args.length > 1 && is(args.at(-1)!.node, 'StringLiteral');
  return {
    role: 'call',
    facts: { ...facts, endsWithText, keySpot: spots[0]?.index ?? 0, isSecret: isSecret || isOfSecrets(facts, context) },
  };
}

function isOfSecrets({ key, holder = 0 }: Facts, { region }: Context): boolean {
  return key !== undefined && region.spots[holder]!.isSecret === true;
}

function partsOf(path: IndexedPath): readonly [IndexedPath, ...IndexedPath[]] {
  if (is(path.node, 'TaggedTemplateExpression')) {
    const template = childrenOf(path).find(({ node }) => node.end === path.node.end)!;
    return [childOf(path, path.node.tag), ...childrenOf(template).filter(({ type }) => type !== 'TemplateElement')];
  }
  const callee = childOf(path, (path.node as CallNode).callee);
  return [callee, ...childrenOf(path).filter((each) => each !== callee)];
}

function planCallee(callee: IndexedPath, context: Context, anchor: Anchor, planner: Planner): Facts {
  if (is(callee.node, 'MemberExpression', 'OptionalMemberExpression')) return planner.member(callee, context, anchor, anchor);
  if (context.walk.tracksAccesses) return { holder: planner.quoted(callee, context, anchor, { use: 'holder' })?.index ?? 0 };
  const isName = is(unwrap(withoutReceiver(callee.node)), 'Identifier', 'MemberExpression') && callee.orderAfter - callee.order <= 5;
  // A function that another one has made, as `memoize` does, can have a state.
  const isMade = is(callee.node, 'Identifier') && originsOf(context.walk.bindings, callee.node.name).some((call) => !isRequire(call));
  if (!isMade && holdsAnyFunction(callee, context)) planner.quoted(callee, context, anchor);
  const holder = isName && !isMade ? undefined : planner.quoted(callee, context, anchor, { use: 'holder' });
  return { holder: holder?.index ?? 0, isSecret: isSecretName(nameOfExpression(callee.node)) };
}

/** Whether the callee is a variable whose function is known only at run time. */
function holdsAnyFunction(callee: IndexedPath, { walk: { bindings } }: Context): boolean {
  const { node } = callee;
  if (!is(node, 'Identifier') || bindings.imports.has(node.name) || bindingOf(node.name, callee) === undefined) return false;
  const [only, ...others] = bindings.values.get(node.name) ?? [];
  return only === undefined ? bindings.parameters.has(node.name) : others.length > 0 || !isFunction(only);
}

/** The mark is on the last spot before the call, because the call itself has none where V8 can quote it. */
function markChange(
  callee: IndexedPath,
  { key, holder }: Facts,
  args: readonly (Draft | undefined)[],
  { region, walk }: Context,
  anchor: Anchor,
): void {
  if (key === 'assign' && nameOfExpression(callee.node) !== 'Object.assign') return;
  const receiver = key === 'assign' ? args[0]?.index : holder;
  const last = args.findLast((each) => each?.use === 'argument') ?? args.findLast(Boolean) ?? (holder ? region.spots[holder] : undefined);
  if (last !== undefined) Object.assign(last, { method: key, receiver, methodKey: args[0]?.index });
  // `explore --all` finds such a change by comparing what was handed over, as in `[...names].sort()`.
  else if (!walk.tracksAccesses) anchor.probes.push(missed(region.add('call', callee.node, { method: key! })));
}
