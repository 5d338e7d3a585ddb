// Saves the TypeScript snippets of a project's README under the names in their first lines, checks their types, and runs them.
// A snippet that starts with `// From app/FILE` must instead be a part of that file, which `npm run dev` runs.

import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { expect } from 'vitest';

/** What each snippet prints. The others only export something. */
const outputs: Readonly<Record<string, RegExp>> = {
  'download.ts': /^http:\S+ ok 5\n$/,
};

const withoutIndents = (code: string): string => code.replaceAll(/^ +/gm, '');

export async function checkSnippets(project: string, variables: NodeJS.ProcessEnv): Promise<void> {
  const env = { ...variables, no_proxy: '127.0.0.1', NO_COLOR: '1', FORCE_COLOR: undefined };
  const node = (...args: readonly string[]) => promisify(execFile)(process.execPath, args, { cwd: project, env });
  const names = Array.from(readFileSync(join(project, 'README.md'), 'utf8').matchAll(/^```[jt]s\n(.*?)^```/gms), ([, code = '']) => {
    const [, source, excerpt] = /^\/\/ From (app\/\S+)\n(.*)/s.exec(code) ?? [];
    if (source !== undefined) {
      expect(withoutIndents(readFileSync(join(project, source), 'utf8'))).toContain(withoutIndents(excerpt));
      return [];
    }
    const name = /^\/\/ (\w+\.ts)/.exec(code)?.[1];
    if (name === undefined) throw new Error(`Expected the name of a file in the first line of this snippet:\n${code}`);
    writeFileSync(join(project, name), code);
    return [name];
  }).flat();
  if (names.length === 0) return;
  writeFileSync(join(project, 'snippets.json'), JSON.stringify({ extends: './tsconfig.json', include: names }));
  await node('node_modules/typescript/bin/tsc', '--project', 'snippets.json', '--singleThreaded');
  const origin = createServer((_, response) => response.end('hello')).listen(0, '127.0.0.1');
  await once(origin, 'listening');
  try {
    const url = `http://127.0.0.1:${(origin.address() as AddressInfo).port}/`;
    for (const name of names) expect((await node(name, url)).stdout, name).toMatch(outputs[name] ?? /^$/);
  } finally {
    origin.close();
  }
}
