// Observes the native jobs in which newer versions of Node.js write a whole file or copy a whole folder.

import fs from 'node:fs';
import { intercept, interceptNew, type Method } from '../../tracer/base/patch.ts';
import type { Internals, Methods } from '../internals.ts';

/** `note` gets the arguments of the constructor when a job starts, or those of `run` if the constructor was out of reach. */
export function beforeJob(files: Methods, name: string, note: (args: unknown[]) => void): void {
  const Job = files[name] as (new (...args: unknown[]) => object) | undefined;
  if (Job === undefined) return;
  const argumentsOf = new WeakMap<object, unknown[]>();
  interceptNew(files, name, (_Job, args) => {
    const job = new Job(...args);
    argumentsOf.set(job, args);
    return job;
  });
  intercept(Job.prototype, 'run', (run, job, args) => {
    const known = argumentsOf.get(job) ?? args;
    if (known.length > 0) note(known);
    return Reflect.apply(run, job, args);
  });
}

/** `fs.writeFile` has kept the original constructor, so the flags of its job are taken from its last call for that path. */
export function beforeWriteJob({ binding, module }: Internals, note: (args: [path: unknown, flags: unknown]) => void): void {
  if (binding('fs').WriteFileJob === undefined) return;
  const toFlags = module('internal/fs/utils').stringToFlags as Method;
  const toPath = module('internal/url').toPathIfFileURL as Method;
  const lastFlags = new Map<string, unknown>();
  intercept(fs, 'writeFile', (writeFile, self, args) => {
    const result = Reflect.apply(writeFile, self, args);
    lastFlags.set(String(toPath(args[0])), (args[2] as Methods | undefined)?.flag);
    return result;
  });
  beforeJob(binding('fs'), 'WriteFileJob', ([path, flags]) => note([path, flags ?? toFlags(lastFlags.get(String(path)) || 'w')]));
}
