// A query in one promise chain depends on a migration in another.
import assert from 'node:assert';
import { latencyMs, sleep, test } from './support/harness.mjs';

test('queries after the migration', () => {
  const tables = [];
  const migrated = sleep(latencyMs).then(() => tables.push('users')); // cause
  const queried = sleep(200).then(() => tables.length); // cause
  return Promise.all([migrated, queried]).then(([, count]) => assert.equal(count, 1));
});
