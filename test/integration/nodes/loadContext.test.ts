// The load hook tells `import` from `require` by `importAttributes`. Node.js does not promise that, so each version is asked.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { makeFolder, run } from '../../e2e/support/runs.ts';
import { nodes } from '../../support/nodes.ts';

const program = `require('node:module').registerHooks({
  load: (url, context, next) => (console.log(url.split('/').at(-1), context.importAttributes !== undefined), next(url, context)),
});
require('./required.cjs');
require('./required.mjs');
import('./imported.mjs');`;

it.each([{ version: '26', path: process.execPath }, ...nodes])('only an import has attributes on Node $version', async ({ path }) => {
  const cwd = makeFolder();
  for (const name of ['required.cjs', 'required.mjs', 'imported.mjs']) writeFileSync(join(cwd, name), '');
  const { stdout } = await run(path, ['--conditions=import', '--conditions=require', '-e', program], { cwd });
  expect(stdout).toBe('required.cjs false\nrequired.mjs false\nimported.mjs true\n');
});
