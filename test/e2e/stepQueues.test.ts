// The law of steps: those of a generated program have its output in its order, each line with its queue.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { createRandom } from '../../src/model/schedule/random.ts';
import { nodes } from '../support/nodes.ts';
import { generateQueueProgram } from '../support/queuePrograms.ts';
import { byEffort } from '../support/thorough.ts';
import { record } from './support/record.ts';
import { runCliHere } from './support/runCliHere.ts';
import { makeFolder } from './support/runs.ts';

const { seed } = fc.readConfigureGlobal();
/** Small programs differ in how they start and end. The largest still has a stack for each line that it prints. */
const sizes = byEffort(
  [24, 6],
  Array.from({ length: 40 }, (_, at) => 24 - (at % 24)),
);
const cases = sizes.flatMap((size, number) => (['cjs', 'mjs'] as const).map((format) => ({ size, number, format })));

describe.each(nodes)('on Node.js $version', ({ path: node }) => {
  it.each(cases)('the steps of $format program $number have its output in order, with the queues', async ({ size, number, format }) => {
    const cwd = makeFolder();
    const files = generateQueueProgram(createRandom(`${seed} ${number} ${format}`), format, size);
    for (const [name, text] of Object.entries(files)) writeFileSync(join(cwd, name), text);
    const { stdout, stderr, code, trace } = await record(['--level', 'full', `main.${format}`], { node, cwd });
    expect({ stderr, code }).toEqual({ stderr: '', code: 0 });
    const { steps } = JSON.parse((await runCliHere(cwd, 'steps', '--json', trace)).stdout);
    const printed = stdout.split('\n').slice(0, -1);
    expect(steps.flatMap(({ queue, output }) => output.map((line) => `${queue}: ${line}`))).toEqual(
      printed.map((line) => `${line.split(' ')[0]}: ${line}`),
    );
  });
});
