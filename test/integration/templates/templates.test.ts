// Every template as a user gets it: created outside of the repository, installed, type-checked, tested, started and traced.
// Most of the cost is the start of processes, so the projects share their `node_modules`, and their own suites a compile cache.

import { exec, execFile, spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { promisify } from 'node:util';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { collectFindings } from '../../../src/analysis/rules/collectFindings.ts';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { exportNdjson } from '../../../src/interchange/ndjson.ts';
import { readCatalog, type Template } from '../../../src/scaffold/catalog.ts';
import { translateText } from '../../../src/text/translate.ts';
import { overviewOf } from '../../../src/viewmodel/overview.ts';
import { leftListOf } from '../../../src/viewmodel/run/leftList.ts';
import { untimedFindings } from '../../support/anySpeed.ts';
import { withCompileCache } from '../../support/compileCache.ts';
import { isThorough } from '../../support/thorough.ts';
import { appPictures, checkAppPicture } from './app.ts';
import { fillCompileCache } from './compileCache.ts';
import { checkRandomState } from './raft.ts';
import { checkSnippets } from './snippets.ts';

vi.setConfig({ testTimeout: 900_000, hookTimeout: 300_000 });

const root = join(import.meta.dirname, '../../..');
const commandLine = join(root, 'dist/cli.cjs');
const run = promisify(execFile);
/** On Windows, only a shell can start npm. */
const runInShell = promisify(exec);
/** Durations differ from run to run. */
const withoutNumbers = (text: string): string => text.replaceAll(/\d+/g, '#').replaceAll(/\s+/g, ' ');
/** Shortens the random tests of Raft and the labs. `npm run soak -- templates` runs them in full. */
const shortRuns = { SCHEDULES: '100', SEEDS: '5' };
/** Parts of the names of stress tests, which only `npm run soak -- templates` runs. Others with the same processes and faults run here. */
const stressTests = [
  'that are killed at random',
  'that is killed at random',
  'a run survives a restart of Redis',
  'the range of a dead worker is taken over',
  'all servers lose their power at once',
  'a cluster under chaos',
  'clients of Maelstrom',
];
/** Their examples run only once, traced. The others also run untraced, and must print the same. */
const longExamples = isThorough ? [] : ['actors', 'raft', 'fetch', 'messages', 'cloud'];
/** `npm test` traces their examples. `npm run test:templates` traces those of the labs. */
const mainTemplates = ['rpc', 'actors', 'raft', 'fetch'];
/** Whether to run the checks that use nothing of the product. */
const checksItself = isThorough || process.env.TEST_OWN_SUITES === 'true';

/** What `npm run dev` prints. */
const appOutputs: Readonly<Record<string, RegExp>> = {
  rpc: /^Note 1: buy tea\nFound: buy tea\nFound: make tea\n$/,
  actors: /Total: 2\n.*Total: 0\n.*Total: 3\n/s,
  raft: /still belongs to Alice\nBob gets the lock: false/,
  fetch: /refused 1 of them.* 4 {2}ok /s,
};

const catalog = readCatalog(join(root, 'dist/templates.json'));

/** These examples cut connections on purpose, and the origins of `fetch` fail or never respond. The clients of `raft` repeat a request that takes too long, or that a server without a leader refuses. */
const intendedFindings: Readonly<Record<string, readonly string[]>> = {
  rpc: ['closed-by-peer'],
  raft: ['closed-by-peer', 'continues-after-timeout', 'request-failed'],
  fetch: ['closed-by-peer', 'never-settled', 'request-failed'],
};

/** The leader that `raft` cuts off can't answer, and a patient client waits long enough for that to be reported. */
const cutOffLeader = /^never-settled at .*raft-.*network.http\.ts:\d+: .*got no response/;

const projects = mkdtempSync(join(tmpdir(), 'templates-'));
afterAll(() => rmSync(projects, { recursive: true, force: true }));

/** The project that has the only `node_modules`. */
let installed: { readonly project: string; readonly dependencies: string } | undefined;

function dependenciesOf({ files }: Template): string {
  const { dependencies, devDependencies } = JSON.parse(files.find(({ path }) => path === 'package.json')!.content);
  return JSON.stringify([dependencies, devDependencies]);
}

/** The first project installs its dependencies. Each later one takes them over, and npm adds and removes what differs. */
async function createProject(template: Template, project: string): Promise<void> {
  const [previous, dependencies] = [installed, dependenciesOf(template)];
  installed = undefined;
  await run(process.execPath, [commandLine, 'new', ...(previous === undefined ? [] : ['--no-install']), template.id, project]);
  if (previous !== undefined) {
    for (const name of ['node_modules', 'package-lock.json']) renameSync(join(previous.project, name), join(project, name));
    if (previous.dependencies !== dependencies) await runInShell('npm install --no-audit --no-fund', { cwd: project });
  }
  installed = { project, dependencies };
}

/** Installs only what the examples import, in the folder above all projects. */
async function installForExamples(): Promise<void> {
  const { papaparse, undici, zod } = Object.assign({}, ...tested.map((template) => JSON.parse(dependenciesOf(template))[0]));
  writeFileSync(join(projects, 'package.json'), JSON.stringify({ dependencies: { papaparse, undici, zod } }));
  await runInShell('npm install --no-audit --no-fund --prefer-offline', { cwd: projects });
}

if (!checksItself) beforeAll(installForExamples);

/** Templates with the same dependencies follow each other. */
const tested = catalog
  .filter((template) => checksItself || mainTemplates.includes(template.id))
  .sort((a, b) => dependenciesOf(a).length - dependenciesOf(b).length);

describe.each(tested)('template $id', (template) => {
  const { id, firstFile, files } = template;
  const start = 'example/main.ts';
  const parent = mkdtempSync(join(projects, `${id}-`));
  const project = join(parent, 'my-project');
  const isLab = files.some(({ path }) => path.startsWith('exercises/'));
  const exported = join(parent, 'run.ndjson');
  const env = { ...process.env, NODE_COMPILE_CACHE: join(parent, 'cache') };
  /** Runs a script of package.json. npm would take longer to start than many of them. */
  const runScript = (words: readonly string[], variables: NodeJS.ProcessEnv = {}): Promise<{ stdout: string }> =>
    run(process.execPath, ['--run', ...words], { cwd: project, env: { ...env, ...variables }, maxBuffer: 1 << 28 });
  const runTests = (script: string): Promise<unknown> =>
    runScript([script], { ...shortRuns, NODE_OPTIONS: `--test-skip-pattern="${stressTests.join('|')}"` }).catch(
      ({ stdout, stderr }: { stdout: string; stderr: string }) => {
        throw new Error(`${script}: ${stdout.split('failing tests:').at(-1)}${stderr}`);
      },
    );
  const inProject = (command: string, ...args: readonly string[]): Promise<{ stdout: string; stderr: string }> =>
    run(command, args, { cwd: project, env, maxBuffer: 1 << 28 });
  const npm = (words: string): Promise<{ stdout: string }> => runInShell(`npm ${words}`, { cwd: project, env, maxBuffer: 1 << 28 });

  const itself = checksItself ? it : () => undefined;
  const traces = isThorough || !checksItself || isLab ? it : () => undefined;

  beforeAll(async () => {
    if (!checksItself) return void (await run(process.execPath, [commandLine, 'new', '--no-install', id, project]));
    await createProject(template, project);
    await fillCompileCache(project, template, env);
  });

  it('has exact dependency versions, and the file to read first', () => {
    const manifest = JSON.parse(readFileSync(join(project, 'package.json'), 'utf8')) as Record<string, Record<string, string> | undefined>;
    const versions = Object.values({ ...manifest.dependencies, ...manifest.devDependencies });
    expect(manifest.name).toBe('my-project');
    expect(versions.filter((version) => !/^\d+\.\d+\.\d+$/.test(version))).toEqual([]);
    expect(files.map(({ path }) => path)).toContain(firstFile);
  });

  // The answer changes without a change of the template.
  if (isThorough)
    it('has no dependencies with known vulnerabilities', async (context) => {
      const { stdout } = await npm('audit --json').catch((error: { stdout: string }) => error);
      const { vulnerabilities } = JSON.parse(stdout) as { vulnerabilities?: Readonly<Record<string, unknown>> };
      if (vulnerabilities === undefined) return context.skip('the npm registry does not answer audits');
      expect(Object.keys(vulnerabilities)).toEqual([]);
    });

  itself('passes its type check', async () => {
    await inProject(process.execPath, 'node_modules/typescript/bin/tsc', '--noEmit', '--singleThreaded');
  });

  itself('passes its tests', async () => {
    await runTests('test');
  });

  const app = files.filter(({ path }) => path.startsWith('app/'));
  if (app.length > 0) {
    it('has a small app, with which its README starts', () => {
      expect(app.length).toBeLessThanOrEqual(3);
      expect(app.flatMap(({ content }) => content.trimEnd().split('\n')).length).toBeLessThanOrEqual(120);
      expect(/^## .*/m.exec(readFileSync(join(project, 'README.md'), 'utf8'))?.[0]).toBe('## Make it yours');
    });

    itself('runs its app to the end', async () => {
      expect((await runScript(['dev'])).stdout).toMatch(appOutputs[id] ?? /\S/);
    });

    if (id === 'fetch')
      itself('warns of a misspelled field in its last line, which the editor shows', async ({ onTestFinished }) => {
        const misspelled = join(project, 'app/misspelled.ts');
        writeFileSync(misspelled, readFileSync(join(project, 'app/main.ts'), 'utf8').replace('total.cents', 'total.cent'));
        onTestFinished(() => rmSync(misspelled));
        const { stdout } = await runInShell(`"${process.execPath}" app/misspelled.ts 2>&1`, { cwd: project, env });
        expect(stdout.trimEnd().split('\n').at(-1)).toContain('No row has the field "total.cent"');
      });

    if (id in appPictures) traces('draws its app with named messages', () => checkAppPicture(appPictures[id], project, commandLine));

    // Windows has no search for faults.
    if (process.platform !== 'win32')
      traces('has an app that passes a short search for faults', async () => {
        const invariants = files.some(({ path }) => path === 'invariants.ts') ? ['--invariants', 'invariants.ts'] : [];
        const search = ['explore', '--json', '--faults', 'all', '--runs', '4', ...invariants, template.start];
        const { stdout } = await inProject(process.execPath, commandLine, ...search).catch((error: { stdout: string }) => error);
        // `fetch` does read this clock, which is not simulated.
        const doubts = id === 'fetch' ? [{ values: ['performance.eventLoopUtilization'] }] : [];
        expect(JSON.parse(stdout), stdout).toMatchObject({ kind: 'noFailure', runs: 4, unconfirmed: 0, doubts });
      });
  }

  if (files.some(({ path, content }) => path === 'README.md' && /^```[jt]s$/m.test(content))) {
    itself('has snippets in its README that pass the type check and run as they are', () => checkSnippets(project, env));
  }

  traces('runs its example, and its trace has the properties that its README promises and no unintended findings', async () => {
    const trace = join(parent, 'run.ctrace');
    // Users have no compile cache, so the main templates have none either.
    const isTracedWithCache = !isThorough && !mainTemplates.includes(id);
    // MARKS makes Raft record what the check of its safety properties needs. PATIENCE lets it hold its elections on a busy machine.
    const options = { cwd: project, env: { ...(isTracedWithCache ? env : process.env), MARKS: 'all', PATIENCE: '4' } };
    const traced = await run(process.execPath, [commandLine, 'run', '--quiet', '--out', trace, start], options);
    expect(traced.stdout.split('\n').length).toBeGreaterThan(1);
    if (!longExamples.includes(id)) {
      const plain = await (isLab ? inProject(process.execPath, start) : runScript(['start']));
      expect(withoutNumbers(plain.stdout)).toContain(withoutNumbers(traced.stdout));
    }
    const loaded = loadTrace(trace).trace;
    const lines = Array.from(exportNdjson(loaded));
    if (id === 'raft') writeFileSync(exported, lines.join(''));
    const { check } = (await import(pathToFileURL(join(import.meta.dirname, `${id}.ts`)).href)) as {
      check: (lines: readonly object[]) => void;
    };
    // No check reads the waits, which are many.
    check(lines.filter((line) => !line.startsWith('{"type":"wait"')).map((line) => JSON.parse(line) as object));
    // The soak also judges stalls that are warnings. Those count no time in which the thread has waited for a CPU.
    const isBlocked = ({ rule, severity }: { rule: string; severity: string }) =>
      rule === 'event-loop-blocked' && severity !== 'information';
    const findings = [...untimedFindings(loaded), ...(isThorough ? collectFindings(loaded).filter(isBlocked) : [])];
    const unintended = findings.filter(({ rule }) => !intendedFindings[id]?.includes(rule));
    for (const { rule, suggestion } of findings.filter((finding) => !unintended.includes(finding)))
      expect(translateText(suggestion!), rule).toMatch(/^The program says that this is intended: /);
    if (id === 'fetch') expect(translateText(leftListOf(loaded, null).foldedBecause!)).toMatch(/is intended: .* origin\.$/);
    const overview = overviewOf(loaded, { numbering: '', damage: null, isPartial: false });
    const hasTimelinePicture = files.some(({ path, content }) => path === 'README.md' && content.includes('![Timeline:'));
    expect([overview.title, !overview.opensInMessages, Boolean(overview.declared?.range)]).toEqual([
      template.title,
      hasTimelinePicture,
      hasTimelinePicture,
    ]);
    const texts = unintended.map(
      ({ rule, location, message }) => `${rule} at ${location?.file}:${location?.line}: ${translateText(message)}`,
    );
    expect(
      texts.filter((text) => !cutOffLeader.test(text)),
      texts.join('\n'),
    ).toEqual([]);
  });

  if (isLab) {
    itself('compares its variants, and each README names all of them', async () => {
      const { stdout } = await runScript(['start']);
      const variants = stdout.match(/^[a-z\d-]+(?= {2})/gm) ?? [];
      expect(variants.length).toBeGreaterThan(10);
      for (const name of ['README.md', 'README.es.md', 'README.pt-br.md']) {
        const words = new Set(readFileSync(join(project, name), 'utf8').match(/[\p{L}\d-]+/gu));
        expect(
          variants.filter((variant) => !words.has(variant)),
          name,
        ).toEqual([]);
      }
    });

    itself('has exercises that each fail until they are solved', async () => {
      const tests = files.map(({ path }) => path).filter((path) => /^exercises\/.*\.test\.ts$/.test(path));
      for (const test of tests) {
        // Without --test, a file that can't be loaded reports no failed test.
        const failure = { code: 1, stdout: expect.stringContaining("failureType: 'testCodeFailure'") };
        await expect(inProject(process.execPath, '--test-reporter=tap', test), test).rejects.toMatchObject(failure);
      }
      await runScript(['exercises'], { SOLUTIONS: '1' });
    });
  }

  if (id === 'fetch') {
    itself('passes its tests with Redis', async (context) => {
      if (spawnSync('redis-server', ['--version']).error) return context.skip('redis-server is not installed');
      await runTests('test:redis');
    });

    itself('fetches the same URLs in five ways', async () => {
      const { stdout } = await runScript(['compare', '--', '23']);
      expect(stdout.match(/^[a-z ]+ 23 /gm)).toHaveLength(5);
    });
  }

  if (id === 'raft') {
    if (process.platform !== 'win32')
      traces('names the entry after which the states of a wrong machine differ', () => checkRandomState(project));

    traces('has the safety properties of Raft in the trace of its example', async () => {
      const { stdout } = await inProject(process.execPath, 'example/checkTrace.ts', exported);
      expect(stdout).toMatch(/^[1-9]\d{2,} observations were checked\.$/m);
    });
  }

  // It installs gRPC.
  if (id === 'rpc' && isThorough) {
    it('compares itself with gRPC and remote objects', async () => {
      const { stdout } = await npm('run compare');
      const row = (start: string): readonly string[] => {
        const line = stdout.split('\n').find((each) => each.startsWith(start));
        return line?.trim().split(/ {2,}/).slice(1) ?? [];
      };
      expect(row('An order for too many bolts')).toEqual(['failedPrecondition', '9 FAILED_PRECONDITION', 'RangeError']);
      expect(row('… and orders again after an error')).toEqual(['1', '2', '1']);
    });
  }
});

if (checksItself)
  it('the files that templates share pass their tests', async () => {
    await run(process.execPath, ['--test', '*.test.ts'], { cwd: join(root, 'src/templates/shared'), env: withCompileCache });
  });
