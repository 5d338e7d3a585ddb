// A cleanup removes the folder into which another call is about to write.
import { mkdir, rm, writeFile } from 'node:fs/promises';
import { setTimeout as sleep } from 'node:timers/promises';

async function clean() {
  await rm('out', { recursive: true });
}

async function save() {
  await sleep(500);
  await writeFile('out/report.txt', 'done');
}

await mkdir('out');
await Promise.all([clean(), save()]);
