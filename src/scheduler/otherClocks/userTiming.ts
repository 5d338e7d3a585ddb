// Gives `performance.mark` and `performance.measure` the virtual time wherever they would read the real one.

import { performance } from 'node:perf_hooks';
import { intercept } from '../../tracer/base/patch.ts';
import type { Methods } from '../internals.ts';

/** Invalid arguments are passed on unchanged, so that Node.js reports them. */
export function replaceUserTiming(uptimeMs: () => number): void {
  const prototype = Object.getPrototypeOf(performance) as object;
  const withStart = (args: unknown[]): unknown[] => {
    const options = (args[1] ?? {}) as Methods;
    if (args.length === 0 || typeof options !== 'object' || Array.isArray(options)) return args;
    return [args[0], { detail: options.detail, startTime: options.startTime ?? uptimeMs() }];
  };
  const withEnd = (args: unknown[]): unknown[] => {
    const [name, from, endMark] = args;
    if (args.length === 0 || endMark !== undefined) return args;
    const { start, end, duration, detail } = Object(from) as Methods;
    if (start === undefined && end === undefined) return [name, from, uptimeMs()];
    return end === undefined && duration === undefined ? [name, { start, detail, end: uptimeMs() }] : args;
  };
  intercept(prototype, 'mark', (mark, self, args) => Reflect.apply(mark, self, withStart(args)));
  intercept(prototype, 'measure', (measure, self, args) => Reflect.apply(measure, self, withEnd(args)));
}
