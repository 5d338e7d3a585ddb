// Errors that Node.js creates while no user code runs: they come out of an `await`.
import { execFile } from 'node:child_process';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';

process.on('unhandledRejection', () => {});
const execute = promisify(execFile);

async function build(): Promise<void> {
  await sleep(1);
  await execute(process.execPath, ['--invalid-option']); // finds: unhandled-rejection: Unhandled rejection in build: … (2 times)
}

async function deploy(): Promise<void> {
  await build();
}

async function cleanUp(): Promise<void> {
  await null;
}

async function buildAndCleanUp(): Promise<void> {
  try {
    await build();
  } finally {
    await cleanUp();
  }
}

/** Whether `build` or the timer failed is unknown. */
async function buildAndWait(): Promise<void> { // finds: unhandled-rejection: Unhandled rejection: …
  try {
    await build();
  } finally {
    await sleep(1);
  }
}

for (const start of [deploy, buildAndCleanUp, buildAndWait]) {
  void start();
  await sleep(500);
}
