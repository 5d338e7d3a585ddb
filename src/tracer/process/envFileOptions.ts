// Reads NODE_OPTIONS from an env file, as used by `--env-file`.

import { util } from '../patching/nodeUtil.ts';
import { readFileSync } from '../patching/originalFs.ts';

// Captured at startup, because the program may replace it.
const { parseEnv } = util;

/** @returns undefined if the file has no NODE_OPTIONS or can't be read */
export function readNodeOptions(path: string): string | undefined {
  try {
    return parseEnv(readFileSync(path, 'utf8')).NODE_OPTIONS;
  } catch {
    return undefined;
  }
}
