// Moves the times of an OS thread that Linux has reported late into the intervals in which they passed.
//
// Linux adds a wait for a CPU when it has ended, so an interval can get more time than it has. The excess lies right before it.

import { counterScale } from '../../model/trace/counters.ts';
import type { SampledSeries } from './sampledSeries.ts';

const whole = 1 / counterScale.part;

interface Interval {
  readonly fromNs: number;
  readonly running: number;
  readonly runnable: number;
}

/** The series of a sampler, in their order, with the shares of each thread adding up to at most 1. O(samples). */
export function settleShares(series: readonly SampledSeries[]): readonly SampledSeries[] {
  const settled = [...series];
  for (let at = 1; at < series.length; at++) {
    const [running, runnable] = [series[at - 1], series[at]];
    if (running.kind !== 'running' || runnable.kind !== 'runnable' || running.osThread === 0 || running.osThread !== runnable.osThread)
      continue;
    const steps = stepsOf(running, runnable);
    if (steps.every((step) => step.running + step.runnable <= whole)) continue;
    const moved = moveBack(steps, Math.max(running.lastNs, runnable.lastNs));
    const fromNs = moved.map((step) => step.fromNs);
    settled[at - 1] = { ...running, fromNs, value: moved.map((step) => step.running) };
    settled[at] = { ...runnable, fromNs, value: moved.map((step) => step.runnable) };
  }
  return settled;
}

/** One for each time at which either series changes. */
function stepsOf(running: SampledSeries, runnable: SampledSeries): readonly Interval[] {
  const steps: Interval[] = [];
  for (let [ran, waited] = [0, 0]; ran < running.fromNs.length || waited < runnable.fromNs.length;) {
    const fromNs = Math.min(running.fromNs[ran] ?? Infinity, runnable.fromNs[waited] ?? Infinity);
    if (running.fromNs[ran] === fromNs) ran++;
    if (runnable.fromNs[waited] === fromNs) waited++;
    steps.push({ fromNs, running: running.value[ran - 1] ?? 0, runnable: runnable.value[waited - 1] ?? 0 });
  }
  return steps;
}

function moveBack(steps: readonly Interval[], endNs: number): readonly Interval[] {
  const moved: Interval[] = [];
  /** The excess, as share × time. */
  let [ran, waited] = [0, 0];
  for (let at = steps.length - 1; at >= 0; at--) {
    const step = steps[at];
    const toNs = steps[at + 1]?.fromNs ?? endNs;
    const [length, room] = [toNs - step.fromNs, whole - step.running - step.runnable];
    // A step can be a long sleep, and then only its end is filled.
    const filledNs = room > 0 ? Math.min(length, Math.ceil((ran + waited) / room)) : length;
    if (filledNs > 0) {
      const running = Math.min(whole, step.running + ran / filledNs);
      const runnable = Math.min(whole - running, step.runnable + waited / filledNs);
      ran = Math.max(0, ran + (step.running - running) * filledNs);
      waited = Math.max(0, waited + (step.runnable - runnable) * filledNs);
      moved.push({ fromNs: toNs - filledNs, running, runnable });
      if (filledNs < length) [ran, waited] = [0, 0];
    }
    if (filledNs < length) moved.push(step);
  }
  return moved.reverse();
}
