// What had to wait during a stall.

import { describe, expect, it } from 'vitest';
import { codeOf, spanKinds } from '../../../src/model/vocabulary.ts';
import { replay } from '../../../src/replay/replay.ts';
import { segmentOf, testManifest } from '../../support/recordStream.ts';

const stall = codeOf(spanKinds, 'stall');

/** Whether a server counts as delayed by a stall in a callback that it caused. `clients`: number of connections before. */
function isServerDelayed(clients: number): boolean {
  const server = 7;
  const callback = 8;
  const { spans } = replay(testManifest, [
    segmentOf({}, (records) => {
      records.string('TCPSERVERWRAP');
      records.string('TickObject');
      records.string('TCPWRAP');
      records.asyncInit(1e6, server, 1, 1);
      records.asyncInit(2e6, callback, 2, server);
      for (let client = 0; client < clients; client++) records.asyncInit(3e6, 9 + client, 3, server);
      records.asyncBefore(4e6, callback);
      records.asyncAfter(84e6, callback);
      records.span(85e6, stall, 81e6, 80e6, '');
      records.end(90e6, 0, 0);
    }),
  ]);
  return spans.delayed[0] >= 0;
}

describe('a stall', () => {
  it('delays an open server that has clients', () => {
    expect(isServerDelayed(1)).toBe(true);
  });

  it('does not delay a server that has no clients yet', () => {
    expect(isServerDelayed(0)).toBe(false);
  });
});
