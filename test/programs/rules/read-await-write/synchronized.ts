// No finding: a lock, a second check, a version, a shared promise, and state that is not shared.
import { setImmediate as pause } from 'node:timers/promises';

const state = { locked: 0, stock: 5, text: '', version: 0, isReady: false };
let queue = Promise.resolve();
const started = pause();

function withLock() {
  queue = queue.then(async () => {
    state.locked += await pause(1);
  });
  return queue;
}

async function checkAgain() {
  if (state.stock < 1) return;
  await pause();
  if (state.stock < 1) return;
  state.stock--;
}

async function compareVersions() {
  const { text, version } = state;
  await pause();
  if (state.version !== version) return;
  state.text = `${text}.`;
  state.version++;
}

async function waitForStart() {
  if (state.isReady) return;
  await started;
  state.isReady = true;
}

async function ownVariable() {
  let total = 0;
  const add = async () => {
    total += await pause(1);
  };
  await add();
  return total;
}

const counts = [0, 0];
async function ownKey(key: number) {
  counts[key]! += await pause(1);
}

await Promise.all([withLock, checkAgain, compareVersions, waitForStart, ownVariable, ownKey].flatMap((run) => [run(0), run(1)]));
