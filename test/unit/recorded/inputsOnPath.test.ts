// The critical path names a call by its inputs in a trace with values.

import { expect, it } from 'vitest';
import { withInputsOnPath } from '../../../src/analysis/calls/callInputs.ts';
import { traceOfRun } from '../../support/storedRuns.ts';

const source = `async function travel(city) {
  for (let day = 0; day < 10; day++) await new Promise((done) => setTimeout(done, 20));
}
await travel('Rome');`;

it('a line of the critical path is named by the call that has spent its time', async () => {
  const trace = await traceOfRun({ files: { 'app.mjs': source }, args: ['--variables', 'app.mjs'] });
  const line = { file: `${trace.header.cwd}/app.mjs`, line: 2, column: 1 };
  expect(withInputsOnPath(trace, 'waiting in travel', line)).toBe("waiting in travel('Rome')");
});
