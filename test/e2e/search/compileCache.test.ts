// The runs of a search share their compiled code, and the program does not notice that.

import { existsSync, readdirSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { withScheduledCommand } from '../../support/scheduledRuns.ts';
import { makeFolder } from '../../unit/cli/commandLine.ts';

const program = `const Module = require('node:module');
const seen = { variable: process.env.NODE_COMPILE_CACHE, folder: Module.getCompileCacheDir() };
if (process.argv[2] === 'asks') seen.statuses = [1, 2].map(() => Module.enableCompileCache().status);
console.log(JSON.stringify(seen));`;

const commands = { program: ['a.cjs'], command: [process.execPath, 'a.cjs'] };

async function searchAs(kind, args: readonly string[], variables: NodeJS.ProcessEnv = {}): Promise<{ seen: unknown; hasCache: boolean }> {
  const environment = { ...process.env, NODE_COMPILE_CACHE: undefined, ...variables };
  const request = { kind, command: [...commands[kind], ...args], cwd: makeFolder({ 'a.cjs': program }), environment };
  let result = { seen: undefined, hasCache: false };
  await withScheduledCommand(request, async (command) => {
    const { output } = await command.run({ seed: 0, delays: {} }, false);
    const cache = join(dirname(command.newTracePath()), 'compiled');
    result = { seen: JSON.parse(output), hasCache: existsSync(cache) && readdirSync(cache, { recursive: true }).length > 1 };
  });
  return result;
}

describe.each(Object.keys(commands))('a %s', (kind) => {
  const search = (args, variables?) => searchAs(kind, args, variables);

  it('fills a cache in the folder of the search, which the program does not see', async () => {
    expect(await search([])).toEqual({ seen: {}, hasCache: true });
  });

  it('lets a program enable the cache as if there were none', async () => {
    const [enabled, alreadyEnabled] = [1, 2];
    expect((await search(['asks'])).seen).toEqual({ statuses: [enabled, alreadyEnabled] });
  });

  it('leaves the cache of the user in place', async () => {
    const own = makeFolder();
    expect(await search([], { NODE_COMPILE_CACHE: own })).toEqual({
      seen: { variable: own, folder: expect.stringContaining(own) },
      hasCache: false,
    });
  });

  it('has no cache while V8 measures coverage', async () => {
    expect(await search([], { NODE_V8_COVERAGE: makeFolder() })).toEqual({ seen: {}, hasCache: false });
  });
});
