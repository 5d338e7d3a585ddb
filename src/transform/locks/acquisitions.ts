// Recognizes `await pool.acquire()` and similar calls by the release or the disposal that belongs to them in the same function.

import { entryOf } from '../../model/entryOf.ts';
import type { FactProbe } from '../../model/source/factProbes.ts';
import { isWord, namesMutex, startsWithWord } from '../../model/words.ts';
import { consumerOf } from '../paths.ts';
import { isDisposeMethod } from '../resources.ts';
import { type CallNode, is, isFunction, type Node, unwrap } from '../syntax.ts';
import { type IndexedPath, inSubtree } from '../treeIndex.ts';
import type { Walk } from '../walk.ts';
import { type Disposer, disposerOf, findRegistrations } from './disposers.ts';
import { type Awaited, type FunctionIndex, findVariableUses, type VariableUses } from './functionIndex.ts';
import { isPool, needsRelease, planLease } from './leases.ts';
import { addLockSite, cluesOf, describeCall, type LockCall, methodOf } from './lockCall.ts';
import { planProbe } from './lockProbes.ts';
import { pathToRequestedLock, planReceiver } from './receivers.ts';

interface Call extends LockCall {
  readonly isNested: boolean;
  /** Whether it is in the middle of an optional chain. */
  readonly isChained: boolean;
}

/** In pre-order. */
type Calls = readonly IndexedPath<CallNode>[];

/** These end a hold too, but don't show that something is a lock. */
const discards = (method: string): boolean => isWord(method, 'discard') || method.startsWith('return');
const usesPool = /^(?:query|execute|end|drain)$/;
/** Limits the search for releases in generated code. */
const maxPairs = 1e6;

type OwnMethods = Readonly<Record<'acquiring' | 'releasing', ReadonlySet<string>>>;

const maxMethodLength = 600;
const methodsByWalk = new WeakMap<Walk, OwnMethods>();

export function planAcquisitions(functions: readonly FunctionIndex[], calls: Calls, walk: Walk): void {
  let handedOver: ReadonlySet<string> | undefined;
  const isHandedOver = (call: LockCall): boolean => {
    handedOver ??= findHandedOver(functions, calls, walk);
    return handedOver.has(ownerOf(call));
  };
  const pools = findPools(functions, walk);
  for (const index of functions) planFunction(index, inSubtree(calls, index.root), isHandedOver, pools, walk);
}

/** The locks that some function releases without acquiring them, as `commit` does after `begin`. */
function findHandedOver(functions: readonly FunctionIndex[], allCalls: Calls, walk: Walk): ReadonlySet<string> {
  const releasing = allCalls.filter(({ node }) => releases(methodOf(node), walk));
  const calls = releasing.map(({ node }) => describeCall(node, walk));
  const unpaired = new Map(calls.filter(({ receiver }) => receiver !== null).map((call) => [call.node, ownerOf(call)]));
  for (const index of unpaired.size === 0 ? [] : functions) {
    const awaited = new Set(index.awaits.map(({ call }) => ownerOf(describeCall(call, walk))));
    for (const { node } of inSubtree(releasing, index.root)) if (awaited.has(unpaired.get(node)!)) unpaired.delete(node);
  }
  return new Set(unpaired.values());
}

/** The objects from which the file takes something that it releases, as in `client = await db.connect()` with `client.release()`. */
function findPools(functions: readonly FunctionIndex[], walk: Walk): ReadonlySet<string> {
  const taken = functions.flatMap(({ awaits }) => awaits.filter(({ handle }) => handle !== ''));
  const lends = ({ call, handle }: Awaited): boolean => {
    const method = methodOf(call);
    return /^(?:acquire|getConnection)$/.test(method) || (method === 'connect' && walk.source.includes(`${handle}.release(`));
  };
  return new Set(taken.filter(lends).map(({ call }) => ownerOf(describeCall(call, walk))));
}

function ownerOf({ text, method }: LockCall): string {
  return text.slice(0, -method.length);
}

function planFunction(
  index: FunctionIndex,
  calls: Calls,
  isHandedOver: (call: LockCall) => boolean,
  pools: ReadonlySet<string>,
  walk: Walk,
): void {
  if (index.awaits.length * calls.length > maxPairs) return;
  const handles = new Set(index.awaits.map(({ handle }) => handle));
  const mayRelease = (method: string): boolean => releases(method, walk) || discards(method) || handles.has(method);
  const candidates = calls
    .filter(({ node }) => mayRelease(methodOf(node)) || isDisposeMethod(node.callee))
    .map((path) => ({
      ...describeCall(path.node, walk),
      isNested: (path.owner ?? walk.tree.root) !== index.root,
      isChained: is(consumerOf(path).node, 'OptionalMemberExpression', 'OptionalCallExpression'),
    }));
  let found: VariableUses | undefined;
  const variables = (): VariableUses => (found ??= findVariableUses(index, walk.tree));
  const registrations = findRegistrations(index.root, walk.tree);
  for (const awaited of index.awaits) {
    if (walk.isLibrary(awaited.node) || awaited.call.arguments.some((each) => is(each, 'ArrowFunctionExpression'))) continue;
    const call = describeCall(awaited.call, walk);
    const own = candidates.filter((each) => each.node !== call.node && isRelease(each, call, awaited.handle, walk));
    const releasing = own.map(({ node }) => node);
    const disposer = disposerOf(awaited, releasing, registrations, walk.tree);
    const isDisposedLock =
      disposer !== undefined && (own.some(({ method }) => releases(method, walk)) || takesLock(call, awaited.handle, walk));
    if (usesPool.test(call.method) && (isPool(call) || pools.has(ownerOf(call)))) planUse(call, walk);
    else if (isDisposedLock) planDisposedLock(call, awaited, own, disposer, walk);
    else if (areReleasesKnown(call, awaited, own, variables, walk) && !(awaited.handle === '' && isHandedOver(call)))
      planAcquisition(call, awaited, own, walk);
    else planLease(call, call.node, awaited.node, walk);
  }
}

function isRelease({ node, method, receiver }: Call, acquire: LockCall, handle: string, walk: Walk): boolean {
  const { source } = walk;
  // `const leave = await enter(); leave();`
  const isBare = node.arguments.length + acquire.node.arguments.length === 0;
  if (receiver === null && method === handle) return handle !== '' && (isBare || releases(handle, walk) || acquires(acquire.method, walk));
  if (!releases(method, walk) && !discards(method) && !isDisposeMethod(node.callee)) return false;
  const textOf = (part: Node | null | undefined): string => (part ? source.slice(unwrap(part).start, unwrap(part).end) : '');
  const argument = textOf(node.arguments[0]);
  if (handle !== '' && (textOf(receiver) === handle || argument === handle)) return true;
  const key = textOf(acquire.node.arguments[0]);
  const isSameLock = textOf(receiver) === textOf(acquire.receiver) && (argument === '' || key === '' || argument === key);
  return isSameLock && acquires(acquire.method, walk) && releases(method, walk);
}

/** A release that has no probe would look like a leak. A probe inside an optional chain would end that chain. */
function areReleasesKnown(
  call: LockCall,
  { handle, isLocal }: Awaited,
  own: readonly Call[],
  variables: () => VariableUses,
  walk: Walk,
): boolean {
  const mustRelease = (call.method === 'acquire' || (call.method !== 'lock' && needsRelease(call))) && handle !== '' && isLocal;
  if (own.length === 0 && !mustRelease) return false;
  if (variables().escaped.has(handle) || own.some(({ isChained }) => isChained)) return false;
  const isPassed = variables().passed.has(handle);
  if (own.some(({ method, receiver }) => receiver === null && method === handle)) return !isPassed;
  if (own.some(({ method }) => releases(method, walk))) return true;
  if (own.some(({ node }) => isDisposeMethod(node.callee)) && takesLock(call, handle, walk)) return true;
  return mustRelease && !isPassed;
}

/** Files and timers are disposed too, so only the names show that a disposable result is a lock. */
function takesLock(call: LockCall, handle: string, walk: Walk): boolean {
  if (call.method === 'connect') return needsRelease(call);
  return acquires(call.method, walk) || needsRelease(call) || namesMutex(`${cluesOf(call)} ${handle}`);
}

/** The disposal releases the lock on every path, so it doesn't matter whether `own` has all earlier releases. */
function planDisposedLock(call: LockCall, { node, handle }: Awaited, own: readonly Call[], disposer: Disposer, walk: Walk): void {
  const hasResult = handle !== '' || own.length === 0;
  const path = pathToRequestedLock(call, hasResult || own.some((release) => release.node.arguments.length > 0), walk);
  if (path === null) return;
  const site = addLockSite(call, node, walk, disposer.isStack ? { releasesAll: true } : {});
  planRequest(call, node, site, path, 'lockGranted', walk);
  if (is(disposer.node, 'CallExpression')) planProbe(disposer.node, 'lockReleased', site, '', walk);
  else entryOf(walk.disposedLocks, disposer.node, () => []).push(site);
  const early = disposer.isStack ? [] : own.filter(({ isNested, isChained }) => !isNested && !isChained);
  for (const release of early) planProbe(release.node, 'lockReleased', site, '', walk);
}

function planAcquisition(call: LockCall, { node, handle }: Awaited, own: readonly Call[], walk: Walk): void {
  const path = pathToRequestedLock(call, handle !== '' || own.some((release) => release.node.arguments.length > 0), walk);
  if (path === null) return;
  const site = addLockSite(call, node, walk);
  planRequest(call, node, site, path, own.some(({ isNested }) => isNested) ? 'lockGrantedToCallback' : 'lockGranted', walk);
  for (const release of own) planProbe(release.node, 'lockReleased', site, '', walk);
}

function planRequest(call: LockCall, wait: Node, site: number, path: string, grant: FactProbe, walk: Walk): void {
  planReceiver(call, site, 'request', walk);
  planProbe(call.node, 'lockRequested', site, path, walk);
  planProbe(wait, grant, site, '', walk);
}

function planUse(call: LockCall, walk: Walk): void {
  const path = pathToRequestedLock(call, false, walk);
  if (path === null) return;
  const site = addLockSite(call, call.node, walk);
  planReceiver(call, site, 'request', walk);
  planProbe(call.node, 'poolUsed', site, path, walk);
}

// Decides whether a method acquires or releases a lock: by its verb, or by its code if that is in the same file.

function acquires(method: string, walk: Walk): boolean {
  if (isWord(method, 'enter') || method.endsWith('Lock') || startsWithWord(method, 'acquire')) return true;
  return entryOf(methodsByWalk, walk, () => findOwnMethods(walk)).acquiring.has(method);
}

function releases(method: string, walk: Walk): boolean {
  if (isWord(method, 'leave') || method.endsWith('Unlock') || startsWithWord(method, 'release')) return true;
  return entryOf(methodsByWalk, walk, () => findOwnMethods(walk)).releasing.has(method);
}

/** One adds the resolver of a promise to a list, and the other takes the first one out. With parameters, they would pass items. */
function findOwnMethods({ source, bindings }: Walk): OwnMethods {
  const methods = [...(source.includes('.shift()') ? bindings.values : [])].flatMap(([name, [value]]) => {
    if (!isFunction(value!) || value.params.length > 0 || value.end - value.start > maxMethodLength) return [];
    const code = source.slice(value.start, value.end);
    const joined = /\bPromise\b/.test(code) ? /([\w$#]+)\.push\(/.exec(code)?.[1] : undefined;
    return { name, joined, served: /([\w$#]+)\.shift\(\)/.exec(code)?.[1] };
  });
  const [joined, served] = [new Set(methods.map((each) => each.joined)), new Set(methods.map((each) => each.served))];
  const namesOf = (found: typeof methods): ReadonlySet<string> => new Set(found.map(({ name }) => name));
  return {
    acquiring: namesOf(methods.filter((each) => each.joined && !each.served && served.has(each.joined))),
    releasing: namesOf(methods.filter((each) => each.served && !each.joined && joined.has(each.served))),
  };
}
