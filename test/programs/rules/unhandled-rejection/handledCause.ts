// Errors in functions that have handled an earlier one: its function is not to blame.
import { setTimeout as sleep } from 'node:timers/promises';

process.on('unhandledRejection', () => {});

async function readRow(): Promise<void> {
  await null;
  throw new Error('locked');
}

async function ignoresError(): Promise<void> {
  await readRow().catch(() => undefined);
  try {
    await readRow();
  } catch {
    // Expected.
  }
  throw new TypeError('no page'); // finds: unhandled-rejection: Unhandled rejection in ignoresError: …
}

async function replacesError(): Promise<void> {
  try {
    await readRow();
  } catch (cause) {
    throw new Error('no page', { cause }); // finds: unhandled-rejection: Unhandled rejection in replacesError: …
  }
}

function check(row: number): void {
  if (row > 1) throw new RangeError('no such row'); // finds: unhandled-rejection: Unhandled rejection in check: …
}

async function callsHelper(): Promise<void> {
  try {
    await readRow();
  } catch {
    check(2);
  }
}

async function waitsForCallback(): Promise<void> {
  await new Promise((_, reject) => setTimeout(() => reject(new Error('late')), 1)); // finds: unhandled-rejection: Unhandled rejection in waitsForCallback: …
}

for (const load of [ignoresError, replacesError, callsHelper]) {
  void load();
  await sleep(5);
}
void (async () => await waitsForCallback())();
await sleep(20);
