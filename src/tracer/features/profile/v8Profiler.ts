// Runs V8's CPU profiler through a session within the thread, which opens no port.

import type { Profiler } from 'node:inspector';
import { sampleIntervalUs } from '../../../model/facts/sampleBatch.ts';

export interface V8Profiler {
  /** Returns the samples since the last call. @param isLast - whether to stop sampling */
  take(isLast: boolean): Profiler.Profile;
}

/** The anchor keeps its samples, about 50 bytes each, so it is replaced at this age. */
const maxAnchorUs = 300e6;
const anchorTitle = 'Trace Concurrency';

/**
 * V8 discards its profiler with the last profile, and walks the heap to set up the next one, which takes 50 ms or more. A second profile,
 * the anchor, prevents that. Only the console can start one.
 * @throws Error if this Node.js has no inspector, or refuses it
 */
export function startV8Profiler(): V8Profiler {
  const inspector = process.getBuiltinModule('node:inspector');
  const { profile, profileEnd } = inspector.console;
  const call = connectTo('Profiler');
  const enable = (): void => {
    call('enable');
    call('setSamplingInterval', { interval: sampleIntervalUs });
    profile(anchorTitle);
  };
  enable();
  call('start');
  let anchoredUs: number | undefined;
  return {
    take(isLast) {
      const taken = (call('stop') as Profiler.StopReturnType).profile;
      anchoredUs ??= taken.startTime;
      const isOld = taken.endTime - anchoredUs > maxAnchorUs;
      if (isLast || isOld) call('disable');
      if (isLast) return taken;
      if (isOld) {
        // The console also starts a profile in each session of the program that has enabled the profiler.
        profileEnd(anchorTitle);
        enable();
        anchoredUs = undefined;
      }
      call('start');
      return taken;
    },
  };
}

/** Returns the function that calls a method of this domain of the inspector. */
export function connectTo(domain: string): (method: string, parameters?: object) => unknown {
  const session = new (process.getBuiltinModule('node:inspector').Session)();
  // Captured at startup, because the program or the tracer may replace it.
  const post = session.post.bind(session) as (method: string, parameters: object, callback: (...answer: unknown[]) => void) => void;
  session.connect();
  return (method: string, parameters: object = {}): unknown => {
    let answer: readonly unknown[] = [];
    // A session within the thread answers before `post` returns.
    post(`${domain}.${method}`, parameters, (...given) => {
      answer = given;
    });
    if (answer[0]) throw answer[0];
    return answer[1];
  };
}
