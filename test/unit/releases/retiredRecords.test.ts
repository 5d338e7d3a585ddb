// The records of format 1 that format 2 has replaced: what a reader makes of them, and that the export still has their fields.

import { describe, expect, it } from 'vitest';
import { exportNdjson } from '../../../src/interchange/ndjson.ts';
import { firstObservationKinds, firstSiteKinds, retiredRecords } from '../../../src/model/olderLayouts/retiredRecords.ts';
import { ByteWriter } from '../../../src/model/wire/byteWriter.ts';
import { replay } from '../../../src/replay/replay.ts';
import { recordedBytes, testManifest } from '../../support/recordStream.ts';

type Field = number | string;

/** All numbers here encode the same as a byte and as an unsigned integer, or are the latter. */
function frameOf(opcode: number, ...fields: readonly Field[]): { payload: Uint8Array } {
  const output = new ByteWriter(4096);
  for (const field of [opcode, ...fields]) typeof field === 'string' ? output.text(field) : output.unsigned(field);
  return { payload: output.payload };
}

const file = (...sites: readonly (readonly [kind: string, name: string])[]) =>
  frameOf(3, '/app/a.ts', sites.length, ...sites.flatMap(([kind, name], at) => [firstSiteKinds.indexOf(kind), name, at + 1, 1]));

/** Each record is in a frame of its own, so that facts which were spread over several records cross frames. */
const traceOf = (...frames: readonly { payload: Uint8Array }[]) =>
  replay(testManifest, [{ frames: [{ payload: recordedBytes({}, () => {}) }, ...frames], cutBytes: 0 }]);

describe('format 1', () => {
  it.each([
    ['await', 'f', ['loop step', 'db.get'], { step: 'loop step', callee: 'db.get' }],
    ['await', 'f', ['awaited callback API', 'a.pipe'], { use: 'awaited callback API', callee: 'a.pipe' }],
    ['call', 'Promise', ['awaited event', 'ready'], { builtin: 'Promise', event: 'ready' }],
    ['call', 'timers.setInterval', ['timer callback', 'poll'], { builtin: 'setInterval', callback: 'poll' }],
    ['destructured', 'load', ['caller', 'main'], { use: 'destructured', caller: 'main' }],
    ['named callback', 'list.forEach(db.save)', ['await', 'f'], { use: 'named callback', passedTo: 'list.forEach', callback: 'db.save' }],
    ['async function', "lines.on('line', async …)", ['await', 'f'], { passedTo: 'lines.on', event: 'line' }],
  ] as const)('has the facts of the site %s %s in its name and in the next site', (kind, name, next, facts) => {
    const { sources } = traceOf(file([kind, name], next));
    expect(sources.count).toBe(3);
    expect(sources.facts[1]).toEqual({ kind: expect.any(Number), name, line: 1, column: 1, ...facts });
  });

  const rows = [
    ['firstAccess', 1, 1, 5, ''],
    ['otherWrite', 2, 1, 9, ''],
    ['secondAccess', 1, 0, 3, ''],
    ['firstAccess', 2, 0, 7, ''],
    ['secondAccess', 1, 0, 1, ''],
    ['ignoredPromise', 1, 2, 3, ''],
    ['foreignContext', 1, 0, 3, ''],
    ['stallFrame', 1, 40, 0, 'parse'],
    ['errorFrame', 1, 0, 2, ''],
    ['handlesOpen', 1, 4, 5, '5432'],
    ['handlesOpen', 2, 4, 5, ''],
    ['connectionFailed', 1, 80 * 2 ** 16 + 50_000, 0, 'EPIPE'],
    ['firstAnswer', 2, 0, 0, ''],
    ['secondAnswer', 1, 0, 0, ''],
    ['lockRequested', 1, 6, 0, ''],
    ['unansweredRequest', 1, 2, 31, ''],
    ['obstacleCleared', 1, 2, 1, ''],
    ['unheardEvent', 2, 0, 0, ''],
    ['lateListener', 1, 0, 0, ''],
    ['omittedRequests', 1, 98, 2, ''],
  ] as const;
  const observed = () =>
    traceOf(
      file(['access', 'a'], ['access', 'b']),
      ...rows.map(([kind, ...fields]) => frameOf(retiredRecords.observation.opcode, 1e6, firstObservationKinds.indexOf(kind), ...fields)),
    );

  it('has one observation for a fact that took several rows', () => {
    const { observations } = observed();
    expect(observations).toHaveLength(rows.length - 5);
    expect(observations[0]).toMatchObject({ access: 'act', firstSource: 1, firstNs: 2 ** 32 + 5, otherSource: 2, otherNs: 2 ** 32 + 9 });
    expect(observations[1]).toMatchObject({ access: 'storeUpdate', firstSource: 2, firstNs: 7, otherNs: 0 });
    expect(observations.flatMap((each) => (each.kind === 'handlesOpen' ? each.isCaller : []))).toEqual([false, true]);
  });

  it('is exported with the named fields', () => {
    const lines = [...exportNdjson(observed())].map((line) => JSON.parse(line)).filter(({ type }) => type === 'observation');
    expect(lines.map(({ kind }) => kind)).toEqual(observed().observations.map(({ kind }) => kind));
    expect(lines.find(({ kind }) => kind === 'connectionFailed')).toMatchObject({ serverPort: 80, clientPort: 50_000, errorCode: 'EPIPE' });
  });
});
