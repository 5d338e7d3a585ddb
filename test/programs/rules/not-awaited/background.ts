// Work that is meant to run in the background.
import { setTimeout as sleep } from 'node:timers/promises';

const save = async () => await sleep(5);
const track = async () => await sleep(1);
async function heartbeat() {
  for (;;) await sleep(2);
}

async function handle() {
  void save();
  save().catch(console.error);
  track();
}

async function main() {
  heartbeat();
  await handle();
  await sleep(20);
  process.exit(0);
}

main();
