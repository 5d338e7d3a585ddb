// Selects the Node.js that runs the program and checks its version.

import { execFile, spawnSync } from 'node:child_process';
import { basename, resolve } from 'node:path';
import { describeSystemError, HostError } from '../errors.ts';

/** These versions have `module.registerHooks` and strip types without a flag. */
export const nodeRange = '22.18 or a later 22, or 24 and newer';

export interface NodeInUse {
  /** An absolute path, or a name on the PATH. */
  readonly path: string;
  /** Without the leading `v`. */
  readonly version: string;
}

/** Returns the Node.js at `path`, by default the one that runs this process. @throws HostError NODE_NOT_USABLE if it can't start or is too old */
export function chooseNode(path: string | undefined): NodeInUse {
  const node = path === undefined ? { path: process.execPath, version: process.versions.node } : readNodeVersion(path);
  if (!canBeTraced(node.version)) {
    throw new HostError('NODE_NOT_USABLE', `Node.js ${node.version} (${node.path}) is not supported: expected ${nodeRange}`);
  }
  // The program may run in another folder.
  return basename(node.path) === node.path ? node : { ...node, path: resolve(node.path) };
}

/** Whether this version of Node.js supports the tracer and the command line. `version` has no leading `v`. */
export function canBeTraced(version: string): boolean {
  const [major, minor] = version.split('.').map(Number) as [number, number];
  return major >= 24 || (major === 22 && minor >= 18);
}

/** Parses the output of `node --version`. The result has no leading `v`; null if this is not Node.js. */
function parseNodeVersion(output: string): string | null {
  return /^v(\d+\.\d+\.\d+\S*)\s*$/.exec(output)?.[1] ?? null;
}

/** The version without the `v`, or null if the file is not a working Node.js executable. The shim of a version manager asks `cwd`. */
export function askNodeVersion(path: string, cwd?: string): Promise<string | null> {
  return new Promise<string | null>((answer) => {
    execFile(path, ['--version'], { ...versionOptions(), cwd }, (_error, stdout) => answer(parseNodeVersion(stdout)));
  }).catch(() => null);
}

function versionOptions(): {
  readonly encoding: 'utf8';
  readonly env: NodeJS.ProcessEnv;
  readonly timeout: number;
  readonly windowsHide: true;
} {
  // NODE_OPTIONS could preload modules, which may print or fail.
  const { NODE_OPTIONS: _, ...env } = process.env;
  return { encoding: 'utf8', env, timeout: 10_000, windowsHide: true };
}

function readNodeVersion(path: string): NodeInUse {
  const result = spawnSync(path, ['--version'], versionOptions());
  if (result.error !== undefined)
    throw new HostError('NODE_NOT_USABLE', `${path} can't be started as Node.js: ${describeSystemError(result.error)}`, {
      cause: result.error,
    });
  const version = parseNodeVersion(result.stdout);
  if (version === null) {
    const found = result.stdout.split('\n', 1)[0] ?? '';
    throw new HostError(
      'NODE_NOT_USABLE',
      `${path} is not Node.js: expected a version such as v26.0.0, found ${JSON.stringify(found.slice(0, 60))}`,
    );
  }
  return { path, version };
}
