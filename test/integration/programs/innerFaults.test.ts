// Late messages between instances, over further transports.

import { expect, it } from 'vitest';
import type { Fault } from '../../../src/model/schedule/faults.ts';
import { count, late, simulate } from '../../e2e/support/innerNodes.ts';

it.each<[string, string, Fault, string]>([
  ['a message that is sent while its queue is emptied can be late', 'pumped echo', { ...late, when: count(4) }, '1 2 3 later 4'],
  ['a late message is overtaken if the delays vary', 'varying', late, '1 3 later 2'],
  ['a late call still gives its result to a transport that returns it', 'awaited', late, '1 later 2 3'],
  ['a late call of an async method still gives its result', 'awaitedAsync', late, '1 later 2 3'],
])('%s', async (_, transport, fault, printed) => {
  expect(await simulate(`instances.cjs ${transport}`, [fault])).toMatchObject({ printed, doubts: [] });
});
