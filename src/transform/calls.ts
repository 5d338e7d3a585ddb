// Probes of calls that create a task, combine promises, or use `Atomics`: they report the call's site just before the call runs.

import type { Builtin } from '../model/facts/sites.ts';
import { lastName, type SiteFacts } from '../model/facts/sites.ts';
import { debugProbe } from '../model/source/probeSyntax.ts';
import { aggregateModes } from '../model/vocabulary.ts';
import { addAwaitedEvent } from './awaitedEvents.ts';
import { factsOfReaction, factsOfTimer } from './callbackNames.ts';
import { factsOfForwarding } from './forwardedPromises.ts';
import { planListenerProbe } from './listeners.ts';
import { isInEndlessLoop, isInRecursion } from './loops.ts';
import { calleeName, lastSegment, type NamedPart } from './names.ts';
import { wrappedPackageOf } from './packageCallbacks.ts';
import { type CallNode, is, type Node, unwrap } from './syntax.ts';
import { addTimerCallback } from './timerCallbacks.ts';
import { openProbe, type Scope, type Walk } from './walk.ts';

const functions: ReadonlySet<string> = new Set(['setTimeout', 'setInterval', 'setImmediate', 'queueMicrotask']);
const methods: ReadonlySet<string> = new Set([...functions, 'nextTick', 'then', 'catch', 'finally']);
const atomics: ReadonlySet<string> = new Set(['wait', 'waitAsync', 'notify']);
const reactions: ReadonlySet<string> = new Set(['then', 'catch', 'finally']);

/** `setTimeout(run, 5)` → `setTimeout(run, k(site,5))` */
export function visitCall(node: CallNode, _parent: Node, scope: Scope, walk: Walk): void {
  const mode = aggregateMode(node);
  if (mode >= 0 && !walk.isLibrary(node)) return visitAggregate(node, mode, scope, walk);
  const last = node.arguments.at(-1);
  const callee = last === undefined || last.type === 'SpreadElement' ? null : probedCallee(node);
  planListenerProbe(node, walk);
  walk.visit(node.callee, node, scope);
  for (const argument of node.arguments) {
    if (callee === null || argument !== last || walk.isLibrary(callee.at)) walk.visit(argument, node, scope);
    else
      probeArgument(
        argument,
        node,
        walk.edits.site('call', callee.name, callee.at, {
          builtin: callee.builtin,
          ...factsOfChain(node, callee, walk),
          ...factsOfCallback(node, callee, walk),
          ...factsOfWait(node, callee.builtin, walk),
          ...(callee.builtin === 'then' && isInRecursion(walk.tree.pathOf(node), walk) && { isInRecursion: true }),
          ...((callee.builtin === 'Promise' || callee.builtin === 'then') && factsOfForwarding(node, walk.tree)),
        }),
        scope,
        walk,
      );
  }
}

function factsOfWait(call: CallNode, builtin: Builtin, { tree, bindings }: Walk): SiteFacts {
  if (builtin === 'Atomics') return isInEndlessLoop(tree.pathOf(call)) ? { isInEndlessLoop: true } : {};
  const calledPackage = builtin === 'Promise' ? wrappedPackageOf(call, bindings) : undefined;
  return calledPackage === undefined ? {} : { calledPackage };
}

function factsOfCallback(call: CallNode, { builtin, at }: NamedPart & { readonly builtin: Builtin }, walk: Walk): SiteFacts {
  if (reactions.has(builtin)) return factsOfReaction(call, builtin, at, walk);
  return functions.has(builtin) ? factsOfTimer(call, builtin) : {};
}

/** For `load().then(…)`. A probe around `load()` would change the error that V8 throws if that returns no promise. */
function factsOfChain({ callee }: CallNode, { name, at }: NamedPart, walk: Walk): SiteFacts {
  const call = is(callee, 'MemberExpression') && reactions.has(lastName(name)) ? unwrap(callee.object) : null;
  const last = is(call, 'CallExpression') ? lastSegment(call.callee) : null;
  if (!is(call, 'CallExpression') || last === null || reactions.has(last.name)) return {};
  return { chainedTo: calleeName(call.callee), linesAbove: walk.source.slice(last.at.start, at.start).split('\n').length - 1 };
}

/** Under a debugger `[X,k[site]][0]`, because after an assignment V8 would name the anonymous functions among the arguments. */
function probeArgument(argument: Node, call: CallNode, site: number, scope: Scope, walk: Walk): void {
  if (is(call, 'NewExpression')) addAwaitedEvent(site, argument, walk);
  else addTimerCallback(site, call, walk);
  if (walk.isDebugged) walk.edits.insert(argument.start, '[');
  else walk.edits.insert(argument.start, walk.probes.open('k', '\0'), site);
  walk.visit(argument, call, scope);
  if (walk.isDebugged) walk.edits.insert(argument.end, `,${debugProbe('k', ['\0'])}][0]`, site);
  else walk.edits.insert(argument.end, ')');
}

/** The code in `aggregateModes` of `Promise.all(…)` and similar calls with one argument; −1 for any other call. */
function aggregateMode({ type, callee, arguments: args }: CallNode): number {
  if (type !== 'CallExpression' || args.length !== 1 || args[0]!.type === 'SpreadElement') return -1;
  if (!is(callee, 'MemberExpression') || callee.computed || !is(callee.object, 'Identifier') || !is(callee.property, 'Identifier'))
    return -1;
  const { name } = callee.property;
  return callee.object.name === 'Promise' ? (aggregateModes as readonly string[]).indexOf(name) : -1;
}

/** `Promise.all(X)` → `a(Promise.all(p(site,mode,X)))` */
function visitAggregate(node: CallNode, mode: number, scope: Scope, walk: Walk): void {
  const { edits } = walk;
  const members = node.arguments[0]!;
  openProbe(node, walk.probes.open('a'), walk);
  edits.insert(
    members.start,
    walk.probes.open('p', '\0', mode),
    edits.site('call', `Promise.${aggregateModes[mode]!}`, node.callee, { builtin: aggregateModes[mode]! }),
  );
  walk.visit(members, node, scope);
  edits.insert(members.end, ')');
  edits.insert(node.end, ')');
}

export function probedCallee({ type, callee }: CallNode): (NamedPart & { readonly builtin: Builtin }) | null {
  if (type === 'NewExpression')
    return is(callee, 'Identifier') && callee.name === 'Promise' ? { name: 'Promise', at: callee, builtin: 'Promise' } : null;
  if (is(callee, 'Identifier'))
    return functions.has(callee.name) ? { name: callee.name, at: callee, builtin: callee.name as Builtin } : null;
  if (!is(callee, 'MemberExpression', 'OptionalMemberExpression') || callee.computed) return null;
  const { object, property } = callee;
  if (!is(property, 'Identifier')) return null;
  const isAtomics = is(object, 'Identifier') && object.name === 'Atomics' && atomics.has(property.name);
  if (!isAtomics && !methods.has(property.name)) return null;
  const owner = lastSegment(object);
  const name = owner === null ? property.name : `${owner.name}.${property.name}`;
  return {
    name,
    at: owner === null || reactions.has(property.name) ? property : owner.at,
    builtin: isAtomics ? 'Atomics' : (property.name as Builtin),
  };
}
