// An answer that a library passes on in a later callback gets a call only if no other one can be meant.

import { expect, it } from 'vitest';
import type { UserCall } from '../../../src/model/trace/commands.ts';
import { type Delivery, pairAnswers } from '../../../src/replay/thread/deliveries.ts';

const ann: UserCall = { task: 1, wait: 1 };
const bob: UserCall = { task: 2, wait: 2 };

interface Read {
  readonly settles?: readonly UserCall[];
  readonly readsBetween?: readonly Delivery[];
  readonly writer?: UserCall;
  readonly role?: 'read' | 'connect';
}

function read({ settles = [], readsBetween = [], writer, role = 'read' }: Read): Delivery {
  const command = { settle: -1, answered: null, asker: null, writer: writer ?? null, role, sentNs: 10 };
  const deferred = settles.map((call, event) => ({ event, createdNs: 5, creator: call.task, call, calledNs: 5, readsBetween }));
  const seen = { settled: [], deferred, resumed: null, knowsEnd: true, isOver: true, isLastPartial: false };
  return { task: 0, slice: 0, timeNs: 20, answers: 1, commands: new Map([[0, command]]), ...seen };
}

it.each<[string, Read, UserCall | undefined]>([
  ['is unknown if the promises of two calls settle', { settles: [ann, bob] }, undefined],
  ['is its writer if that is one of them', { settles: [ann, bob], writer: bob }, bob],
  ['is unknown if another read may have been handled in the same callback', { settles: [bob], readsBetween: [read({})] }, undefined],
  ['is known if the other read has a callback of its own', { settles: [ann], readsBetween: [read({ settles: [bob] })] }, ann],
  ['is known if the other read is a handshake', { settles: [ann], readsBetween: [read({ role: 'connect' })] }, ann],
])('the call of a deferred answer %s', (_, given, call) => {
  const delivery = read(given);
  pairAnswers(delivery);
  expect(delivery.commands.get(0)!.answered?.task).toBe(call?.task);
});
