// Runs small programs with and without the module loader of the tracer.

import { execFile } from 'node:child_process';
import { copyFileSync, existsSync, mkdirSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { buildSync } from 'esbuild';
import { testTimeoutMs } from '../../../support/timeouts.ts';
import { inTurn, lazily } from '../../support/inTurn.ts';

const root = join(import.meta.dirname, '../../../..');

export interface Bundles {
  readonly folder: string;
  readonly preload: string;
}

/** The folder is also the cache, so only the first program compiles the bundles. */
export const sharedBundles = lazily(buildBundles);

function buildBundles(): Bundles {
  const folder = mkdtempSync(join(tmpdir(), 'loading-bundles-'));
  buildSync({
    absWorkingDir: root,
    entryPoints: ['test/e2e/tracer/loading/loadingPreload.ts'],
    outfile: join(folder, 'preload.cjs'),
    bundle: true,
    platform: 'node',
    format: 'cjs',
    target: 'node22.18',
    minify: true,
  });
  for (const name of ['transform.cjs', 'resolve.cjs', 'compile.cjs']) copyFileSync(join(root, 'dist', name), join(folder, name));
  return { folder, preload: join(folder, 'preload.cjs') };
}

/** Contents by file name. */
export type Program = Readonly<Record<string, string>>;

export function writeProgram(files: Program): string {
  const folder = mkdtempSync(join(tmpdir(), 'loading-program-'));
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text);
  }
  return folder;
}

/** Joins programs, each in a folder of its own, into one that runs them in turn. Their only argument is their entry point. */
export function joinPrograms(programs): { readonly files: Program; readonly args: readonly string[] } {
  const files = programs.flatMap((program, at) => Object.entries(program.files).map(([name, text]) => [`${at}/${name}`, text]));
  return { files: Object.fromEntries(files), args: [inTurn, ...programs.map(({ args }, at) => `${at}/${args[0]}`)] };
}

export interface Outcome {
  readonly stdout: string;
  readonly stderr: string;
  readonly status: number | null;
}

export interface Report {
  readonly notes: readonly string[];
  readonly sources: readonly {
    readonly path: string;
    readonly sites: readonly { readonly name: string; readonly line: number; readonly column: number }[];
  }[];
}

export interface RunRequest {
  readonly node: string;
  readonly folder: string;
  readonly args: readonly string[];
  readonly bundles?: Bundles;
}

export async function run({ node, folder, args, bundles }: RunRequest): Promise<Outcome & { readonly report: Report }> {
  const report = join(folder, '.report.json');
  const inherited = {
    ...process.env,
    FORCE_COLOR: undefined,
    NO_COLOR: undefined,
    VITEST: undefined,
    NODE_ENV: undefined,
  };
  const env = bundles === undefined ? inherited : { ...inherited, LOADING_TEST_FOLDER: bundles.folder, LOADING_TEST_REPORT: report };
  const options = bundles === undefined ? [] : ['--require', bundles.preload];
  const { stdout, stderr, status } = await runToEnd(node, [...options, ...args], folder, env);
  const isReported = existsSync(report);
  return {
    stdout,
    stderr: stderr.replace(/\(node:\d+\)/g, '(node:PID)'),
    status,
    report: isReported ? JSON.parse(readFileSync(report, 'utf8')) : { notes: [], sources: [] },
  };
}

function runToEnd(node: string, args: readonly string[], cwd: string, env: NodeJS.ProcessEnv): Promise<Outcome> {
  return new Promise((done) => {
    const child = execFile(node, args, { cwd, env, timeout: testTimeoutMs }, (_error, stdout, stderr) => {
      done({ stdout, stderr, status: child.exitCode });
    });
  });
}
