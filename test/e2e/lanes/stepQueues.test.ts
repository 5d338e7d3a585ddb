// The law of steps: those of a generated program have its output in its order, each line with its queue.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { createRandom } from '../../../src/model/schedule/random.ts';
import { nodes } from '../../support/nodes.ts';
import { generateQueueProgram } from '../../support/queuePrograms.ts';
import { byEffort } from '../../support/thorough.ts';
import { record, recordSource } from '../support/record.ts';
import { runCliHere } from '../support/runCliHere.ts';
import { makeFolder } from '../support/runs.ts';

const { seed } = fc.readConfigureGlobal();
/** Small programs differ in how they start and end. The largest still has a stack for each line that it prints. */
const sizes = byEffort(
  [24],
  Array.from({ length: 40 }, (_, at) => 24 - (at % 24)),
);
const cases = sizes.flatMap((size, number) => (['cjs', 'mjs'] as const).map((format) => ({ size, number, format })));

const thenable = "{ then(resolve) { console.log('microtasks 1'); resolve(); } }";
/** User code that starts without a probe. Few generated programs have these forms. */
const examples = {
  'a listener of exit': { 'main.cjs': "process.on('exit', () => console.log('unknown 2')); setTimeout(() => console.log('timers 1'));" },
  'thenables right after the script': { 'main.cjs': `Promise.resolve(${thenable}); (async () => (${thenable}))();` },
  'modules around a top-level await': {
    'main.mjs': "import './a.mjs'; import './b.mjs'; import './c.mjs'; console.log('script 5'); await import('./d.mjs');",
    'a.mjs': "await null; console.log('microtasks 3');",
    'b.mjs': "console.log('script 1');",
    'c.mjs': "console.log('script 2'); await null; console.log('microtasks 4');",
    'd.mjs': "console.log('script 6'); await null; console.log('microtasks 7');",
  },
};

async function expectLaw(node: string, files: Readonly<Record<string, string>>): Promise<void> {
  const cwd = makeFolder();
  const entry = 'main.cjs' in files ? 'main.cjs' : 'main.mjs';
  for (const [name, text] of Object.entries(files)) writeFileSync(join(cwd, name), text);
  const { stdout, stderr, code, trace } = await record(['--level', 'full', entry], { node, cwd });
  expect({ stderr, code }).toEqual({ stderr: '', code: 0 });
  const { steps } = JSON.parse((await runCliHere(cwd, 'steps', '--json', trace)).stdout);
  const printed = stdout.split('\n').slice(0, -1);
  expect(steps.flatMap(({ queue, output }) => output.map((line) => `${queue}: ${line}`))).toEqual(
    printed.map((line) => `${line.split(' ')[0]}: ${line}`),
  );
}

describe.each(nodes)('on Node.js $version, the steps have the output in order, with its queues', ({ path: node }) => {
  it.each(cases)('for $format program $number', ({ size, number, format }) =>
    expectLaw(node, generateQueueProgram(createRandom(`${seed} ${number} ${format}`), format, size)),
  );

  it.each(Object.entries(examples))('for %s', (_title, files) => expectLaw(node, files));

  it('for writes that end no line, each of which is a linePart', async () => {
    const source = `const { Worker, isMainThread } = require('node:worker_threads');
      const write = (text) => process.stdout.write(text);
      if (isMainThread) {
        write('a');
        Promise.resolve('b').then(write);
        setImmediate(() => { write('c\\nd\\ne'); console.log('f'); new Worker(__filename); });
        process.on('exit', () => write('h'));
      } else write('g');`;
    const { cwd, trace } = await recordSource('main.cjs', source, ['--level', 'full'], { node });
    const { steps } = JSON.parse((await runCliHere(cwd, 'steps', '--json', trace)).stdout);
    expect(steps.filter(({ output }) => output.length > 0).map(({ queue, output }) => `${queue}: ${output}`)).toEqual([
      'script: a',
      'microtasks: b',
      'immediates: c,d,e,f',
      'script: g',
      'unknown: h',
    ]);
  });
});

it('does not fold the steps whose output is beyond the limit of its line', async () => {
  const source = "for (let round = 0; round < 30; round++) { await null; process.stdout.write('x'.repeat(200)); }";
  const { cwd, trace } = await recordSource('main.mjs', source);
  expect((await runCliHere(cwd, 'steps', trace)).stdout.match(/“…”/g)).toHaveLength(29);
});
