// The prediction in the details of a wait.

import { expect, it } from 'vitest';
import { waitsOf } from '../../../src/model/trace/taskHistory.ts';
import type { Trace } from '../../../src/model/trace/trace.ts';
import { sourceOfTrace } from '../../support/sourceOfTrace.ts';
import { traceFromText } from '../../support/traceFromText.ts';

const sleep = (n: number): string =>
  `promise(p${n}) init(t${n},Timeout) await(f,p${n}) ${' '.repeat(40_000)} before(t${n}) settle(p${n}) after(t${n}) resume(f)`;
const drawing = `A: enter(f) ${sleep(1)} ${sleep(2)} exit(f) exit`;
const detailOf = async (trace: Trace): Promise<string> =>
  (await sourceOfTrace(trace).detail({ kind: 'wait', index: waitsOf(trace, 1)[0] })).plain;

it('the details of a wait say what halving it, and all waits at its line, would save', async () => {
  expect(await detailOf(traceFromText(drawing, { atNs: 1e8, code: 0, signal: null }))).toContain(
    'if half as long: the run would end 20.0 ms earlier; with all 2 waits at this line, the run would end 40.0 ms earlier',
  );
});

it('there is no prediction for a run that was stopped', async () => {
  expect(await detailOf(traceFromText(drawing, { atNs: 1e8, code: null, signal: 'SIGINT' }))).not.toContain('if half as long');
});
