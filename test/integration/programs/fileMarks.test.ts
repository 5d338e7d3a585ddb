// The limit of the marks of files.

import { expect, it } from 'vitest';
import { record } from '../../e2e/support/record.ts';
import { exportLines } from '../../e2e/support/runs.ts';
import { nodes } from '../../support/nodes.ts';

it.each(nodes)('a thread records a burst of 20,000 file marks, and then 500 a second, under Node $version', async ({ path }) => {
  const code = "for (let n = 0; n < 40_000; n++) require('node:fs').readFileSync('handOvers.mjs'.replace('mjs', 'txt'), 'utf8')";
  const script = `process.chdir(require('node:fs').mkdtempSync(require('node:os').tmpdir() + '/many-')); require('node:fs').writeFileSync('handOvers.txt', ''); ${code}`;
  const traced = await record(['--', path, '-e', script], { node: path });
  expect({ stderr: traced.stderr, code: traced.code }).toEqual({ stderr: '', code: 0 });
  const marks = exportLines(traced.trace).filter(({ mark }) => mark === 'fs.write' || mark === 'fs.read');
  const seconds = (marks.at(-1).timeNs - marks[0].timeNs) / 1e9;
  expect(marks.length).toBeGreaterThanOrEqual(20_000);
  expect(marks.length).toBeLessThanOrEqual(20_010 + 500 * seconds);
});
