// An unhandled rejection that ends the program. Tasks that were still running are not findings.
import { setTimeout as sleep } from 'node:timers/promises';

async function load(): Promise<void> {
  await sleep(5);
  throw new TypeError('no such thing'); // finds: unhandled-rejection: Unhandled rejection in load: …
}

async function main(): Promise<void> {
  await load();
}

async function other(): Promise<void> {
  await sleep(10_000);
}

void other();
void main();
