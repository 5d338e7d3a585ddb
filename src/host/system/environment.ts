// Reads and sets environment variables. Windows ignores the case of their names, but a copy of `process.env` does not.

import { posix, win32 } from 'node:path';

function namesOf(environment: NodeJS.ProcessEnv, name: string, platform: NodeJS.Platform): readonly string[] {
  // Of several spellings, Node.js passes on the first one in this order.
  return platform === 'win32'
    ? Object.keys(environment)
        .filter((each) => each.toUpperCase() === name.toUpperCase())
        .sort()
    : [name];
}

export function readVariable(
  environment: NodeJS.ProcessEnv,
  name: string,
  platform: NodeJS.Platform = process.platform,
): string | undefined {
  return environment[namesOf(environment, name, platform)[0] ?? name];
}

/** Returns a copy with these variables. One that exists keeps its spelling, such as `Path`. */
export function withVariables(
  environment: NodeJS.ProcessEnv,
  variables: NodeJS.ProcessEnv,
  platform: NodeJS.Platform = process.platform,
): NodeJS.ProcessEnv {
  const copy = { ...environment };
  for (const [name, value] of Object.entries(variables)) {
    const [first = name, ...others] = namesOf(copy, name, platform);
    for (const other of others) delete copy[other];
    copy[first] = value;
  }
  return copy;
}

/** A desktop editor sets this variable for its extensions. It would turn Electron or Cypress in the user's program into plain Node.js. */
export function withoutEditorVariable(environment: NodeJS.ProcessEnv): NodeJS.ProcessEnv {
  const { ELECTRON_RUN_AS_NODE: _, ...others } = environment;
  return others;
}

/** The folders of the PATH, in its order. Relative entries, such as the current folder, are skipped. */
export function readPath(environment: NodeJS.ProcessEnv, platform: NodeJS.Platform = process.platform): readonly string[] {
  const { delimiter, isAbsolute } = platform === 'win32' ? win32 : posix;
  const folders = (readVariable(environment, 'PATH', platform) ?? '').split(delimiter);
  return (platform === 'win32' ? folders.map((folder) => folder.replaceAll('"', '')) : folders).filter((folder) => isAbsolute(folder));
}

/** Returns a copy in which the folder is the first one of the PATH. */
export function withFolderOnPath(
  folder: string,
  environment: NodeJS.ProcessEnv,
  platform: NodeJS.Platform = process.platform,
): NodeJS.ProcessEnv {
  const folders = [folder, readVariable(environment, 'PATH', platform)].filter(Boolean);
  return withVariables(environment, { PATH: folders.join((platform === 'win32' ? win32 : posix).delimiter) }, platform);
}

/** `cmd.exe` has no `PORT=1 command`. With this, one configuration serves all platforms. */
export function splitVariables(
  line: string,
  platform: NodeJS.Platform = process.platform,
): readonly [command: string, variables: Record<string, string>] {
  const found = platform === 'win32' ? [...line.matchAll(/\s*([A-Za-z_]\w*)=(?:"([^"]*)"|'([^']*)'|(\S*))\s+/gy)] : [];
  const variables = Object.fromEntries(found.map(([, name, double, single, plain]) => [name!, double ?? single ?? plain!]));
  return [line.slice(found.reduce((length, [text]) => length + text.length, 0)), variables];
}

/** Test runners set these for their own children. A runner that sees them behaves like such a child. */
export const runnerVariables: RegExp = /^(NODE_TEST_CONTEXT|JEST_WORKER_ID|VITEST(_\w+)?)$/;
