// An error within the tracer is reported once for each feature, and does not reach the program.

import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { runWithChangedTracer } from '../support/changedTracer.ts';
import { rejectTracerFailures } from '../support/runs.ts';

const failuresIn = (trace) =>
  Array.from(readFileSync(trace, 'latin1').matchAll(/Tracing of ([\w ]+) failed in this thread: TypeError: planted/g), ([, name]) => name);

it.each([
  ['the start', 'start(tracer); plant();'],
  ['a listener', 'return { ...start(tracer), afterActivity: plant, beforeEnd: plant };'],
])('an error in %s of each feature is in the trace', async (_, body) => {
  const planted = `
const plant = () => { throw new TypeError('planted'); };
globalThis.featureNames = features.map(({ name }) => name);
for (const feature of features) { const { start } = feature; feature.start = (tracer) => { ${body} }; }`;
  const source = 'setTimeout(() => console.log(JSON.stringify(featureNames)), 50);';
  const { code, stdout, trace } = await runWithChangedTracer((bundle) => bundle + planted, source);
  expect([code, failuresIn(trace)]).toEqual([0, JSON.parse(stdout)]);
  expect(failuresIn(trace)).toContain('missed events');
});

it('an error below a wrapper or a probe is under what is missing, and fails a test', async () => {
  const plant = (bundle) => bundle.replaceAll(/\b(?:checkListener|calling)\([\w,]*\)\{/g, "$&throw new TypeError('planted');");
  const source = `setTimeout(() => {}, 1);
new (require('node:events'))().on('ready', () => console.log('heard')).emit('ready');`;
  const { code, stdout, stderr, trace } = await runWithChangedTracer(plant, source);
  expect([code, stdout, failuresIn(trace).sort()]).toEqual([0, 'heard\n', ['calls', 'missed events']]);
  expect(stderr).toContain('missing: Tracing of missed events failed in this thread: TypeError: planted');
  expect(() => rejectTracerFailures(trace)).toThrow('planted');
});

it('an error before the features start is under what is missing', async () => {
  const plant = (bundle) => bundle.replace('new BusyTurns(', "new (function(){throw new TypeError('planted')})(");
  const { code, stdout, stderr } = await runWithChangedTracer(plant, "setTimeout(() => console.log('ran'), 100);");
  expect([code, stdout, stderr.match(/missing: Tracing of .* failed/g)]).toEqual([0, 'ran\n', ['missing: Tracing of the start failed']]);
});
