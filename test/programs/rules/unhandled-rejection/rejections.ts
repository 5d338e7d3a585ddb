// Unhandled and handled rejections.
import { setTimeout as sleep } from 'node:timers/promises';

process.on('unhandledRejection', () => {});

async function fails(): Promise<void> {
  await sleep(5);
  throw new Error('boom'); // finds: unhandled-rejection: Unhandled rejection in fails: … (3 times)
}

async function passesOn(): Promise<void> {
  await fails();
}

async function failsAtOnce(): Promise<void> {
  throw new RangeError('at once'); // finds: unhandled-rejection: Unhandled rejection in failsAtOnce: …
}

async function isCaught(): Promise<void> {
  await sleep(5);
  throw new Error('caught');
}

async function catches(): Promise<void> {
  try {
    await isCaught();
  } catch {
    // Expected.
  }
}

await catches();
await isCaught().catch(() => undefined);
await Promise.allSettled([isCaught(), isCaught()]);
void failsAtOnce();
void fails();
void passesOn();
void passesOn();
await sleep(50);
