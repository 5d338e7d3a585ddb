// Promises that the times of a file agree with the clock, however long the program has waited before.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';
import { check } from './parts/checks.mjs';

const folder = fs.mkdtempSync(join(tmpdir(), 'times-'));
process.on('exit', () => fs.rmSync(folder, { recursive: true }));

const writers = {
  writeFileSync: (path) => fs.writeFileSync(path, 'text'),
  writeFile: (path) => promisify(fs.writeFile)(path, 'text'),
  'promises.writeFile': (path) => fs.promises.writeFile(path, 'text'),
  mkdir: (path) => fs.promises.mkdir(path),
};
const readers = [fs.statSync, promisify(fs.stat), fs.promises.stat];

for (const [name, write] of Object.entries(writers)) {
  check(`${name} sets the current time`, async () => {
    await sleep(200);
    const beforeMs = Date.now();
    await write(join(folder, name));
    const afterMs = Date.now();
    await sleep(100);
    for (const stat of readers) {
      const { mtimeMs } = await stat(join(folder, name));
      // The clock of the file system is coarser.
      assert.ok(mtimeMs > beforeMs - 50 && mtimeMs < afterMs + 50, `${mtimeMs - beforeMs} ms after the start of the write`);
    }
  });
}

check('a time that the program has set stays', async () => {
  fs.writeFileSync(join(folder, 'old'), '');
  fs.utimesSync(join(folder, 'old'), 1000, 1000);
  assert.equal(fs.statSync(join(folder, 'old')).mtimeMs, 1e6);
});
