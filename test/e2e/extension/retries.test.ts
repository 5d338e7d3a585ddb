// Find a Failure offers to run the jobs of a run twice, asks first, and shows the result with both attempts.

import { mkdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { openWindow } from '../../support/standIn/openWindow.ts';
import { record } from '../support/record.ts';
import { programs } from '../support/runs.ts';

const shop = `import { accepted, api, runJob } from './jobs.ts';
await runJob('charge', async () => {
  await fetch(api + '/charge', { method: 'POST' });
});
process.exitCode = accepted.length - 1;
`;

it('says that the command runs many times, and then shows the unsafe job and its attempts', async () => {
  const w = openWindow({ files: { 'shop.mjs': shop, 'jobs.ts': readFileSync(join(programs, 'locks/jobs.ts'), 'utf8') }, isLive: true });
  mkdirSync(w.path('.trace-concurrency'), { recursive: true });
  const out = w.path('.trace-concurrency/2026-01-02T03-04-05-shop.ctrace');
  await record(['shop.mjs'], { node: process.execPath, cwd: w.folder, out });

  const done = w.execute('findFailure', w.uri(out));
  await w.answer('This run has jobs', 'Run Jobs Twice…');
  const { modal, detail, buttons } = await w.answer('up to 50 times', 'Run Jobs Twice');
  expect([modal, buttons[0]]).toEqual([true, 'Don’t Run']);
  expect(detail).toMatch(/payments and emails, run many times.*Nothing undoes.*only this machine/s);
  await done;

  expect(w.result().text).toMatch(/Show the Attempts of charge.*charge is unsafe:.*lost the response.*Its retry repeated POST/s);
  expect(w.problems('shop.mjs')).toEqual([expect.stringMatching(/^3 /)]);
  expect((await (await w.timeline()).last('show')).target.kind).toBe('finding');
});
