// The file is read while the function waits for something else.
import { createInterface } from 'node:readline';
import { Readable } from 'node:stream';
import { setTimeout as sleep } from 'node:timers/promises';

async function count(): Promise<void> {
  const lines = createInterface({ input: Readable.from(['a\nb\nc\n']) });
  await sleep(20); // finds: late-listener: Because of this await, the loop at … began too late: it missed 3 "line" events, and never ends.
  for await (const line of lines) console.log(line);
}

void count();
