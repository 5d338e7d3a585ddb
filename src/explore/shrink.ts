// Reduces the delays that change the outcome of a run to the fewest, and the last of them to the shortest.

import type { Plan } from '../model/schedule/contract.ts';
import { beforeStart, type Schedule, type ScheduleStep, type ThreadSchedule } from '../model/schedule/schedule.ts';
import { stepTraits } from '../model/schedule/stepKinds.ts';
import { type Readings, readingsOfTick } from '../model/schedule/ticks.ts';
import { delayPast, predictDuration, readsClock, resolutionMs } from './crossings.ts';
import { type DecidingPair, findDecidingPair, isBefore, lineOf, namedSteps, positionsOf } from './decidingPair.ts';
import { withUsualChunks } from './joinedChunk.ts';
import { removeUnneeded } from './removeUnneeded.ts';
import { byOutcome, haveSameOutcome, type Run } from './run.ts';
import { widenTick } from './widenTick.ts';

export interface Delay {
  readonly thread: string;
  readonly id: string;
  readonly ms: number;
}

/** In the order in which each thread has applied them. */
export function delaysOf({ threads }: Schedule): readonly Delay[] {
  return threads.flatMap(({ name, delays }) => Object.entries(delays).map(([id, ms]) => ({ thread: name, id, ms })));
}

export function sumOf(delays: readonly Delay[]): number {
  return delays.reduce((sum, { ms }) => sum + ms, 0);
}

export function planOf(seed: number, delays: readonly Delay[]): Plan {
  const byThread = [...Map.groupBy(delays, ({ thread }) => thread)];
  return {
    seed,
    delays: Object.fromEntries(byThread.map(([thread, own]) => [thread, Object.fromEntries(own.map(({ id, ms }) => [id, ms]))])),
  };
}

/** Above this, the order of magnitude of the threshold is searched first. */
const shortDelayMs = 0.05;
const maxDelaysToMerge = 4;
/** Where steps take real time, predictions may never converge. */
const maxPredictions = 12;
/** Enough to swap two steps that are next to each other. */
const swapMs = 1;
const maxControls = 3;
/** The clocks and timers of processes count whole milliseconds. With a real server, chance decides below that. */
const realResolutionMs = 1;

/** Delays that may each replace all those of `changed`: they put a delayed step behind the last one that has overtaken it. Longest first. */
export function singleDelaysFor(changed: Schedule, undelayed: Schedule): readonly Delay[] {
  const delays = changed.threads.flatMap((thread) => {
    const usual = undelayed.threads.filter(({ name }) => name === thread.name).flatMap((one) => namedSteps(one));
    const positions = positionsOf(thread.steps);
    return usual.flatMap((step, index) => {
      if (!(step.id in thread.delays) || stepTraits[step.kind].delay !== 'latency') return [];
      const position = positions.get(step.lineage) ?? thread.steps.length;
      const last = usual.slice(index).findLast(({ lineage }) => (positions.get(lineage) ?? position) < position);
      return last === undefined ? [] : [{ thread: thread.name, id: step.id, ms: delayPast(step, last) }];
    });
  });
  return delays.sort((a, b) => b.ms - a.ms);
}

/** If the time is up, or no order withstands its control run, it keeps what it has reached, without samples. */
export class Shrinker {
  /** The run with the fewest delays that still has the changed outcome. */
  changed: Run;
  /** The most similar run that has the outcome of the run without delays. */
  unchanged: Run;
  /** The runs that differ from these two only in the duration of one delay, and the control runs that have refuted an order. */
  readonly samples: Run[] = [];
  /** If the only delay is a tick: the outermost readings between which it changes the outcome. */
  readings: Readings | undefined;
  readonly #isTimeUp: () => boolean;
  readonly #run: (plan: Plan) => Promise<Run>;

  constructor(changed: Run, undelayed: Run, run: (plan: Plan) => Promise<Run>, isTimeUp: () => boolean) {
    this.#isTimeUp = isTimeUp;
    this.changed = changed;
    this.unchanged = undelayed;
    this.#run = run;
  }

  async shrink(): Promise<void> {
    await removeUnneeded(
      () => this.#delays,
      async (rest) => this.#isTimeUp() || this.#try(rest),
    );
    await this.#mergeDelays();
    await this.#findThreshold();
    this.#ignoreOtherChunks();
    await this.#findReadings();
    if (this.samples.length > 0 && !(await this.#addControls())) this.samples.splice(0);
  }

  /**
   * A step can overtake at the threshold by coincidence: a turn of an unrelated loop at a deadline, or the end of a child's stderr with its
   * exit. A control run keeps the delays, but makes that step late too. If the usual order is back and the usual outcome is not, the run
   * refutes the pair as one more sample, and the next pair needs a control of its own. Returns false if no pair has withstood that.
   */
  async #addControls(): Promise<boolean> {
    const { failing, passing } = byOutcome(this.changed, this.unchanged);
    const late: Delay[] = [];
    while (late.length < maxControls) {
      const pair = findDecidingPair(failing, passing, this.samples);
      if (pair === null) return true;
      const [thread, ahead, overtaken] =
        failing === this.changed ? [pair.failing, pair.first, pair.second] : [pair.passing, pair.second, pair.first];
      const isInRealTime = ahead.dateMs !== undefined;
      if (!isInRealTime && !readsClock(thread)) return late.length === 0;
      // In real time, a delay at the threshold is enough only in some runs.
      const delays = this.#delays.map((delay) => ({ ...delay, ms: (isInRealTime ? 2 : 1) * delay.ms }));
      const id = delayIdFor(thread, ahead);
      late.push({ thread: thread.name, id, ms: swapMs + (isInRealTime ? sumOf(delays) : (thread.delays[id] ?? 0)) });
      const run = await this.#run(planOf(this.changed.schedule.seed, [...delays, ...late]));
      const positions = positionsOf(run.schedule.threads.find(({ name }) => name === thread.name)?.steps ?? []);
      const isRestored = isBefore(positions, overtaken.lineage, ahead.lineage) === true;
      if (!isRestored) return late.length === 1 && standsWithoutControl(pair, haveSameOutcome(run, this.changed));
      if (haveSameOutcome(run, this.unchanged)) return true;
      if (!haveSameOutcome(run, this.changed)) return late.length === 1 && timersOf(pair).length === 0;
      this.samples.push(run);
    }
    return false;
  }

  /** Another process can split its output by chance. The later steps of such a run have other lineages, so it would refute any pair. */
  #ignoreOtherChunks(): void {
    const { failing, passing } = byOutcome(this.changed, this.unchanged);
    if (this.samples.length === 0 || findDecidingPair(failing, passing, this.samples) !== null) return;

    const alike = withUsualChunks(this.samples);
    const changed = alike.findLast((run) => haveSameOutcome(run, this.changed));
    const unchanged = alike.findLast((run) => haveSameOutcome(run, this.unchanged));
    if (changed === undefined || unchanged === undefined) return;
    [this.changed, this.unchanged] = [changed, unchanged];
    this.samples.splice(0, this.samples.length, ...alike);
  }

  async #findReadings(): Promise<void> {
    const [tick, ...others] = this.#delays;
    const found = tick && readingsOfTick(tick.id);
    const thread = this.unchanged.schedule.threads.find(({ name }) => name === tick?.thread);
    if (found === undefined || thread === undefined || others.length > 0) return;
    const decides = async (id: string): Promise<boolean> => !this.#isTimeUp() && (await this.#try([{ ...tick!, id }])) === this.changed;
    this.readings = await widenTick(thread, found, decides);
  }

  get #delays(): readonly Delay[] {
    return delaysOf(this.changed.schedule);
  }

  /** Keeps the run if it has the changed outcome. */
  async #try(delays: readonly Delay[]): Promise<Run> {
    const run = await this.#run(planOf(this.changed.schedule.seed, delays));
    if (haveSameOutcome(run, this.changed)) this.changed = run;
    return run;
  }

  /** One long delay is easier to understand than several that add up, or that partly cancel each other. */
  async #mergeDelays(): Promise<void> {
    const delays = this.#delays;
    if (delays.length === 1 || delays.length > maxDelaysToMerge || this.#isTimeUp()) return;
    const sumMs = sumOf(delays);
    const sums = delays.filter((one) => !isPause(this.changed.schedule, one)).map((delay) => ({ ...delay, ms: sumMs }));
    for (const delay of [...singleDelaysFor(this.changed.schedule, this.unchanged.schedule), ...sums])
      if ((await this.#try([delay])) === this.changed) return;
  }

  /** At the threshold, the two runs differ in the order of one pair of steps. */
  async #findThreshold(): Promise<void> {
    const delays = this.#delays;
    // A tick has a fixed duration.
    const last = delays.findLast(({ id }) => readingsOfTick(id) === undefined);
    const others = delays.filter((delay) => delay !== last);
    if (last === undefined) return;
    this.samples.push(this.changed, ...(others.length === 0 ? [this.unchanged] : []));
    const threadOf = (run?: Run): ThreadSchedule | undefined => run?.schedule.threads.find(({ name }) => name === last.thread);
    let low = threadOf(this.samples[1]);
    const precisionMs = this.changed.schedule.usesRealServer ? realResolutionMs : resolutionMs;
    for (let [lowMs, highMs] = [0, last.ms]; highMs - lowMs > precisionMs;) {
      if (this.#isTimeUp()) return void this.samples.splice(0);
      const high = this.samples.length > maxPredictions ? undefined : threadOf(this.changed);
      const ms = (low && high && predictDuration(low, lowMs, high, highMs)) ?? middleOf(lowMs, highMs);
      if (ms === 'known') return;
      const run = await this.#try([...others, { ...last, ms }]);
      this.samples.push(run);
      if (run === this.changed) highMs = ms;
      else [lowMs, low] = [ms, threadOf(run)];
      if ((run.failure === null) === (this.unchanged.failure === null)) this.unchanged = run;
    }
  }
}

/**
 * For a pair whose usual order the control run could not restore. A timer or an immediate counts only if that run has kept the
 * outcome too, and if its line fired once: any delay moves a step past some turn of a loop.
 */
function standsWithoutControl(pair: DecidingPair, hasKeptOutcome: boolean): boolean {
  const firesOnce = ([thread, timer]: TimerStep): boolean =>
    thread.steps.every((step) => step === timer || step.kind !== timer.kind || lineOf(thread, step) !== lineOf(thread, timer));
  return timersOf(pair).every((timer) => hasKeptOutcome && firesOnce(timer));
}

type TimerStep = readonly [ThreadSchedule, ScheduleStep];

function timersOf({ failing, first, passing, second }: DecidingPair): readonly TimerStep[] {
  const steps: readonly TimerStep[] = [
    [failing, first],
    [passing, second],
  ];
  return steps.filter(([, { kind }]) => stepTraits[kind].delay === 'pause');
}

/** The delay that makes a step late. One that can't be slow itself, such as the closing of a pipe, is late if its cause is. */
function delayIdFor({ steps }: ThreadSchedule, step: ScheduleStep): string {
  let slow = step;
  for (const earlier of steps.toReversed()) if (stepTraits[slow.kind].delay === 'none' && earlier.id === slow.cause) slow = earlier;
  return stepTraits[slow.kind].delay === 'pause' ? slow.id + beforeStart : slow.id;
}

function middleOf(lowMs: number, highMs: number): number {
  return highMs > 4 * Math.max(lowMs, shortDelayMs) ? Math.sqrt(Math.max(lowMs, shortDelayMs) * highMs) : (lowMs + highMs) / 2;
}

/** Whether the whole thread pauses, instead of one operation being slow. */
export function isPause({ threads }: Schedule, { thread, id }: Delay): boolean {
  if (id.endsWith(beforeStart)) return true;
  return (
    threads.find(({ name }) => name === thread)?.steps.some((step) => step.id === id && stepTraits[step.kind].delay === 'pause') ?? false
  );
}
