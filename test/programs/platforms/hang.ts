// Waits forever while a timer keeps it running. Writes its pid to the file `ready` when that has lasted for a second.
import { writeFileSync } from 'node:fs';

async function waitForReply(): Promise<void> {
  await new Promise(() => {});
}

setInterval(() => {}, 60_000);
setTimeout(() => writeFileSync('ready', String(process.pid)), 1000);
void waitForReply();
