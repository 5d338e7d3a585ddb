// A program to attach to. Answers each line of its input.

import { AsyncLocalStorage } from 'node:async_hooks';
import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { url } from 'node:inspector';
import { createInterface } from 'node:readline';
import { Worker } from 'node:worker_threads';

const storage = new AsyncLocalStorage();

async function answer() {
  await once(new Worker('(async () => {})()', { eval: true }), 'exit');
  const childIsTraced = execFileSync('env', { encoding: 'utf8' }).includes('preload.cjs');
  console.log(`${storage.getStore()}: inspector ${url() !== undefined}, child ${childIsTraced}, probes ${String(answer).includes('\x5f_tc')}`);
  await new Promise(() => {});
}

async function serve() {
  for await (const line of createInterface(process.stdin)) storage.run(line, answer);
}

storage.run('', serve);
console.log('ready');
