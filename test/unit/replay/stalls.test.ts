// What had to wait during a stall.

import { describe, expect, it } from 'vitest';
import { findStalls } from '../../../src/analysis/rules/event-loop-blocked/findStalls.ts';
import type { Trace } from '../../../src/model/trace/trace.ts';
import { codeOf, spanKinds } from '../../../src/model/vocabulary.ts';
import { replay } from '../../../src/replay/replay.ts';
import { segmentOf, testManifest } from '../../support/recordStream.ts';

const stall = codeOf(spanKinds, 'stall');

/** A stall in a callback that a server has caused. `clients`: number of connections before. `name`: the main script. */
function stallServer(clients: number, name = 'server.js'): Trace {
  const server = 7;
  const callback = 8;
  return replay(testManifest, [
    segmentOf({ name }, (records) => {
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
}

describe('a stall', () => {
  it('delays an open server that has clients', () => {
    expect(stallServer(1).spans.delayed[0]).toBeGreaterThanOrEqual(0);
  });

  it('does not delay a server that has no clients yet', () => {
    expect(stallServer(0).spans.delayed[0]).toBe(-1);
  });

  it('is not a finding in a dev server unless user code has caused it', () => {
    expect(['server.js', 'vite'].map((name) => findStalls(stallServer(1, name)).length)).toEqual([1, 0]);
  });
});
