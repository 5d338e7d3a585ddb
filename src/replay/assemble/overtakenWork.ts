// Finds work that was still pending when the promise that waited for it settled. That is how every timeout looks, in any library.

import { taskCode } from '../../model/codes.ts';
import type { OvertakenWork } from '../../model/trace/promiseFacts.ts';
import { aggregateModes } from '../../model/vocabulary.ts';
import type { ThreadTasks } from '../thread/threadTasks.ts';
import type { ThreadPart } from './assembleMetadata.ts';

/** Between the promise and its subscription to the work, which may start inside of its executor. */
const maxPromisesBetween = 48;
const maxDerivations = 4;
const minLifetimeNs = 1e6;
/** Calls of async functions and other work have their own limits. */
const maxRows = 2000;

/** O(promises). */
export function findOvertaken({ replay: { state: thread } }: ThreadPart): readonly OvertakenWork[] {
  const { parent, owner, creator, createdNs, settledNs, settleEvent, length } = thread.promises;
  const [calls, others]: OvertakenWork[][] = [[], []];
  for (let promise = 1; promise < length; promise++) {
    const event = settleEvent[promise];
    if (event < 0 || parent[promise] !== 0 || owner[promise] >= 0 || settledNs[promise] - createdNs[promise] < minLifetimeNs) continue;
    const aggregate = thread.aggregates.get(promise);
    if (aggregate !== undefined && aggregateModes[aggregate.mode] !== 'race') continue;
    const subscription = aggregate === undefined ? subscriptionAfter(thread, promise) : promise;
    if (subscription === 0) continue;
    const members = aggregate?.members.slice(0, maxDerivations) ?? membersFrom(thread, promise, subscription);
    for (const member of members.filter((each) => settleEvent[each] < 0 || settleEvent[each] > event)) {
      if (aggregate === undefined && isResolvedWith(thread, member, promise)) continue;
      const work = callBehind(thread, member);
      const rows = work < 0 ? others : calls;
      if (rows.length < maxRows) rows.push({ work, creator: creator[promise], subscribedNs: createdNs[subscription], settleEvent: event });
    }
  }
  return calls.concat(others);
}

/**
 * Whether the reactions to `promise` have settled `member`. An async function without probes that returns a new promise looks like an
 * executor that subscribes to work, because its caller awaits it next.
 */
function isResolvedWith({ promises, tasks, events }: ThreadTasks, member: number, promise: number): boolean {
  let settled = member;
  for (let step = 0; step < maxDerivations && promises.settleEvent[settled] >= 0; step++) {
    const reaction = events.task[promises.settleEvent[settled]];
    if (tasks.kind[reaction] !== taskCode.promise) return false;
    settled = promises.parent[tasks.promise[reaction]];
    if (settled === promise) return true;
  }
  return false;
}

/** The next promise that the creator of this one has derived from another one; 0 if there is none. */
function subscriptionAfter({ promises, tasks }: ThreadTasks, promise: number): number {
  const { parent, creator, site, owner, length } = promises;
  for (let next = promise + 1; next < Math.min(length, promise + maxPromisesBetween); next++) {
    if (creator[next] === creator[promise]) {
      if (parent[next] !== 0 && parent[next] !== promise) return next;
      // The executor has returned.
      if (parent[next] === promise || (site[next] !== 0 && owner[next] < 0)) break;
    } else if (creator[next] < creator[promise] || tasks.createdNs[creator[next]] < promises.createdNs[promise]) break;
  }
  return 0;
}

/** A race in a library subscribes to its members one after another. They are older than its promise. */
function membersFrom({ promises: { parent, creator, length } }: ThreadTasks, promise: number, subscription: number): readonly number[] {
  const members = [parent[subscription]];
  for (let next = subscription + 1; next < Math.min(length, subscription + maxDerivations); next++) {
    if (creator[next] !== creator[promise] || parent[next] === 0 || parent[next] >= promise || members.includes(parent[next])) break;
    members.push(parent[next]);
  }
  return members;
}

function callBehind({ promises, tasks }: ThreadTasks, member: number): number {
  for (let promise = member, step = 0; promises.has(promise) && step < maxDerivations; promise = promises.parent[promise], step++)
    if (tasks.kind[promises.owner[promise]] === taskCode['async function']) return promises.owner[promise];
  return -1;
}
