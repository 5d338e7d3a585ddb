// Decides how late each step is, from the plan and the step's id alone.

import type { Plan } from '../model/schedule/contract.ts';
import { createRandom, hashText, logUniform } from '../model/schedule/random.ts';
import type { Delays } from '../model/schedule/schedule.ts';
import { maxPauseMs, stepTraits } from '../model/schedule/stepKinds.ts';
import { tickMs } from '../model/schedule/ticks.ts';
import type { Arrival, Latencies, Operation } from './operations.ts';
import type { Site } from './sites.ts';
import type { ThreadLog } from './threadLog.ts';

const usualLatencyMs = 0.1;
/** Work that is slow by design. Any latency is possible, but one that beats a short timer would surprise. */
const slowWork = /^(pbkdf2|scrypt|argon2|generateKeyPair|generatePrime|checkPrime)$/;
const slowWorkMs = 50;
/** The share of a plan is too high if the run has more operations than steps, such as thousands of timeouts that are cleared. */
const maxRandomSumMs = 1500;

export function workMsOf({ api }: Site): number {
  return slowWork.test(api) ? slowWorkMs : 0;
}

export class DelayPlan implements Latencies {
  #plan: Plan;
  #given: Delays;
  readonly #log: ThreadLog;
  #sumMs = 0;

  constructor(plan: Plan, log: ThreadLog) {
    this.#plan = plan;
    this.#given = plan.delays[log.name] ?? {};
    this.#log = log;
  }

  /** For the next run of a warm process. */
  restart(plan: Plan): void {
    this.#plan = plan;
    this.#given = plan.delays[this.#log.name] ?? {};
    this.#sumMs = 0;
  }

  latencyOf({ id, lineage, site }: Operation, index: number, { kind }: Arrival): number {
    if (stepTraits[kind].delay !== 'latency') return 0;
    // No two are equal, so that a growing delay swaps one pair of steps at a time.
    return (
      workMsOf(site) +
      usualLatencyMs * (0.5 + hashText(`${lineage}#${index}`) / 2 ** 32) +
      this.#delayOf(`${id}#${index}`, site, Number.POSITIVE_INFINITY)
    );
  }

  pauseBefore(id: string, site: Site): number {
    return this.#delayOf(id, site, maxPauseMs);
  }

  /** Only equal readings get random ticks, and a line gets fewer the more often it reads the clock, so that they don't add up. */
  tickBefore(id: string, areEqual: boolean, countReading: () => number): number {
    const { seed, random } = this.#plan;
    const isChosen = areEqual && random !== undefined && createRandom(`${seed} ${this.#log.name} ${id}`)() < 0.5 / countReading();
    return this.#apply(id, isChosen || id in this.#given ? tickMs : 0);
  }

  #delayOf(id: string, site: Site, maxMs: number): number {
    if (site.isBackground) return 0;
    return this.#apply(id, this.#given[id] ?? Math.min(this.#randomDelay(id), maxMs));
  }

  #apply(id: string, delayMs: number): number {
    if (delayMs === 0) return 0;
    this.#sumMs += delayMs;
    this.#log.write(['delay', id, delayMs]);
    return delayMs;
  }

  #randomDelay(id: string): number {
    const { seed, random: limits } = this.#plan;
    if (limits === undefined || this.#sumMs >= maxRandomSumMs) return 0;
    const random = createRandom(`${seed} ${this.#log.name} ${id}`);
    return random() < limits.share ? logUniform(random, limits.minMs, limits.maxMs) : 0;
  }
}
