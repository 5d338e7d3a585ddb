// `node --require trace-concurrency/register`: records this process into a ring on disk, without a launcher.
// V8 compiles this script at every start, so all that it can leave to a cached bundle is in `startRegistered.ts`.

import { join } from 'node:path';
import { isMainThread } from 'node:worker_threads';
import { continueInWorker, findScript } from '../../host/auto/ownProcess.ts';
import { kindOfProcess } from '../../host/auto/processKind.ts';
import { describeSystemError } from '../../host/errors.ts';
import { openCacheFolder } from '../../host/files/cacheFolder.ts';
import { chooseNode } from '../../host/nodes/nodeVersion.ts';
import { launchVariable, type Preload, runtimeGlobal } from '../../model/contract/launch.ts';
import { warn } from './warn.ts';

try {
  delete require.cache[__filename];
  // Child processes inherit this script, and are already part of the run.
  if (!(runtimeGlobal in globalThis)) register();
} catch (error) {
  warn(`${describeSystemError(error)}. The program runs without recording.`);
}

function register(): void {
  if (!isMainThread) return continueInWorker();
  const kind = kindOfProcess(findScript(), process);
  if (kind === 'launcher' || kind === 'packageManager') return;
  chooseNode(undefined);
  const preload = requireIdlePreload();
  const bundle = preload.loadBundle(join(__dirname, 'startRegistered.cjs'), openCacheFolder(process.env));
  const contract = (bundle.exports as typeof import('./startRegistered.ts')).startRegistered(__dirname);
  bundle.save();
  process.env[launchVariable] = JSON.stringify(contract);
  preload.start();
}

function requireIdlePreload(): Preload {
  // With the contract of another run, it would start at once.
  delete process.env[launchVariable];
  const path = join(__dirname, 'preload.cjs');
  const { preload } = require(path) as { readonly preload: Preload };
  delete require.cache[path];
  return preload;
}
