// Records a project that throws an error, and checks the place of its finding.

import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { buildSync } from 'esbuild';
import { expect } from 'vitest';
import { collectFindings } from '../../../src/analysis/rules/collectFindings.ts';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { record } from './record.ts';
import { makeFolder } from './runs.ts';

/** A helper without async code, which the tracer does not change. `enum` must be compiled, which moves the lines after it. */
export const helper = `enum Mode {
  Strict = 1,
}
export function check(value: unknown): void {
  if (value !== Mode.Strict) throw new RangeError('not strict');
}
`;
export const main = `import { check } from './helper.ts';
interface Row { readonly id: number }

export async function load(row: Row): Promise<void> {
  await null;
  check(row.id);
}
void load({ id: 2 });
`;

export interface Case {
  readonly name: string;
  readonly files: Readonly<Record<string, string>>;
  /** Compiles main.ts to dist/main.js. */
  readonly sourcemap?: 'inline' | 'linked';
  readonly program: string;
  /** Options of Node.js. */
  readonly options?: string;
  readonly place: string;
}

function createProject({ files, sourcemap }: Case): string {
  const folder = makeFolder();
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text);
  }
  if (sourcemap !== undefined) {
    buildSync({
      entryPoints: [join(folder, 'main.ts')],
      outdir: join(folder, 'dist'),
      bundle: true,
      format: 'cjs',
      platform: 'node',
      sourcemap,
    });
  }
  return folder;
}

export async function expectPlace(project: Case, path: string): Promise<void> {
  const folder = createProject(project);
  const { trace } = await record([project.program], {
    node: path,
    cwd: folder,
    env: { ...process.env, NODE_OPTIONS: project.options },
  });
  const places = collectFindings(loadTrace(trace).trace).map(({ location }) =>
    location === null ? 'unknown' : `${relative(folder, location.file)}:${location.line}:${location.column}`,
  );
  expect(places).toEqual([project.place]);
}
