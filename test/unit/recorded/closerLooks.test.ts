// Traces of level `watch` with its usual thresholds. On a busy machine, any callback of a live run can stall and start a closer look.

import { expect, it } from 'vitest';
import { criticalPath } from '../../../src/analysis/path/criticalPath.ts';
import { exportLines } from '../../e2e/support/runs.ts';
import { neverNs } from '../../support/anySpeed.ts';
import { programFiles, storedRun, traceOfRun } from '../../support/storedRuns.ts';

it.each(['ports.mjs', 'ipc.mjs', 'http.mjs'])('the messages of %s start no closer look, and all have both ends', async (file) => {
  const lines = exportLines(await storedRun({ files: programFiles('transports', file, 'edges.mjs'), args: ['--level=watch', file] }));
  expect(lines[0].level).toBe('watch');
  // The further parts of an HTTP message have no name.
  const messages = lines.filter(({ type, transport, name }) => type === 'message' && (transport !== 'http' || name !== ''));
  expect(new Set(messages.map(({ reason }) => reason))).toEqual(new Set(['none']));
});

it('a thread under load samples its calls, and takes no closer look', async () => {
  const files = programFiles('levels', 'loaded.mjs', 'waits.mjs');
  const lines = exportLines(await storedRun({ files, args: ['--level=watch', 'loaded.mjs'] }));
  expect([lines[0].level, lines.find(({ kind }) => kind === 'watch')?.name]).toEqual(['watch', 'sampled']);
});

it('the critical path has no wait for a callback that was scheduled at level watch and runs in a closer look', async () => {
  const source = 'setTimeout(() => { for (const start = Date.now(); Date.now() - start < 250; ); setTimeout(() => {}, 300); }, 50);';
  const trace = await traceOfRun({ files: { 'app.cjs': source }, args: ['--level=watch', 'app.cjs'], thresholds: { lookNs: neverNs } });
  expect(trace.header.level).toBe('mixed');
  expect([...criticalPath(trace)].filter(({ what, name }) => what === 'waited' && name === 'callback')).toEqual([]);
});
