// The steps that `steps` draws for a race between variables.

import { expect, it } from 'vitest';
import { runCliHere } from '../../e2e/support/runCliHere.ts';
import { storedRun } from '../../support/storedRuns.ts';

const files = {
  'cell.mjs': `const cell = { value: [] };
    export const look = () => cell.value;
    export const place = (value) => { cell.value = value; };`,
  'main.mjs': `import { look, place } from './cell.mjs';
    const wait = () => new Promise((wake) => setImmediate(wake));
    async function job(n) { const old = look(); await wait(); place([...old, n]); }
    await Promise.all([job(1), job(2)]);`,
};

it('draws both reads of a race before both writes', async () => {
  const trace = await storedRun({ files, args: ['--variables', 'main.mjs'] });
  const { stdout } = await runCliHere(process.cwd(), 'steps', '--finding=1', trace);
  expect(stdout.match(/(?:reads|writes)(?= cell.value(?!:))/g)).toEqual(['reads', 'reads', 'writes', 'writes']);
});
