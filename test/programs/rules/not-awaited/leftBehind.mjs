// Calls that outlive their caller without a consequence, and `finally` blocks that end nothing.
import { setTimeout as sleep } from 'node:timers/promises';

const fakeSend = (ms) => new Promise((resolve) => setTimeout(resolve, ms));
const emitter = { subscribe: (listener) => void setTimeout(listener, 1, 'a') };
const print = (...values) => console.log(...values);
let [tokens, isFirst] = [5, true];

async function hideToast() {
  await sleep(5);
}

async function saveVisit() {
  try {
    await sleep(5);
  } catch {}
}

async function show() {
  hideToast();
  fakeSend(5);
  console.log('shown');
}

async function spend() {
  const stopTimer = await sleep(1, () => {});
  try {
    return sleep(5);
  } finally {
    tokens--;
    isFirst = false;
    stopTimer();
  }
}

setImmediate(async () => {
  saveVisit();
});
await show();
await spend();
await emitter.subscribe((message) => {
  if (message) print(message, tokens, isFirst);
});

const startServer = async () => await sleep(5);
const saveLater = async () => await sleep(5);
startServer();
saveLater();
console.log('Setup complete');
