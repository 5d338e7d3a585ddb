// Assertions for the conformance programs. What has not happened when the process exits is a failure.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

const unfinished = new Set();
const orders = [];

process.on('exit', () => {
  for (const { name } of unfinished) fail(`never finished: ${name}`);
  for (const { name, expected, seen } of orders) {
    if (seen.join() !== expected.join()) fail(`${name}: expected ${expected.join(', ')}; found ${seen.join(', ')}`);
  }
});

function fail(message) {
  writeSync(2, `Violated: ${message}\n`);
  process.exitCode = 1;
}

function abort(message) {
  fail(message);
  unfinished.clear();
  orders.length = 0;
  process.exit();
}

/** Starts `body` at once, so that the checks of a program overlap. Its promise must be fulfilled before the process exits. */
export async function check(name, body) {
  const entry = { name };
  unfinished.add(entry);
  try {
    await body();
    unfinished.delete(entry);
  } catch (error) {
    abort(`${name}\n${error.stack}`);
  }
}

/** Returns `step(name)`, which must be called with exactly these names, in this order, before the process exits. */
export function inOrder(name, expected) {
  const seen = [];
  orders.push({ name, expected, seen });
  return (step) => void seen.push(step);
}

/** Returns a callback that must not be called. */
export const never = (name) => () => abort(name);

export const range = (count) => Array.from({ length: count }, (_, index) => index);

/** Bytes in which a piece that is lost, repeated or moved shows. */
export const pattern = (length) => Buffer.alloc(length, Buffer.from(range(251)));

export function assertBytes(found, expected) {
  assert.equal(found.length, expected.length);
  assert.ok(found.equals(expected), 'the bytes differ');
}

/** Reads to the end without destroying the stream, unlike an async iterator. */
export async function readAll(stream) {
  const chunks = [];
  stream.on('data', (chunk) => chunks.push(chunk));
  await once(stream, 'end');
  return Buffer.concat(chunks);
}

/** Waits for `close`, also after an `error`, unlike `once`. */
export const closed = (emitter) => new Promise((resolve) => emitter.once('close', resolve));

/** Returns the port. */
export async function listen(server) {
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return server.address().port;
}

export function temporaryFolder() {
  const folder = mkdtempSync(join(tmpdir(), 'conformance-'));
  process.on('exit', () => rmSync(folder, { recursive: true, force: true }));
  return folder;
}
