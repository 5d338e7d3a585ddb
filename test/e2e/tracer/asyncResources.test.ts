// Names of the async resources that programs create.

import { expect, it } from 'vitest';
import { runsUnder } from './tracedProgram.ts';

const resources = 20_000;
const nameUnits = 30;

it('limits the names of async resources in the trace, and reports that', async () => {
  const { code, segments } = await runsUnder(process.execPath).runTraced(`
    const { AsyncResource } = require('node:async_hooks');
    for (let n = 0; n < ${resources}; n++) new AsyncResource(String(n).padStart(${nameUnits}));`);
  expect(code).toBe(0);
  const lines = segments.flatMap((segment) => segment.lines);
  const names = lines.filter(({ name }) => name === 'string').map(({ fields }) => String(fields[0]));
  expect(names.join('').length).toBeLessThan((resources * nameUnits) / 2);
  expect(names.slice(-2)).toEqual([expect.stringMatching(/^ +\d+$/), 'AsyncResource']);
  expect(lines.filter(({ name }) => name === 'asyncInit').length).toBeGreaterThanOrEqual(resources);
  expect(lines.filter(({ name, fields }) => name === 'mark' && String(fields[1]).includes('too many different names'))).toHaveLength(1);
});
