// Promises that fs/promises, file handles and directories settle with their own results, after their effects.
import assert from 'node:assert/strict';
import { existsSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import fs from 'node:fs/promises';
import { join } from 'node:path';
import { assertBytes, check, pattern, range, temporaryFolder } from './parts/checks.mjs';

const folder = temporaryFolder();

for (const size of [0, 3, 700_000]) {
  check(`a file of ${size} bytes has its own results`, async () => {
    const path = join(folder, `size${size}`);
    await fs.writeFile(path, pattern(size));
    assert.equal(statSync(path).size, size);
    const [plain, big, bytes] = await Promise.all([fs.stat(path), fs.stat(path, { bigint: true }), fs.readFile(path), fs.stat(folder)]);
    assert.deepEqual([plain.size, big.size], [size, BigInt(size)]);
    assertBytes(bytes, pattern(size));
    await fs.rm(path);
    assert.ok(!existsSync(path));
  });
}

check('a handle closes after its pending operations', async () => {
  const path = join(folder, 'handle');
  const handle = await fs.open(path, 'w+');
  await handle.write('abc');
  await handle.sync();
  assert.equal(String((await handle.read(Buffer.alloc(2), 0, 2, 1)).buffer), 'bc');
  const written = handle.write('def');
  await handle.close();
  assert.equal(readFileSync(path, 'utf8'), 'abcdef');
  assert.equal((await written).bytesWritten, 3);
  await assert.rejects(handle.stat(), { code: 'EBADF' });
});

check('a directory lists each entry once, and can be copied', async () => {
  const source = await fs.mkdtemp(join(folder, 'list'));
  const names = range(5).map(String);
  for (const name of names) writeFileSync(join(source, name), name);
  const found = [];
  for await (const entry of await fs.opendir(source, { bufferSize: 2 })) found.push(entry.name);
  assert.deepEqual(found.sort(), names);
  await fs.cp(source, join(folder, 'copy'), { recursive: true });
  assert.deepEqual((await fs.readdir(join(folder, 'copy'))).sort(), names);
});

check('a reader sees the old or the new file during a rename', async () => {
  const [path, next] = [join(folder, 'current'), join(folder, 'next')];
  writeFileSync(path, 'old');
  writeFileSync(next, 'newer');
  const [text] = await Promise.all([fs.readFile(path, 'utf8'), fs.rename(next, path)]);
  assert.match(text, /^(old|newer)$/);
});

check('errors have their codes', async () => {
  const path = join(folder, 'missing');
  await assert.rejects(fs.open(path), { code: 'ENOENT', syscall: 'open', path });
  await assert.rejects(fs.opendir(path), { code: 'ENOENT' });
  await assert.rejects(fs.access(path), { code: 'ENOENT' });
  await assert.rejects(fs.access(folder, 'mode'), { code: 'ERR_INVALID_ARG_TYPE' });
  const controller = new AbortController();
  const reading = fs.readFile(import.meta.filename, { signal: controller.signal });
  controller.abort();
  await assert.rejects(reading, { name: 'AbortError' });
});
