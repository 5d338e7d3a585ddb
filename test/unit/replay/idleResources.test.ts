// Thousands of resources without a callback are stored as columns, which must not affect their tasks.

import { expect, it } from 'vitest';
import { outcomes } from '../../../src/model/vocabulary.ts';
import { replay } from '../../../src/replay/replay.ts';
import { segmentOf, testManifest } from '../../support/recordStream.ts';

it('timers and handles keep their creation and can end, however many were created after them', () => {
  const [timeout, socket] = [1, 2];
  const [fired, cancelled, reused, handle, firstOther] = [10, 11, 12, 13, 20];
  const { tasks } = replay(testManifest, [
    segmentOf({}, (records) => {
      records.string('Timeout');
      records.string('TCPWRAP');
      for (const id of [fired, cancelled, reused]) records.asyncInit(id, id, timeout, 0);
      records.asyncInit(handle, handle, socket, 0);
      for (let id = firstOther; id < 2500; id++) records.asyncInit(100, id, timeout, 0);
      records.asyncInit(200, reused, timeout, 0);
      for (const id of [cancelled, reused, reused]) records.asyncCancel(300, id);
      for (const id of [fired, handle]) {
        records.asyncBefore(400, id);
        records.asyncAfter(400, id);
      }
      records.end(500, 0, 0);
    }),
  ]);
  const outcomeOf = (createdNs: number): string => outcomes[tasks.outcome[tasks.createdNs.toArray().indexOf(createdNs)]!]!;
  expect([fired, cancelled, reused, 200, handle].map(outcomeOf)).toEqual(['finished', 'cancelled', 'pending', 'cancelled', 'finished']);
});
