// The tests in test/unit/recorded are those that `npm run record` can record.

import { readdirSync } from 'node:fs';
import { basename } from 'node:path';
import { expect, it } from 'vitest';
import { storedRunsFolder } from '../support/recordingProject.ts';

it('each test in unit/recorded has stored runs, and the other way round', () => {
  const tests = readdirSync('test/unit/recorded').map((file) => basename(file, '.test.ts'));
  expect(tests.sort()).toEqual(readdirSync(storedRunsFolder).sort());
});
