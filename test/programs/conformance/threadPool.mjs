// Promises that zlib, crypto and dns.lookup give each caller its own result, the same as their synchronous forms.
import assert from 'node:assert/strict';
import crypto from 'node:crypto';
import dns from 'node:dns';
import { promisify } from 'node:util';
import zlib from 'node:zlib';
import { assertBytes, check, closed, inOrder, never, pattern, range, readAll } from './parts/checks.mjs';

for (const [pack, unpack] of [['gzip', 'gunzip'], ['deflateRaw', 'inflateRaw'], ['brotliCompress', 'brotliDecompress']]) {
  check(`${pack} can be undone`, async () => {
    const packed = await promisify(zlib[pack])(pattern(40_000));
    assertBytes(await promisify(zlib[unpack])(packed), pattern(40_000));
  });
}

check('a compressing stream keeps its writes in order', async () => {
  const gzip = zlib.createGzip();
  const step = inOrder('callbacks of gzip', [...range(4), 'flush']);
  for (const index of range(4)) gzip.write(`${index}`, () => step(index));
  gzip.flush(() => step('flush'));
  assert.equal(String(await readAll(gzip.end().pipe(zlib.createGunzip()))), '0123');
});

check('a stream that is destroyed while it works emits no data', async () => {
  const gzip = zlib.createGzip().on('data', never('data came after destroy'));
  await closed(gzip.end(pattern(1000)).destroy());
});

check('damaged input is an error', () => assert.rejects(promisify(zlib.gunzip)('not gzip'), { code: 'Z_DATA_ERROR' }));

for (const index of range(3)) {
  check(`keys of password ${index}`, async () => {
    const pbkdf2 = [`${index}`, 'salt', 10, 16, 'sha256'];
    const scrypt = [`${index}`, 'salt', 16, { N: 16 }];
    const keys = await Promise.all([promisify(crypto.pbkdf2)(...pbkdf2), promisify(crypto.scrypt)(...scrypt)]);
    assert.deepEqual(keys, [crypto.pbkdf2Sync(...pbkdf2), crypto.scryptSync(...scrypt)]);
    const digest = await crypto.subtle.digest('SHA-256', Buffer.from(`${index}`));
    assert.equal(Buffer.from(digest).toString('hex'), crypto.hash('sha256', `${index}`));
  });
}

check('a new key signs, and random bytes are filled', async () => {
  const { publicKey, privateKey } = await promisify(crypto.generateKeyPair)('ed25519');
  const bytes = await promisify(crypto.randomFill)(Buffer.alloc(32));
  assert.ok(bytes.some(Boolean));
  assert.ok(await promisify(crypto.verify)(null, bytes, publicKey, await promisify(crypto.sign)(null, bytes, privateKey)));
});

check('localhost is found', async () => {
  const found = await Promise.all([promisify(dns.lookup)('localhost', 4), dns.promises.lookup('localhost', 4)]);
  assert.deepEqual(found.map(({ address }) => address), ['127.0.0.1', '127.0.0.1']);
});
