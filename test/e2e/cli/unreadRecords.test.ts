// What the commands say about a trace that has too many rows to be read completely.

import { expect, it } from 'vitest';
import { denseKinds } from '../../support/dense/denseKinds.ts';
import { denseTrace } from '../../support/dense/denseTrace.ts';
import { makeFolder } from '../../unit/cli/commandLine.ts';
import { lazily } from '../support/inTurn.ts';
import { runCliHere } from '../support/runCliHere.ts';

const trace = lazily(() => denseTrace(denseKinds.mark['unhandled rejections']!, 600_000));
const makeTrace = (): string => makeFolder({ 'a.ctrace': trace() });

it('export warns that records were not read', async () => {
  const { stderr, code } = await runCliHere(makeTrace(), 'export', 'a.ctrace', '--format', 'ndjson', '-o', 'a.ndjson');
  expect({ stderr, code }).toEqual({ stderr: expect.stringContaining('warning: a.ctrace: only a part of the records was read'), code: 0 });
});

it('diff does not claim to have compared all of both runs', async () => {
  const { stdout } = await runCliHere(makeTrace(), 'diff', 'a.ctrace', 'a.ctrace', '--json');
  expect(JSON.parse(stdout).missing).toContain('Only a part of A was recorded or loaded, so events may be matched wrongly.');
});
