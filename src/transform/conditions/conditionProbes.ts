// Probes the loops and the repeating timers that another call can end, so that the tracer can see when their conditions change.
//
//     while (!done) await sleep(9);     {let w;try{while (!done) {(w??=start(site,()=>[[done]],0)).round();await sleep(9);}}finally{w?.end()}}
//     setTimeout(poll, 9)               timer(site,()=>[[done]],0,setTimeout(poll, 9))

import { runtimeGlobal as G } from '../../model/contract/launch.ts';
import { isCounted } from '../loops.ts';
import { lastSegment, nameOfNode } from '../names.ts';
import { closest, contains, isLoop } from '../paths.ts';
import { canWrap } from '../probePlaces.ts';
import { type CallNode, type FunctionNode, is, isFunction, type Node, unwrap } from '../syntax.ts';
import { childOf, type IndexedPath, innermost, inSubtree } from '../treeIndex.ts';
import { type Walk, wrapExpression, wrapOutside } from '../walk.ts';
import { ConditionReader, type Conditions } from './readConditions.ts';

export function planConditionProbes(walk: Walk): void {
  // A debugger would stop at the probes. A function that was compiled to ES5 has no loops left.
  if (walk.isDebugged || [...walk.compiled.restored.values()].some(Boolean)) return;
  const reader = new ConditionReader(walk.tree);
  for (const loop of walk.tree.all('WhileStatement', 'DoWhileStatement', 'ForStatement', 'ForOfStatement'))
    if (waitsInEachRound(loop, walk) && walk.mayProbe(loop)) probeLoop(loop, childOf(loop, loop.node.body), reader, walk);
  if (!/\bset(?:Timeout|Interval|Immediate)\b/.test(walk.source)) return;
  for (const call of walk.tree.all('CallExpression')) {
    const repeated = repeatedFunctionOf(call, walk);
    if (repeated !== undefined && walk.mayProbe(call) && canWrap(call)) probeTimer(call, repeated, reader, walk);
  }
}

/** A plain `for … of` ends with its collection, and the caller of a generator decides how long a `yield` takes. */
function waitsInEachRound(loop: IndexedPath, { tree }: Walk): boolean {
  const isOwn = ({ owner }: IndexedPath): boolean => owner === loop.owner;
  const awaits = is(loop.node, 'ForOfStatement') ? loop.node.await : inSubtree(tree.all('AwaitExpression'), loop).some(isOwn);
  return awaits && !inSubtree(tree.all('YieldExpression'), loop).some(isOwn);
}

function probeLoop(loop: IndexedPath, body: IndexedPath, reader: ConditionReader, walk: Walk): void {
  const { node } = loop;
  const test = is(node, 'WhileStatement', 'DoWhileStatement', 'ForStatement') ? node.test : undefined;
  const isEndless = !is(node, 'ForOfStatement') && (!test || test.type.endsWith('Literal'));
  const hasOwnEnd = is(node, 'ForOfStatement') || isCounted(node, walk);
  const jumps = jumpsOf(loop, walk);
  const exits = jumps.filter((jump) => jump.type !== 'ContinueStatement');
  const ownTests = test && !hasOwnEnd ? [childOf(loop, test)] : [];
  const ofExits = reader.read([...ownTests, ...testsAround(exits, loop)], { code: loop, probe: loop });
  const isOpaque = ofExits.isOpaque && !hasOwnEnd;
  if (ofExits.operands.size === 0 && !isOpaque) return;
  // In `if (job) continue; if (done) break;`, both tests decide.
  const skips = isEndless ? reader.read(testsAround(jumps, loop), { code: loop, probe: loop }) : ofExits;

  const watch = `${G}w${node.start}`;
  const start = `${G}.loops.start(\0,${argumentsOf({ operands: skips.operands, isOpaque })})`;
  walk.statements.add('before', body, { text: `(${watch}??=${start}).round();`, sites: [walk.edits.site('call', 'loop', node)] });
  const labeled = closest(loop, (_, { parent }) => !is(parent?.node, 'LabeledStatement'))!;
  wrapOutside(labeled.node, { text: `{let ${watch};try{`, sites: [] }, { text: `}finally{${watch}?.end()}}`, sites: [] }, walk);
}

/** The statements that leave a round. A `throw` that the loop catches itself counts too. */
function jumpsOf(loop: IndexedPath, { tree }: Walk): readonly IndexedPath[] {
  const jumps = inSubtree(tree.all('BreakStatement', 'ContinueStatement', 'ReturnStatement', 'ThrowStatement'), loop);
  return jumps.filter((jump) => jump.owner === loop.owner && !staysInRound(jump, loop.node));
}

function staysInRound(jump: IndexedPath, loop: Node): boolean {
  const { node } = jump;
  if (!is(node, 'BreakStatement', 'ContinueStatement')) return false;
  const isTarget = (each: Node): boolean => {
    if (node.label) return is(each, 'LabeledStatement') && lastSegment(each.label)?.name === lastSegment(node.label)?.name;
    return isLoop(each) || (is(each, 'SwitchStatement') && is(node, 'BreakStatement'));
  };
  return !contains(closest(jump, isTarget)?.node, loop);
}

/** The tests of the `if` statements between these places and `outer`. */
function testsAround(places: readonly IndexedPath[], outer: IndexedPath): readonly IndexedPath[] {
  const tests = new Set<IndexedPath>();
  for (const place of places)
    for (let at = place; at !== outer; at = at.parent!) if (is(at.node, 'IfStatement')) tests.add(childOf(at, at.node.test));
  return [...tests];
}

/** The callback of `setInterval`, or the function that passes itself to a timer. */
function repeatedFunctionOf(call: IndexedPath<CallNode>, walk: Walk): IndexedPath<FunctionNode> | undefined {
  const timer = lastSegment(call.node.callee)?.name;
  if (timer !== 'setInterval' && timer !== 'setTimeout' && timer !== 'setImmediate') return undefined;
  const [first] = call.node.arguments;
  if (first === undefined) return undefined;
  const callback = innermost(childOf(call, first));
  if (timer === 'setInterval' && isFunction(callback.node)) return callback as IndexedPath<FunctionNode>;
  const name = calledNameOf(callback.node);
  if (name === undefined) return undefined;
  const hasName = ({ node, parent }: IndexedPath<FunctionNode>): boolean =>
    nameOfNode(node, parent!.node, walk.source).split('.').at(-1) === name;
  if (timer === 'setInterval') return walk.bindings.values.get(name)?.length === 1 ? walk.tree.all('Function').find(hasName) : undefined;
  let around = call.owner;
  while (around !== undefined && !hasName(around)) around = around.owner;
  return around;
}

/** `poll` for `poll`, `this.poll.bind(this)` and `() => this.poll()`. */
function calledNameOf(callback: Node): string | undefined {
  const body = is(callback, 'ArrowFunctionExpression') ? unwrap(callback.body!) : undefined;
  if (is(body, 'CallExpression')) return lastSegment(body.callee)?.name;
  const callee = is(callback, 'CallExpression') ? callback.callee : undefined;
  return lastSegment(is(callee, 'MemberExpression') && lastSegment(callee)?.name === 'bind' ? callee.object : callback)?.name;
}

function probeTimer(call: IndexedPath<CallNode>, repeated: IndexedPath<FunctionNode>, reader: ConditionReader, walk: Walk): void {
  const { tree } = walk;
  const isInterval = lastSegment(call.node.callee)?.name === 'setInterval';
  const clears = ({ node }: IndexedPath<CallNode>): boolean => /^clear(?:Interval|Timeout)$/.test(lastSegment(node.callee)?.name ?? '');
  const ends = isInterval ? inSubtree(tree.all('CallExpression'), repeated).filter(clears) : [call];
  if (ends.length === 0) return;
  const returns = inSubtree(tree.all('ReturnStatement'), repeated).filter(({ owner }) => owner === repeated);
  const { operands, isOpaque } = reader.read(testsAround([...ends, ...returns], repeated), { code: repeated, probe: call });
  if (operands.size === 0 && !isOpaque) return;
  // Nothing reads the condition between the test and the next timer.
  const canMissChange = !isInterval && (call.owner !== repeated || repeated.node.async === true);
  const open = `${G}.loops.timer(\0,${argumentsOf({ operands, isOpaque: isOpaque || canMissChange })},`;
  wrapExpression(call.node, open, [walk.edits.site('call', 'loop', call.node)], walk);
}

function argumentsOf({ operands, isOpaque }: Conditions): string {
  return `()=>[${[...operands].join()}],${Number(isOpaque)}`;
}
