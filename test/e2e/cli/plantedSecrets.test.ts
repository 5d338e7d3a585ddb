// Plants random secrets wherever a program can have one, and looks for them in everything that the product writes.

import { readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { packRun } from '../../../src/host/traces/packRun.ts';
import { readRecordedRun } from '../../../src/host/traces/readRecordedRun.ts';
import { rewriteTexts } from '../../../src/host/traces/rewriteTexts.ts';
import { observationTypes } from '../../../src/model/facts/observations.ts';
import { contentOf } from '../../support/contentOf.ts';
import { commandLine, start } from '../../unit/cli/commandLine.ts';
import { lazily } from '../support/inTurn.ts';
import { runCliHere } from '../support/runCliHere.ts';
import { makeFolder } from '../support/runs.ts';

const byEnvironment = ['variable', 'urlPassword', 'loaded', 'loadedInFlood', 'loadedByWorker', 'ofChild'] as const;
const byShape = ['credentials', 'query', 'token', 'pathToken', 'mail', 'option'] as const;
const byQuote = ['argument', 'json', 'cookie', 'login', 'header', 'received', 'bigInt', 'asserted', 'row', 'salt', 'vector'] as const;
const places = [...byEnvironment, ...byShape, ...byQuote, 'literal', 'handled', 'childResult', 'invitation'] as const;
/** Twelve characters. The digits let each one look like a token in a path. */
const values = await fc.sample(fc.noBias(fc.stringMatching(/^[g-z]{3}\d[G-Z]{3}\d[g-z]{4}$/)), { numRuns: places.length });
const secrets = Object.fromEntries(places.map((place, at) => [place, values[at]!])) as Record<(typeof places)[number], string>;

const card = '4111111111111111';
const login = btoa(`ada:${secrets.login}`);
/** The source must not have the secret as a word, or a quote of it would count as a name. */
const computed = (place) => `[...'${[...secrets[place]].reverse().join('')}'].reverse().join('')`;
const quoting = [
  `execFileSync('false', ['-p' + ${computed('argument')}])`,
  `JSON.parse(${computed('json')})`,
  `raise('bad cookie: theme=dark; id=' + ${computed('cookie')})`,
  `raise('unsupported scheme: Basic ${login}')`,
  `new Headers().append('key', ${computed('header')} + '\\0')`,
  `Buffer.alloc(${computed('received')})`,
  `BigInt(${computed('bigInt')})`,
  `assert.strictEqual(${computed('asserted')}, 'guess')`,
  `raise('conflict: Key (name)=(' + ${computed('row')} + ') already exists.')`,
  `raise(['cannot decrypt with', process.env.SESSION_SALT, process.env.ENCRYPTION_IV].join(' '))`,
  `raise('declined ${card}')`,
];

const shapes = `http://ada:${secrets.credentials}@db.test/a?page=${secrets.query} ghp_${secrets.token} --password=${secrets.option}`;
const paths = [
  `/reset/${secrets.pathToken}`,
  `/users/${secrets.mail}@example.test`,
  '/books/77',
  `/invite/${secrets.invitation.slice(0, 11)}`,
];
const variables = `API_TOKEN=${secrets.variable} DATABASE_URL=postgres://app:${secrets.urlPassword}@127.0.0.1/shop`;

const program = `
  import assert from 'node:assert';
  import { execFileSync, spawnSync } from 'node:child_process';
  import { once } from 'node:events';
  import { cpSync, writeFileSync } from 'node:fs';
  import http from 'node:http';
  import { Worker } from 'node:worker_threads';
  process.on('unhandledRejection', () => {});
  process.loadEnvFile();
  const known = [process.env.API_TOKEN, new URL(process.env.DATABASE_URL).password, process.env.LOADED_SECRET];
  const all = [known.join(' '), ${JSON.stringify(shapes)}];
  async function fail(text) { await null; throw new Error(text); }
  async function login(u, p) { await null; }
  await login('admin', '${secrets.literal}');
  console.log('pass: 3');
  for (const text of all) {
    console.log(text);
    fail(text);
    performance.mark(text);
  }
  process.stderr.write('.'.repeat(190) + known[0] + '\\n');
  process.stdout.write(known[0].slice(0, 9));
  process.stdout.write(known[0].slice(9) + '\\n');
  writeFileSync('data-' + known[0], '');
  writeFileSync('${secrets.mail}@example.test', '');
  spawnSync(process.execPath, ['--version', known[1]]);
  const env = { CHILD_TOKEN: '${secrets.ofChild}' };
  console.log('child', String(spawnSync('/bin/sh', ['-c', 'echo $CHILD_TOKEN'], { env }).stdout));
  execFileSync(process.execPath, ['tool.mjs']);
  function raise(text) { throw new Error(text); }
  try { throw new EvalError('Incorrect API key provided: ' + ${computed('handled')}); } catch {}
  const quoting = [${quoting.map((code) => `() => ${code}`).join(', ')}];
  const server = http.createServer((request, response) => {
    while (quoting.length > 0) try { quoting.pop()(); } catch {}
    response.writeHead(500).end();
  }).listen(0, '127.0.0.1');
  await once(server, 'listening');
  for (const path of [...${JSON.stringify(paths)}, '/' + known[0] + '?a=${secrets.query}'])
    await once((await once(http.get({ host: '127.0.0.1', port: server.address().port, path }), 'response'))[0].resume(), 'end');
  server.close();
  if (process.env.COPY) cpSync('traces', process.env.COPY, { recursive: true });
  for (let line = 0; line < 100; line++) console.log('line', line);
  process.env.FLOOD_TOKEN = '${secrets.loadedInFlood}';
  console.log('got', process.env.FLOOD_TOKEN);
  const [text] = await once(new Worker('./worker.mjs'), 'message');
  console.log('got', text);
`;
const worker = `import { parentPort } from 'node:worker_threads';
  parentPort.postMessage((process.env.WORKER_TOKEN = '${secrets.loadedByWorker}'));`;
const failing = `process.loadEnvFile();
  setTimeout(() => { throw new Error([process.env.API_TOKEN, process.env.LOADED_SECRET, ${JSON.stringify(shapes)}].join(' ')); });`;

function makeProject(): string {
  const folder = makeFolder();
  const loaded = `LOADED_SECRET=${secrets.loaded}\nSESSION_SALT=${secrets.salt}\nENCRYPTION_IV=${secrets.vector}\n`;
  const tool = `console.log('${secrets.childResult}');`;
  const files = { 'app.mjs': program, 'worker.mjs': worker, 'tool.mjs': tool, 'fails.mjs': failing, '.env': loaded };
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
  return folder;
}

function runWithSecrets(folder: string, words: string): Promise<{ readonly stdout: string; readonly stderr: string }> {
  return start(folder, 'sh', ['-c', `${variables} ${words.replace(/\bcli\b/, `"${process.execPath}" "${commandLine}"`)}`]).ended;
}

/** A secret that was cut counts too. */
const leaksIn = (text: string): readonly string[] => [
  ...places.filter((place) => text.includes(secrets[place].slice(0, 8))),
  ...[card, login].filter((secret) => text.includes(secret)),
];

const maskedQuotes = ['Command failed: …', 'Cannot convert … to a BigInt', 'Key (name)=(…)', 'declined ***'];
const exports = ['html', 'ndjson', 'chrome', 'otlp', 'shiviz', 'mermaid'].map((format) => ['export', '--format', format]);
const reports = [['check'], ['check', '--json'], ['check', '--markdown'], ['check', '--sarif'], ['steps'], ['info', '--json']];

/** By command, the places whose secrets it writes. */
async function findLeaks(folder: string, trace: string): Promise<{ readonly leaks: readonly string[]; readonly all: string }> {
  const [leaks, texts] = [[] as string[], [] as string[]];
  for (const command of [...exports, ...reports]) {
    const out = command[0] === 'export' ? ['-o', `out.${command[2]}`] : [];
    const { stdout, stderr } = await runCliHere(folder, command[0]!, trace, ...command.slice(1), ...out);
    const text = out.length > 0 ? contentOf(join(folder, out[1]!)) : stdout;
    expect(text, `${command.join(' ')}: ${stderr}`).not.toBe('');
    leaks.push(...leaksIn(text + stderr).map((place) => `${command.join(' ')}: ${place}`));
    texts.push(text);
  }
  return { leaks, all: texts.join('\n') };
}

describe.runIf(process.platform !== 'win32')('planted secrets', () => {
  const recorded = lazily(async () => {
    const folder = makeProject();
    const line = `mkdir traces; ${variables} COPY=copy cli run --quiet --out traces/a.ctrace app.mjs ${secrets.variable}`;
    return { folder, ...(await runWithSecrets(folder, line)) };
  });

  it('are in the output of the program, but neither in the folder of its run nor in its trace', async () => {
    const { folder, stdout } = await recorded();
    expect(leaksIn(stdout)).toEqual([...byEnvironment, 'credentials', 'query', 'token', 'option']);
    for (const path of ['copy', 'traces/a.ctrace']) {
      const content = contentOf(join(folder, path));
      expect({ path, leaks: leaksIn(content) }).toEqual({ path, leaks: [] });
      for (const readable of ['pass: 3', 'GET /books/77', 'GET /reset/***', "login('admin', ", '*** *** ***'])
        expect(content).toContain(readable);
    }
    const { observations } = loadTrace(join(folder, 'traces/a.ctrace')).trace;
    const messages = observations.flatMap((each) => (each.kind === 'errorMessage' ? [each.text] : []));
    for (const quote of maskedQuotes) expect(messages).toContainEqual(expect.stringContaining(quote));
  });

  it('are in no export and no report', async () => {
    const { leaks, all } = await findLeaks((await recorded()).folder, 'traces/a.ctrace');
    expect(leaks).toEqual([]);
    expect(all).toContain('http://***@db.test/a?page=***');
  });

  it('are in no export and no report of an older trace, if their shape shows them', async () => {
    const { folder } = await recorded();
    const { manifest, threads } = readRecordedRun(join(folder, 'traces/a.ctrace'));
    const unmask = (text: string): string =>
      text.replace('*** *** ***', shapes).replace('/reset/***', paths[0]!).replace('/users/***', paths[1]!);
    // An older tracer wrote the message into each description of an error, whether or not the program handled it.
    const messageOf = (className) =>
      className === 'EvalError' ? `Incorrect API key provided: ${secrets.handled}` : `"${secrets.json}" is not valid JSON`;
    const maskError = ([id, depth, className, code = 0, _text, ...rest]) => [id, depth, className, code, messageOf(className), ...rest];
    const maskObservation = (code, fields) => (code === observationTypes.error.code ? maskError(fields) : fields);
    const rewriter = { mask: unmask, maskValue: <Fields>(fields: Fields) => fields, maskObservation };
    const older = threads.map((thread) => ({
      ...thread,
      frames: thread.frames.map(({ records, startNs, payload }) => ({ records, startNs, payload: rewriteTexts(payload, rewriter) })),
    }));
    const { masking: _, ...olderManifest } = manifest;
    writeFileSync(join(folder, 'older.ctrace'), Buffer.concat([...packRun({ manifest: olderManifest, threads: older, damage: null })]));
    expect(leaksIn(contentOf(join(folder, 'older.ctrace')))).toEqual([...byShape, 'json', 'handled']);
    expect((await findLeaks(folder, 'older.ctrace')).leaks).toEqual([]);
  });

  it('are not in the response of the tool that records for an agent', async () => {
    const { stdout } = await runWithSecrets(makeProject(), `cli tool record '{"command":["app.mjs"]}'`);
    expect(stdout).toContain('got ***');
    expect(leaksIn(stdout)).toEqual([]);
  });

  it('are not in that response if the other stream interrupts one', async () => {
    const folder = makeProject();
    const source = `const { API_TOKEN: token } = process.env, pause = () => new Promise((resume) => setTimeout(resume, 200));
      process.stdout.write('got ' + token.slice(0, 9)); await pause(); console.error('between'); await pause(); console.log(token.slice(9));`;
    writeFileSync(join(folder, 'split.mjs'), source);
    const { stdout } = await runWithSecrets(folder, `cli tool record '{"command":["split.mjs"]}'`);
    expect([stdout.includes('got ***'), leaksIn(stdout)]).toEqual([true, []]);
  });

  it('are not in a store', async () => {
    const folder = makeProject();
    const register = join(commandLine, '../register.cjs');
    await runWithSecrets(folder, `TRACE_CONCURRENCY_OPTIONS='--store store' "${process.execPath}" --require "${register}" app.mjs`);
    const stored = (): string => (readdirSync(folder).includes('store') ? contentOf(join(folder, 'store')) : '');
    await expect.poll(stored, { timeout: 60_000 }).toContain('got ***');
    expect(leaksIn(stored())).toEqual([]);
  });

  it('are not in the report, the schedule and the page of a search', async () => {
    const folder = makeProject();
    const { stdout, stderr } = await runWithSecrets(folder, 'cli explore --json --runs 2 fails.mjs');
    expect(stdout).toContain('Error: *** *** http://***@db.test');
    expect(leaksIn(stdout + stderr + contentOf(join(folder, '.trace-concurrency')))).toEqual([]);
  });

  describe('that only the process of the program has', () => {
    const load = `process.loadEnvFile('test.env'); const text = 'got ' + process.env.API_TOKEN + ' ' + process.env.LOADED_SECRET;`;
    const throwing = `${load} setTimeout(() => { throw new Error(text); });`;
    const command = ['npm', 'start', '--silent'];

    it.each([
      ['a search', throwing, ['explore', '--json', '--runs', '2', '--', ...command]],
      [
        'a search whose run is killed',
        `${load} console.log(text); process.kill(process.pid, 'SIGKILL');`,
        ['explore', '--runs', '2', '--', ...command],
      ],
      ['a search for faults', throwing, ['explore', '--faults', 'crash', '--json', '--runs', '2', '--', ...command]],
      ['the tool that records', throwing, ['tool', 'record', JSON.stringify({ command: ['sh', 'start.sh'] })]],
    ])('are not in the report of %s', async (_name, code, words) => {
      const folder = makeFolder();
      const script = `API_TOKEN=${secrets.variable} node app.mjs`;
      const files = {
        'app.mjs': code,
        'start.sh': script,
        'package.json': JSON.stringify({ scripts: { start: script } }),
        'test.env': `LOADED_SECRET=${secrets.loaded}\n`,
      };
      for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
      const { stdout, stderr } = await start(folder, process.execPath, [commandLine, ...words]).ended;
      expect(stdout + stderr).toContain('got *** ***');
      expect(leaksIn(stdout + stderr)).toEqual([]);
    });
  });
});
