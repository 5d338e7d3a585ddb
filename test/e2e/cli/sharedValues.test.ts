// Where the values of `--variables` appear on the command line, and where they must not.

import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { gunzipSync, zstdDecompressSync } from 'node:zlib';
import { afterAll, beforeAll, expect, it, onTestFinished, vi } from 'vitest';
import { exploredRunToShare } from '../../../src/cli/output/sharedValues.ts';
import { readRun } from '../../../src/model/stored/recordedRun.ts';
import { withoutValues } from '../../../src/model/stored/withoutValues.ts';
import { traceStartTag } from '../../../src/protocol/pageElements.ts';
import { importWithEditor } from '../../support/importWithEditor.ts';
import { commandLine } from '../../unit/cli/commandLine.ts';
import { runCliHere } from '../support/runCliHere.ts';

const marker = 'Zorvath';
/** Short enough to be recorded as an argument of a call. */
const literal = marker.slice(0, 5);
const programs = {
  'app.mjs': `async function visit(city) {
  await new Promise(() => {});
}
await visit('Zor' + 'vath');`,
  'literal.mjs': `async function unlock(card, pin) {}
await unlock('${literal}', 73914682);
process.exitCode = 1;`,
  'fine.mjs': `const city = 'Zor' + 'vath';`,
};
let cwd = '';
let summary = '';
const here = (line: string): ReturnType<typeof runCliHere> => runCliHere(cwd, ...line.split(' '));
const read = (name: string): string => readFileSync(join(cwd, name), 'utf8');
const recordsOfPage = (name: string): Buffer => gunzipSync(Buffer.from(read(name).split(traceStartTag).at(-1)!.split('<')[0]!, 'base64'));

function uploadsHaveMarker(store: string): boolean {
  const entries = readdirSync(join(cwd, store), { recursive: true, withFileTypes: true }).filter((entry) => entry.isFile());
  expect(entries.filter(({ name }) => name.endsWith('.zst'))).not.toEqual([]);
  return entries.some(({ parentPath, name }) => {
    const bytes = readFileSync(join(parentPath, name));
    return (name.endsWith('.zst') ? zstdDecompressSync(bytes) : bytes).includes(literal);
  });
}

beforeAll(async () => {
  cwd = mkdtempSync(join(tmpdir(), 'trace-concurrency-test-'));
  for (const [name, text] of Object.entries(programs)) writeFileSync(join(cwd, name), text);
  summary = (await here('run --variables --store store --html run.html --out run.ctrace app.mjs')).stderr;
});
afterAll(() => rmSync(cwd, { recursive: true, force: true }));

it('run, info and check say that a trace holds values, and findings have the inputs of calls', async () => {
  expect(summary).toContain(`visit('${marker}')`);
  expect(summary).toMatch(/holds the values of variables.*trace-concurrency why/s);
  for (const command of ['info', 'check']) {
    expect((await here(`${command} run.ctrace`)).stdout).toContain('holds the values of variables');
    expect(JSON.parse((await here(`${command} run.ctrace --json`)).stdout).hasVariables).toBe(true);
  }
});

it.each(['ndjson', 'otlp', 'chrome'])('an export as %s has values only on request', async (format) => {
  const line = `export run.ctrace --format ${format} --overwrite -o out`;
  expect((await here(line)).stderr).toContain('add --variables');
  expect(read('out')).not.toContain(marker);
  await here(`${line} --variables`);
  expect(read('out')).toContain(marker);
});

it.each(['markdown', 'sarif'])('check --%s has values only on request', async (format) => {
  expect((await here(`check run.ctrace --${format}`)).stdout).not.toContain(marker);
  expect((await here(`check run.ctrace --${format} --variables`)).stdout).toContain(marker);
});

it('a page has values only on request, and otherwise the same trace', async () => {
  expect(recordsOfPage('run.html').includes(marker)).toBe(true);
  await here('export run.ctrace -o page.html');
  expect([read('page.html').includes(marker), recordsOfPage('page.html').includes(marker)]).toEqual([false, false]);
  writeFileSync(join(cwd, 'page.ctrace'), recordsOfPage('page.html'));
  for (const name of ['run', 'page']) await here(`export ${name}.ctrace --format ndjson -o ${name}.ndjson`);
  expect(read('page.ndjson')).toBe(read('run.ndjson').replace('"hasVariables":true,"includesValues":false,', ''));
});

it('the literal arguments of a call are in a plain trace, and in what is shared only on request', async () => {
  await here('run --quiet --level full --store plain --out literal.ctrace literal.mjs');
  expect((await here('steps literal.ctrace --json')).stdout).toContain(`unlock('${literal}', …)`);
  expect(uploadsHaveMarker('plain')).toBe(false);
  const outputs = async (option: string): Promise<readonly string[]> => {
    const page = await here(`export literal.ctrace --format html --overwrite -o literal.html${option}`);
    const lines = await here(`export literal.ctrace --format ndjson -o literal.ndjson --overwrite${option}`);
    const picture = await here(`steps literal.ctrace --svg${option}`);
    for (const { stderr } of [page, lines, picture]) expect(stderr.includes('the arguments of calls were left out')).toBe(option === '');
    return [read('literal.html') + recordsOfPage('literal.html'), read('literal.ndjson'), picture.stdout];
  };
  for (const text of await outputs(' --variables')) expect(text).toContain(literal);
  for (const text of await outputs('')) expect([text.includes('unlock'), /Zorva|73914682/.test(text)]).toEqual([true, false]);

  writeFileSync(join(cwd, 'shared.ctrace'), recordsOfPage('literal.html'));
  await here('export shared.ctrace --format ndjson -o shared.ndjson');
  expect(read('shared.ndjson')).toBe(read('literal.ndjson'));
});

it('the bytes after an unreadable record are left out with the values', () => {
  const frames = [{ records: 1, payload: Uint8Array.of(255, ...Buffer.from(marker)) }];
  const run = { ...readRun(readFileSync(join(cwd, 'run.ctrace'))), threads: [{ frames, cutBytes: 0 }] };
  expect([...withoutValues(run).threads[0]!.frames[0]!.payload]).toEqual([255]);
});

it('the editor shares a view without values or arguments, says which, and offers to include them', async () => {
  const messages: string[] = [];
  const uri = (path: string): object => ({ path, fsPath: path });
  const seen: boolean[] = [];
  const window = {
    showSaveDialog: async () => uri(join(cwd, 'view.html')),
    withProgress: (_: object, work: (...args: object[]) => unknown) => work({}, { onCancellationRequested() {} }),
    async showInformationMessage(...texts: string[]) {
      messages.push(texts[0]!);
      seen.push(recordsOfPage('view.html').includes(marker));
      return texts.find((text) => text === 'Include Values');
    },
  };
  const workspace = { getWorkspaceFolder() {}, asRelativePath: String };
  const api = { window, workspace, l10n: { t: String }, Uri: { joinPath: () => uri(cwd) }, ProgressLocation: {} };
  const { shareView } = await importWithEditor(api, () => import('../../../src/extension/editor/exportTrace.ts'));
  await shareView(uri(join(cwd, 'run.ctrace')) as never, '{}', dirname(commandLine));
  expect(seen).toEqual([false, true]);

  await here('run --quiet --level full --out arguments.ctrace literal.mjs');
  await shareView(uri(join(cwd, 'arguments.ctrace')) as never, '{}', dirname(commandLine));
  expect([messages[0], messages[2]]).toEqual([
    'Exported to {0}, without the values of variables.',
    'Exported to {0}, without the arguments of calls.',
  ]);
});

it('a store gets values only on request', async () => {
  expect(summary).toContain('add --store-variables');
  expect(uploadsHaveMarker('store')).toBe(false);
  await here('run --quiet --variables --store-variables --store asked app.mjs');
  expect(uploadsHaveMarker('asked')).toBe(true);
});

it('a glob without a match is reported, and "No findings" says what to do about a wrong result', async () => {
  expect((await here('run --variables-in other.js --out none.ctrace fine.mjs')).stderr).toContain('No values were recorded');
  expect((await here('check none.ctrace')).stdout).toContain('No findings\nFor a wrong result');
});

it('an agent records values and asks why', async () => {
  await here('tool record {"command":["fine.mjs"],"variables":true}');
  expect((await here('tool why {"target":"fine.mjs:1"}')).stdout).toContain(marker);
});

it('a replay records values, and the trace for the page of explore has none', async () => {
  await here('explore --runs 1 --out fine.schedule.json fine.mjs');
  await here('replay fine-passing.schedule.json --variables --trace again.ctrace');
  expect((await here('why again.ctrace fine.mjs:1')).stdout).toContain(marker);
  const run = readRun(readFileSync(join(cwd, 'again.ctrace')));
  const hasMarker = ({ threads }) => threads.some(({ frames }) => frames.some(({ payload }) => Buffer.from(payload).includes(marker)));
  const notice = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
  onTestFinished(() => notice.mockRestore());
  expect([run, exploredRunToShare(run)].map(hasMarker)).toEqual([true, false]);
});

it.each([
  ['attach --variables 999999999', 'from its start'],
  ['replay a.json --variables', 'needs --trace'],
  ['replay a.json --variables --debug', "can't be used with --debug"],
  ['explore --variables --no-timeline fine.mjs', 'records no trace'],
  ['run --store-variables fine.mjs', 'needs --store and --variables'],
  ['export run.ctrace --format svg --variables -o a.svg', 'can hold values'],
  ['tool --no-output record {"command":["fine.mjs"],"variables":true}', "can't be recorded"],
])('refuses %s', async (line, reason) => {
  expect(await here(line)).toMatchObject({ code: 2, stderr: expect.stringContaining(reason) });
});
