// A call reads a variable before the call that assigns it has got there.
import { setTimeout as sleep } from 'node:timers/promises';

let config;

async function load() {
  await sleep(60_000);
  config = { port: 1 };
}

async function serve() {
  await sleep(5);
  return config.port;
}

void load();
await serve();
