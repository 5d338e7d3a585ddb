// The signal reaches each wait. Its rejections only arrive late, because a listener keeps the thread busy.
import { setTimeout as sleep } from 'node:timers/promises';

async function download(signal) {
  await sleep(60_000, undefined, { signal });
}

async function openPage(signal) {
  await Promise.allSettled([download(signal), download(signal)]);
}

const leave = new AbortController();
const opened = openPage(leave.signal);
leave.signal.addEventListener('abort', () => {
  for (const endMs = Date.now() + 150; Date.now() < endMs; );
});
await sleep(20);
leave.abort();
await opened;
