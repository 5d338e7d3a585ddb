// Files are written after callers have given up, but by cleanup, in the background, or for another caller.
// trace-concurrency-ignore-file slow-await, sequential-awaits -- the cases run one after another
import { writeFile } from 'node:fs/promises';
import { setTimeout as sleep } from 'node:timers/promises';

async function audit(): Promise<void> {
  await sleep(200);
  await writeFile('audit.txt', '');
}

async function order(signal: AbortSignal): Promise<void> {
  audit().catch(console.error);
  try {
    await sleep(5000, null, { signal });
  } finally {
    await sleep(150);
    await writeFile('unlocked.txt', '');
  }
}

async function reserve(signal: AbortSignal): Promise<void> {
  try {
    await sleep(5000, null, { signal });
  } catch {
    return audit();
  }
}

let filled: Promise<void> | undefined;

async function fill(): Promise<void> {
  await sleep(200);
  await writeFile('cache.txt', '');
}

async function lookUp(): Promise<void> {
  await (filled ??= fill());
}

async function convert(): Promise<boolean> {
  await sleep(200);
  await writeFile('converted.txt', '');
  return true;
}

async function unrelated(): Promise<void> {
  await sleep(200);
  await writeFile('unrelated.txt', '');
}

await order(AbortSignal.timeout(20)).catch(() => {});
await reserve(AbortSignal.timeout(20));
await Promise.all([Promise.race([lookUp(), sleep(20)]), lookUp()]);

const converted = convert();
while (!(await Promise.race([converted, sleep(60)]))) console.log('converting');

const pause = new AbortController();
setTimeout(() => pause.abort(), 20);
sleep(5000, null, { signal: pause.signal }).catch(() => {});
await unrelated();
