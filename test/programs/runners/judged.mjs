// A test that provokes an error, one that fails, and a hook that fails. This line is replaced by the definitions for a runner.
import { execFile } from 'node:child_process';
import { limit } from './limit.mjs';

let crashed;
test('expects a crash', async (t) => {
  crashed = new Promise((resolve) => execFile(process.execPath, ['crash.cjs'], resolve));
  const { code } = await crashed;
  equalIn(t)(code, 1);
});
test('counts', async (t) => {
  await crashed;
  equalIn(t)(limit, 42);
});
after(async () => {
  throw new Error('the database is gone');
});
