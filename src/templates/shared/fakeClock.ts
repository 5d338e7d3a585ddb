// A clock for tests. It stands still while this thread has work or waits for its own I/O, and then jumps to the next timer.
// So work takes no time, however slow the machine is, and waiting takes no real time. It can't wait for other threads or processes.

import { createSocket } from 'node:dgram';
import { subscribe, unsubscribe } from 'node:diagnostics_channel';
import { once } from 'node:events';
import files from 'node:fs/promises';
import { syncBuiltinESMExports } from 'node:module';
import type { Socket } from 'node:net';
import type { TestContext } from 'node:test';
import timerPromises from 'node:timers/promises';

const realSleep = timerPromises.setTimeout;
const realClear = clearTimeout;

/** Replaces `setTimeout`, `setInterval` and `performance.now` until the test ends. Unlike `mock.timers`, it supports `refresh`. */
export function useFakeClock(t: Pick<TestContext, 'signal'>): void {
  let nowMs = Math.ceil(performance.now());
  const pending = new Map<unknown, { readonly dueMs: number; readonly fire: () => void }>();

  function start(repeats: boolean, run: (...args: unknown[]) => void, delayMs = 1, ...args: unknown[]): object {
    const timer = { ref: (): object => timer, unref: (): object => timer, refresh };
    function refresh(): object {
      pending.delete(timer);
      pending.set(timer, { dueMs: nowMs + Math.max(1, Math.ceil(delayMs)), fire });
      return timer;
    }
    function fire(): void {
      if (repeats) refresh();
      else pending.delete(timer);
      run(...args);
    }
    return refresh();
  }

  const clear = (timer: NodeJS.Timeout): unknown => pending.delete(timer) || realClear(timer);
  const sleep = (delayMs: number, value: unknown, { signal }: { signal?: AbortSignal } = {}): Promise<unknown> =>
    new Promise((resolve, reject) => {
      start(false, resolve, delayMs, value);
      // The real function rejects with its AbortError.
      const abort = (): unknown => realSleep(0, undefined, { signal }).catch(reject);
      if (signal?.aborted) abort();
      else signal?.addEventListener('abort', abort);
    });

  replace(t.signal, performance, { now: () => nowMs });
  replace(t.signal, timerPromises, { setTimeout: sleep });
  replace(t.signal, globalThis, {
    setTimeout: start.bind(null, false),
    setInterval: start.bind(null, true),
    clearTimeout: clear,
    clearInterval: clear,
  });
  void whenIdle(t.signal, () => {
    const [next] = [...pending.values()].sort((a, b) => a.dueMs - b.dueMs);
    nowMs = next?.dueMs ?? nowMs;
    next?.fire();
  });
}

function replace(until: AbortSignal, target: object, fakes: object): void {
  const originals = Object.fromEntries(Object.keys(fakes).map((name) => [name, Reflect.get(target, name)]));
  function assign(functions: object): void {
    Object.assign(target, functions);
    syncBuiltinESMExports();
  }
  assign(fakes);
  until.addEventListener('abort', () => assign(originals));
}

/** The promises of the calls in progress that read or write a whole file. Node.js does not list those as active resources. */
function watchWholeFiles(until: AbortSignal): ReadonlySet<unknown> {
  const pending = new Set<unknown>();
  for (const name of ['readFile', 'writeFile', 'appendFile'] as const) {
    const original = files[name];
    const watched = (...args: unknown[]): Promise<unknown> => {
      const result: Promise<unknown> = Reflect.apply(original, files, args);
      pending.add(result);
      return result.finally(() => pending.delete(result));
    };
    replace(until, files, { [name]: watched });
  }
  return pending;
}

/** Calls back each time that nothing has happened for several round trips through the loopback interface. */
async function whenIdle(until: AbortSignal, idle: () => void): Promise<void> {
  const fileCalls = watchWholeFiles(until);
  const sockets: Socket[] = [];
  const add = (message: unknown): unknown => sockets.push((message as { socket: Socket }).socket);
  const channels = ['net.client.socket', 'net.server.socket'];
  for (const name of channels) subscribe(name, add);
  const echo = createSocket('udp4').bind(0, '127.0.0.1');
  await once(echo, 'listening');
  for (let quietTrips = 0, before = ''; !until.aborted;) {
    // It arrives after what the sockets have sent before.
    echo.send('.', echo.address().port, '127.0.0.1');
    await once(echo, 'message');
    await timerPromises.setImmediate();
    const resources = process.getActiveResourcesInfo().join();
    // Requests to the thread pool have names such as FSReqPromise, CloseReq and GetAddrInfoReqWrap.
    const usesPool = resources.includes('Req') || fileCalls.size > 0;
    if (usesPool) await realSleep(1);
    const state = `${resources} ${sockets.map(({ bytesRead }) => bytesRead)}`;
    quietTrips = state !== before || usesPool || /Connect|Immediate/.test(resources) ? 0 : quietTrips + 1;
    before = state;
    if (quietTrips < 4 || until.aborted) continue;
    quietTrips = 0;
    idle();
  }
  echo.close();
  for (const name of channels) unsubscribe(name, add);
}
