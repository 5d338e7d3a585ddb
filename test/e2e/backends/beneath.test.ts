// The tracer records which package a line calls, and the delays of that package's timers.

import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { withTimersOfPackages } from '../../../src/analysis/beneath/explainWait.ts';
import { observationsOf } from '../../../src/analysis/observations.ts';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { translatableText } from '../../../src/model/texts/translatableText.ts';
import { translateText } from '../../../src/text/translate.ts';
import { record } from '../support/record.ts';
import { makeFolder } from '../support/runs.ts';

it('knows the package from the source or from a stack, but not from a name with two meanings', async () => {
  const cwd = makeFolder();
  mkdirSync(join(cwd, 'node_modules/@a/kit'), { recursive: true });
  writeFileSync(
    join(cwd, 'node_modules/@a/kit/index.js'),
    'exports.make = () => ({ get() {}, start: () => setTimeout(() => {}, 60000) });',
  );
  writeFileSync(
    join(cwd, 'app.cjs'),
    `const kit = require('@a/kit/index.js'), client = kit.make(), other = kit.make();
    async function known() { await client.get(); }
    async function shadowed(other) { await other.get(); }
    client.start();
    known(), shadowed({ get() {} }), setTimeout(() => setTimeout(() => process.exit(), 300), 300);`,
  );
  const { trace } = loadTrace((await record(['app.cjs'], { node: process.execPath, cwd })).trace);
  const lines = trace.sources.facts.flatMap(({ calledPackage }, at) => (calledPackage ? `${trace.sources.line[at]} ${calledPackage}` : []));
  expect(lines).toEqual(['2 @a/kit', '4 @a/kit']);
  expect(observationsOf(trace, 'timerSet')).toMatchObject([{ ms: 60000 }]);
  expect(translateText(withTimersOfPackages(trace, translatableText('Open.'), 0))).toMatch(
    /^Open. In packages, a timer of 1 min.* has not fired/,
  );
});
