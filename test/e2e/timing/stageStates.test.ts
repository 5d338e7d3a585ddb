// The tracer records which streams are piped together, and when each is busy or held up by the next.

import { expect, it } from 'vitest';
import { observationsOf } from '../../../src/analysis/observations.ts';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { recordSource } from '../support/record.ts';

const source = `import { Readable, Transform, Writable } from 'node:stream';
const options = { objectMode: true, highWaterMark: 1 };
const rows = Readable.from([1, 2, 3, 4, 5, 6], options);
const parse = new Transform({ ...options, transform(row, _, done) { done(null, row); } });
const save = new Writable({ ...options, write(row, _, done) { setTimeout(done, 10); } });
rows.pipe(parse).pipe(save);`;

it('a slow last stage is busy, and holds up the one before it', async () => {
  const { trace } = loadTrace((await recordSource('rows.mjs', source)).trace);
  const pipe = observationsOf(trace, 'streamPiped').at(-1);
  const statesOf = (id: number) => observationsOf(trace, 'stageState').flatMap(({ thing, state }) => (thing === id ? [state] : []));
  expect([statesOf(pipe.thing), statesOf(pipe.target)]).toEqual([expect.arrayContaining(['held']), expect.arrayContaining(['busy'])]);
});
