// The script that NODE_OPTIONS loads into every Node.js process of a terminal or debug session: decides whether to record it.
// It must be small and must not fail in any version of Node.js, so it imports no module of Node.js.

import { type LaunchContract, launchVariable, runtimeGlobal } from '../../model/launch.ts';
import { findBootloader, withoutPreload } from '../../model/nodeOptions.ts';
import { type AutoRecording, autoVariable } from './autoRecording.ts';
import { kindOfProcess } from './processKind.ts';

try {
  delete require.cache[__filename];
  if ('getBuiltinModule' in process && process.versions.electron === undefined && !(runtimeGlobal in globalThis)) enter();
} catch {
  // The extension was removed, or a folder can't be written. The program runs untraced.
}

function enter(): void {
  const variable = process.env[autoVariable];
  if (variable === undefined) return continueInWorker();
  const recording = JSON.parse(variable) as AutoRecording;
  const kind = kindOfProcess(findScript(), process);
  if (kind === 'launcher') restoreEnvironment();
  else if (kind === 'program' || (kind === 'tool' && recording.isDebugged)) start(recording);
}

function start(recording: AutoRecording): void {
  if (!process.getBuiltinModule('node:worker_threads').isMainThread) return;
  const bootloader = findBootloader(process.env.NODE_OPTIONS ?? '');
  if (bootloader !== undefined) require(bootloader.path);
  const bundle = require.resolve(`${recording.dist}/startOwnRun.cjs`);
  const { startOwnRun } = require(bundle) as typeof import('./startOwnRun.ts');
  delete require.cache[bundle];
  const contract = startOwnRun(recording);
  if (contract === null) return;
  restoreEnvironment();
  process.env[launchVariable] = JSON.stringify(contract);
  require(contract.preload);
}

/** A worker of a recorded program inherits the options of its process, which have this script instead of the preload. */
function continueInWorker(): void {
  const launch = process.getBuiltinModule('node:worker_threads').getEnvironmentData(launchVariable) as { contract: string } | undefined;
  if (launch !== undefined) require((JSON.parse(launch.contract) as LaunchContract).preload);
}

/** Resolves links, because the commands of packages are links into their folders. */
function findScript(): string | null {
  const script = process.argv[1];
  if (script === undefined || script === '-') return null;
  try {
    return process.getBuiltinModule('node:fs').realpathSync.native(script);
  } catch {
    // The extension of the file was omitted.
    return script;
  }
}

function restoreEnvironment(): void {
  delete process.env[autoVariable];
  const options = withoutPreload(process.env.NODE_OPTIONS ?? '', __filename);
  if (options === '') delete process.env.NODE_OPTIONS;
  else if (options !== undefined) process.env.NODE_OPTIONS = options;
}
