// Plays the pairs of nodes of test/support/generatedTraffic.ts. Each node logs what it sends and receives, in a file of its own.
//
// No connection is ever closed. A node with `diesAfter` kills itself, and the others are killed when nothing is left to do.

import { fork, spawn } from 'node:child_process';
import { appendFileSync, existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { isMainThread, threadId, Worker, workerData } from 'node:worker_threads';
import { links } from './links.mjs';

const [folder, index, role, address] = workerData ?? process.argv.slice(2);
const pairs = JSON.parse(readFileSync(join(folder, 'plan.json'), 'utf8'));
const types = ['propose', 'accept', 'commit'];
const roles = ['host', 'guest'];

const logOf = (at, side) => join(folder, `${at}-${side}.log`);
const linesOf = (at, side) => (existsSync(logOf(at, side)) ? readFileSync(logOf(at, side), 'utf8').split('\n').slice(0, -1) : []);
const find = (at, side, word) => linesOf(at, side).filter((line) => line.startsWith(word));
const log = (line) => appendFileSync(logOf(index, role), `${line}\n`);

async function until(isTrue) {
  for (let tries = 0; !isTrue(); tries++) {
    if (tries === 1000) throw new Error('A pair of nodes is stuck.');
    await sleep(40);
  }
}

function startGuest({ transport, hasWorker }, to, transferList) {
  if (hasWorker) return new Worker(import.meta.filename, { workerData: [folder, index, 'guest', to], transferList });
  const args = [folder, index, 'guest', JSON.stringify(to)];
  return transport === 'pipe' ? spawn(process.execPath, [import.meta.filename, ...args]) : fork(import.meta.filename, args);
}

async function playNode(pair) {
  const { bursts, diesAfter, answers } = pair[role];
  let steps = 0;
  const step = (line) => {
    log(line);
    if (++steps !== diesAfter) return;
    log('died');
    if (isMainThread) process.kill(process.pid, 'SIGKILL');
    else process.exit(1);
  };
  const attempt = (send, type) => {
    log(`tried ${type}`);
    return send().then(
      () => step(`sent ${type}`),
      () => {},
    );
  };

  log(`thread ${process.pid} ${threadId}`);
  setInterval(() => {}, 1000);
  const send = await links[pair.transport][role]({
    address: typeof address === 'string' ? JSON.parse(address) : address,
    path: process.platform === 'win32' ? `\\\\.\\pipe\\traffic-${process.pid}` : join(folder, `${index}.sock`),
    start: (to, transferList) => startGuest(pair, to, transferList),
    got: () => step('got'),
    answer: (respond) => answers && attempt(respond, ''),
    tell: (port) => log(`port ${port}`),
    learn: () => until(() => find(index, 'guest', 'port').length > 0).then(() => Number(find(index, 'guest', 'port')[0].slice(5))),
  });
  // A worker that has yet to start would die with its process, and leave no log.
  await until(() => find(index, 'guest', 'thread').length > 0);
  for (const burst of bursts) {
    const textOf = (type) => (pair.isNamed ? JSON.stringify({ type: types[type] }) : `${type} 17`);
    await Promise.all(burst.map((type) => attempt(() => send(textOf(type)), pair.isNamed ? types[type] : '')));
    await sleep(pair.pauseMs);
  }
  log('done');
}

/** After a death, the messages of the other node may never leave or arrive. */
function isOver(pair, at) {
  const count = (side, word) => find(at, side, word).length;
  const hasEnded = (side) => count(side, 'died') + count(side, 'done') > 0;
  // A process takes its worker along, and `postMessageToThread` can wait forever for a worker that has ended.
  const isCutShort = count('host', 'died') > 0 ? pair.hasWorker : count('guest', 'died') > 0 && pair.transport === 'workerMessage';
  if (isCutShort) return true;
  if (roles.some((side) => count(side, 'died') > 0)) return roles.every(hasEnded);
  const fromHost = pair.host.answers ? count('guest', 'tried') : count('host', 'tried');
  return roles.every(hasEnded) && count('host', 'got') >= count('guest', 'tried') && count('guest', 'got') >= fromHost;
}

async function playPair(pair, at) {
  const host = fork(import.meta.filename, [folder, at, 'host']);
  await until(() => isOver(pair, at)).catch((error) => console.error(error.message, at));
  const isGuestAlive = !pair.hasWorker && find(at, 'guest', 'died').length === 0;
  if (isGuestAlive) process.kill(Number(find(at, 'guest', 'thread')[0].split(' ')[1]), 'SIGKILL');
  host.kill('SIGKILL');
}

if (role === undefined) await Promise.all(pairs.map(playPair));
else await playNode(pairs[index]).catch((error) => log(`done, because of ${error.message}`));
