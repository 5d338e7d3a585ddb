// Transforms every source file of the installed packages: the transformer never throws, no analysis fails, and each result parses.
// Every tenth file also gets the probes of `--instances`, and every fifteenth those of `--variables`. TypeScript is rare, and gets both.

import { hash } from 'node:crypto';
import { globSync, readdirSync, readFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { findTransformProblem } from '../../support/transformProblem.ts';
import type { SoakResult } from '../soak.ts';

const root = join(import.meta.dirname, '../../..');

function sourceFilesIn(folder: string): readonly string[] {
  return readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile() && /(?<!\.d)\.[cm]?[jt]sx?$/.test(entry.name))
    .map(({ parentPath, name }) => join(parentPath, name));
}

export async function* soak(): AsyncGenerator<SoakResult, void> {
  const installed = globSync(['node_modules', 'test/packages/*/node_modules', 'test/packages/runners/*/node_modules'], { cwd: root });
  const seen = new Set<string>();
  for (const folder of installed.map((path) => join(root, path))) {
    let [files, units] = [0, 0];
    for (const fileName of sourceFilesIn(folder)) {
      const source = readFileSync(fileName, 'utf8');
      const digest = hash('sha1', source);
      if (seen.has(digest)) continue;
      seen.add(digest);
      files++;
      units += source.length;
      const request = { source, fileName, format: 'unambiguous', typescript: /tsx?$/.test(fileName) } as const;
      const options = {
        ...((request.typescript || files % 10 === 0) && { instances: ['Node'] }),
        ...((request.typescript || files % 15 === 0) && { recordsVariables: true }),
      };
      const problem =
        findTransformProblem(request) ?? (Object.keys(options).length > 0 ? findTransformProblem({ ...request, ...options }) : null);
      if (problem !== null) yield { text: `${relative(root, fileName)}: ${problem}`, hasPassed: false };
    }
    yield { text: `${relative(root, folder)}: ${files} further files, ${Math.round(units / 1e6)} MB`, hasPassed: true };
  }
}
