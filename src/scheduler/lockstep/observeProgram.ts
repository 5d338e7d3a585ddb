// Tells the coordinator what judges a run: names, states, uncaught errors and exits. Refuses what can't be kept in lockstep.

import { subscribe } from 'node:diagnostics_channel';
import { basename } from 'node:path';
import { inspect } from 'node:util';
import { isMainThread } from 'node:worker_threads';
import type { Place } from '../../model/schedule/lockstep.ts';
import { isInPackageFolder } from '../../model/userCode.ts';
import { intercept } from '../../tracer/base/patch.ts';
import { depthOf, readAnnotation } from '../../tracer/features/nodes/readAnnotation.ts';
import { watchUnknownApis } from '../builtIns.ts';
import type { Methods } from '../internals.ts';
import type { Workers } from './workers.ts';
import type { World } from './world.ts';

const maxErrorLength = 200;

export function observeProgram(world: World): void {
  const { line, link } = world;
  subscribe('trace-concurrency', (value) => {
    const { step, node, state } = readAnnotation(value);
    if (step === 'name') line.tell({ kind: 'name', name: node });
    if (step !== 'down' && state === undefined) return;
    const { place } = world;
    line.tell({ kind: 'state', node, fields: state ?? null, place: place && (world.sites.findUserCode(depthOf(value)) ?? place) });
  });
  link.onState = (fields, node, names) => line.tell({ kind: 'state', node, fields, names, place: world.place });
  process.prependListener('exit', () => {
    link.readState?.();
    line.tell({ kind: 'exiting' });
  });
  // The parent of a worker gets its error.
  if (!isMainThread) return;
  intercept(process, '_fatalException', (handle, self, args) => {
    const isHandled = Reflect.apply(handle, self, args);
    if (!isHandled) line.tell({ kind: 'uncaught', error: describe(args[0]), place: placeOf(world, args[0]) });
    line.flush();
    return isHandled;
  });
}

function describe(error: unknown): string {
  const { name, message, code } =
    error instanceof Error ? (error as NodeJS.ErrnoException) : { name: '', message: inspect(error), code: '' };
  return [name, message || code].filter(Boolean).join(': ').split('\n')[0]!.slice(0, maxErrorLength);
}

/** The innermost line of the user's code in its stack, or else the one that has started the operation of the running callback. */
function placeOf({ member, parts }: World, error: unknown): Place {
  const { root } = member.membership;
  for (const frame of String((error as Error | null)?.stack).split('\n')) {
    const [, file, line, column] = /^\s+at .*?([^(]*):(\d+):(\d+)\)?$/.exec(frame.replace(`file://${root}`, root)) ?? [];
    const at = file?.indexOf(`${root}/`) ?? -1;
    if (at >= 0 && !isInPackageFolder(file!))
      return { file: `.${file!.slice(at + root.length)}`, line: Number(line), column: Number(column) };
  }
  return parts.steps.running?.site.userCode ?? null;
}

export function refuseOutsideWork(world: World, workers: Workers): void {
  const { binding } = world.internals;
  const prototypeOf = (type: unknown): object => (type as Methods).prototype as object;
  intercept(process, 'dlopen', (_open, _self, [, path]) => world.refuse(`loads the native addon ${basename(String(path))}`));
  watchUnknownApis(world.internals, (name) => world.refuse(`uses ${name}`));
  intercept(process, 'execve', () => world.refuse('calls process.execve'));
  for (const type of [binding('fs_event_wrap').FSEvent, binding('fs').StatWatcher])
    intercept(prototypeOf(type), 'start', () => world.refuse('watches a file'));
  intercept(Atomics, 'waitAsync', () => world.refuse('calls Atomics.waitAsync'));
  intercept(Atomics, 'wait', (wait, self, [array, index, value, ms]) => {
    if (workers.hasOthers) world.refuse('calls Atomics.wait while it has other threads');
    // Only the worker of a loader can end a wait that has no limit.
    if (!Number.isFinite(ms)) return wait.call(self, array, index, value, ms);
    const result = wait.call(self, array, index, value, 0);
    if (result === 'timed-out') world.parts.time.pause(Math.max(0, ms as number));
    return result;
  });
}
