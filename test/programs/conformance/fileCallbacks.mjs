// Promises that a file operation has taken effect when its callback runs, and that each callback gets its own result.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import { join, toNamespacedPath } from 'node:path';
import { promisify } from 'node:util';
import { check, range, temporaryFolder } from './parts/checks.mjs';

const folder = temporaryFolder();
const call = (name, ...args) => promisify(fs[name])(...args);
const read = (path) => fs.readFileSync(path, 'utf8');

check('effects are visible in the callback', async () => {
  const [inner, first, second] = ['a/b', 'a/b/first', 'a/b/second'].map((name) => join(folder, name));
  assert.equal(toNamespacedPath(await call('mkdir', inner, { recursive: true })), toNamespacedPath(join(folder, 'a')));
  await call('writeFile', first, 'one');
  assert.equal(read(first), 'one');
  await call('appendFile', first, ' two');
  await call('rename', first, second);
  assert.deepEqual(fs.readdirSync(inner), ['second']);
  await call('copyFile', second, first);
  await call('truncate', second, 3);
  assert.deepEqual([read(first), read(second)], ['one two', 'one']);
  await call('unlink', first);
  assert.ok(!fs.existsSync(first));
  await call('rm', join(folder, 'a'), { recursive: true });
  assert.ok(!fs.existsSync(inner));
});

for (const size of range(6)) {
  check(`stat ${size} has its own result`, async () => {
    const path = join(folder, `size${size}`);
    fs.writeFileSync(path, 'x'.repeat(size));
    const results = Promise.all([call('stat', path), call('lstat', path, { bigint: true }), call('readFile', path)]);
    fs.statSync(folder);
    const [plain, big, bytes] = await results;
    assert.deepEqual([plain.size, big.size, bytes.length, plain.isFile()], [size, BigInt(size), size, true]);
  });
}

check('exactly one exclusive creation wins', async () => {
  const path = join(folder, 'lock');
  const results = await Promise.allSettled(range(4).map((index) => call('writeFile', path, `${index}`, { flag: 'wx' })));
  assert.deepEqual(results.map((result) => result.reason?.code ?? 'won').sort(), ['EEXIST', 'EEXIST', 'EEXIST', 'won']);
  assert.equal(results[read(path)].status, 'fulfilled');
});

check('overlapping appends all arrive', async () => {
  const path = join(folder, 'log');
  await Promise.all(range(6).map((index) => call('appendFile', path, `${index}`)));
  assert.equal([...read(path)].sort().join(''), '012345');
});

check('descriptors read and write at their positions', async () => {
  const descriptor = await call('open', join(folder, 'positions'), 'w+');
  await Promise.all([call('write', descriptor, 'cd', 2), call('writev', descriptor, [Buffer.from('a'), Buffer.from('b')], 0)]);
  const buffer = Buffer.alloc(4);
  await Promise.all([call('read', descriptor, buffer, 0, 2, 2), call('read', descriptor, buffer, 2, 2, 0)]);
  assert.equal(String(buffer), 'cdab');
  await call('close', descriptor);
});

check('errors have their code, call and path', async () => {
  const path = join(folder, 'missing');
  await assert.rejects(call('stat', path), { code: 'ENOENT', syscall: 'stat', path });
  await assert.rejects(call('readFile', folder), { code: 'EISDIR' });
  await assert.rejects(call('mkdir', folder), { code: 'EEXIST', syscall: 'mkdir' });
  assert.throws(() => fs.stat('\0', () => {}), { code: 'ERR_INVALID_ARG_VALUE' });
  assert.throws(() => fs.close(-1, () => {}), { code: 'ERR_OUT_OF_RANGE' });
  assert.throws(() => fs.fstat('1', () => {}), { code: 'ERR_INVALID_ARG_TYPE' });
});
