// The script that NODE_OPTIONS loads into every Node.js process of a terminal or debug session: decides whether to record it.
// It must be small and must not fail in any version of Node.js, so it imports no module of Node.js.

import { launchVariable, runtimeGlobal } from '../../model/contract/launch.ts';
import { findBootloader, withoutPreload } from '../../model/contract/nodeOptions.ts';
import { type AutoRecording, autoVariable, type TerminalSettings, terminalSettingsName } from './autoRecording.ts';
import { continueInWorker, findScript } from './ownProcess.ts';
import { kindOfProcess } from './processKind.ts';

try {
  delete require.cache[__filename];
  if ('getBuiltinModule' in process && process.versions.electron === undefined && !(runtimeGlobal in globalThis)) enter();
} catch {
  // Recording is off, the extension was removed, or a folder can't be written. The program runs untraced.
}

function enter(): void {
  if (withoutPreload(process.env.NODE_OPTIONS ?? '', __filename) === undefined) return continueInWorker();
  const script = findScript();
  const kind = kindOfProcess(script, process);
  if (kind === 'launcher') return restoreEnvironment();
  if (kind === 'packageManager') return;
  const variable = process.env[autoVariable];
  const requested = variable === undefined ? undefined : (JSON.parse(variable) as AutoRecording);
  if (kind === 'tool' && !requested?.isDebugged) return;
  const recording = requested ?? findTerminalRecording(kind === 'program' ? script! : process.cwd());
  if (recording !== undefined) start(recording);
}

/** Undefined if `path` is outside the workspace. @throws the Node.js system error if recording is off, or the window was closed */
function findTerminalRecording(path: string): AutoRecording | undefined {
  const { readFileSync } = process.getBuiltinModule('node:fs');
  const { relative, isAbsolute, sep } = process.getBuiltinModule('node:path');
  const { owner, folders } = JSON.parse(readFileSync(`${__dirname}/${terminalSettingsName}`, 'utf8')) as TerminalSettings;
  process.kill(owner, 0);
  const isInside = (way: string): boolean => way.split(sep)[0] !== '..' && !isAbsolute(way);
  return folders.find(({ root }) => isInside(relative(root, path)));
}

function start(recording: AutoRecording): void {
  if (!process.getBuiltinModule('node:worker_threads').isMainThread) return;
  const bootloader = findBootloader(process.env.NODE_OPTIONS ?? '');
  // With auto attach, the debugger's script may come after this one. The processes that it starts must not be recorded.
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

function restoreEnvironment(): void {
  delete process.env[autoVariable];
  const options = withoutPreload(process.env.NODE_OPTIONS ?? '', __filename);
  if (options === undefined) return;
  if (options === '') delete process.env.NODE_OPTIONS;
  else process.env.NODE_OPTIONS = options;
  // A shell or a debugger may have repeated the option.
  restoreEnvironment();
}
