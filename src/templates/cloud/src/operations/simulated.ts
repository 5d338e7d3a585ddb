// A platform with a simulated clock, on which the seed decides how long launches and requests take.

import { setImmediate as settle } from 'node:timers/promises';
import { calmNetwork } from '../faults.ts';
import { createRandom } from '../runtime/random.ts';
import { violated } from '../seeds.ts';
import { createAnnotations } from './annotations.ts';
import { type Instance, type Platform, warmUpMs, workMs } from './platform.ts';

const endMs = 60_000;

export async function inSimulation<Result>(
  seed: number,
  run: (platform: Platform) => Promise<Result>,
  isNarrated = false,
): Promise<Result> {
  const random = createRandom(seed);
  const timers: { atMs: number; wake(): void }[] = [];
  let [nowMs, requestCount] = [0, 0];
  const annotations = createAnnotations(() => nowMs, isNarrated);
  const sleep = (delayMs: number) => new Promise<void>((wake) => timers.push({ atMs: nowMs + delayMs, wake }));

  async function launch(name: string): Promise<Instance> {
    await sleep(random() * 100);
    let upFromMs = nowMs + random() * 2 * warmUpMs;
    async function get(path: string): Promise<boolean> {
      const id = String(++requestCount);
      annotations.request(id, name, path);
      await sleep(random() * calmNetwork.maxDelayMs);
      if (upFromMs === Infinity) return false;
      annotations.arrival(id, name);
      if (path === '/work' && nowMs >= upFromMs) await sleep(random() * 2 * workMs);
      if (upFromMs === Infinity) return false;
      annotations.response(id, name, nowMs >= upFromMs ? 200 : 503);
      annotations.answer(id);
      return nowMs >= upFromMs;
    }
    function kill(): void {
      upFromMs = Infinity;
      annotations.kill(name);
    }
    return { name, get, kill };
  }

  /** Time advances only after all promise callbacks have run. */
  async function runClock(): Promise<void> {
    for (await settle(); timers.length > 0; await settle()) {
      const next = timers.sort((a, b) => a.atMs - b.atMs).shift()!;
      if (next.atMs > endMs) violated('an operation ends', `it still runs after ${endMs} ms`, seed);
      nowMs = next.atMs;
      next.wake();
    }
  }

  const [result] = await Promise.all([run({ nowMs: () => nowMs, sleep, launch, annotations }), runClock()]);
  return result;
}
