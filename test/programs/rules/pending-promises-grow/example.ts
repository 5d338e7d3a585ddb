// Each message waits for an acknowledgment that never arrives.
import { setTimeout as sleep } from 'node:timers/promises';

const waiting = new Map<number, () => void>();

function send(id: number) {
  return new Promise<void>((resolve) => waiting.set(id, resolve)); // finds: pending-promises-grow: Promises from new Promise are created faster than they settle: 250 were pending…
}

for (let id = 0; id < 250; id++) {
  send(id).then(() => waiting.delete(id));
  await sleep(1);
}
