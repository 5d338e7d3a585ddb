// What other users can read, and what a trace contains of a program's secrets.

import { readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { commandLine, makeFolder, start, traces } from '../../unit/cli/commandLine.ts';
import { runCliHere } from '../support/runCliHere.ts';

const listsModes = `
  import { readdirSync, statSync } from 'node:fs';
  const files = readdirSync('.trace-concurrency', { recursive: true }).filter((name) => name !== '.gitignore');
  console.log(JSON.stringify(['', ...files].map((name) => [name.replace(/^[^/]*/, ''), (statSync('.trace-concurrency/' + name).mode & 0o777).toString(8)])));
`;

/** Words starting with `secret` are in places where their context shows what they are; words starting with `plain` are not. */
const holdsSecrets = `
  import { execFileSync, fork, spawn, spawnSync } from 'node:child_process';
  import { once } from 'node:events';
  import { readFileSync, writeFileSync } from 'node:fs';
  import http from 'node:http';
  import { BroadcastChannel, Worker } from 'node:worker_threads';
  if (process.argv[2] === 'child') process.exit();
  await once(spawn('whoami', ['--password=secretA', '--api-key', 'secretB', 'mysql://ada:secretC@db/x', '--plainA']), 'exit');
  spawnSync('whoami', ['--requirepass', 'secretT', '-storepass', 'secretU', 'u:secretV@tcp(h)/db', 'jdbc:oracle:thin:u/secretW@h']);
  performance.mark('/plainJ?code=secretX');
  await navigator.locks?.request('secretY', async () => { await 0; });
  execFileSync('sh', ['-c', 'SSHPASS=secretD true --secret "secretE secretF" --plainB']);
  await once(fork(process.argv[1], ['child', '--token', 'secretG', 'plainC']), 'exit');
  await once(new Worker('0', { eval: true, name: 'plainD --token secretH', argv: ['plainE'] }), 'exit');
  await once(new Worker(new URL('worker.mjs?token=secretI', import.meta.url)), 'exit');
  await once(new Worker(new URL('data:text/javascript,"secretJ"')), 'exit');
  writeFileSync('plainF?token=secretK', 'secretL');
  readFileSync('plainF?token=secretK');
  new BroadcastChannel('plainG').close();
  const server = http.createServer((request, response) => response.end('secretM')).listen(0, '127.0.0.1');
  await once(server, 'listening');
  const path = 'http://ada:secretN@host/plainH?token=secretO';
  const [response] = await once(http.get({ port: server.address().port, path, headers: { cookie: 'secretP' } }), 'response');
  await once(response.resume(), 'end');
  await once((await once(http.get({ port: server.address().port, path: '/plainK#secretZ' }), 'response'))[0].resume(), 'end');
  server.close();
`;

function wordsIn(file: string, pattern: RegExp): readonly string[] {
  return [...new Set(readFileSync(file, 'latin1').match(pattern))].sort();
}

describe('the trace of a program with secrets', () => {
  it('contains none of them, and nothing that the NDJSON export does not contain', async () => {
    const folder = makeFolder({ 'app.mjs': holdsSecrets, 'worker.mjs': '' });
    const secretArguments = ['--password', 'secretQ', '--key=secretR', 'https://secretS@host/', 'plainI'];
    expect(await runCliHere(folder, 'run', '--quiet', '--out', 'a.ctrace', 'app.mjs', ...secretArguments)).toMatchObject({
      code: 0,
      stderr: '',
    });
    await runCliHere(folder, 'export', 'a.ctrace', '--format', 'ndjson', '-o', 'a.ndjson');
    expect(wordsIn(join(folder, 'a.ctrace'), /secret[A-Z]/g)).toEqual([]);
    const plain = wordsIn(join(folder, 'a.ctrace'), /plain[A-Z]/g);
    expect(plain).toEqual(expect.arrayContaining(['plainA', 'plainB', 'plainD', 'plainF', 'plainH', 'plainI', 'plainJ', 'plainK']));
    expect(wordsIn(join(folder, 'a.ndjson'), /plain[A-Z]/g)).toEqual(plain);
  });
});

describe('the trace of a program with secrets in commands that are not Node.js', () => {
  const spawns = `require('node:child_process').spawnSync('whoami', ['--name', 'plainA', '--token', 'secretA'])`;
  it.each([
    { options: [], words: [] },
    { options: ['--record-arguments'], words: ['plainA', 'plainB'] },
  ])('contains $words with the options $options', async ({ options, words }) => {
    const folder = makeFolder({ 'app.cjs': spawns });
    const command = ['sh', '-c', `NAME=plainB "${process.execPath}" app.cjs`];
    expect(await runCliHere(folder, 'run', '--quiet', ...options, '--out', 'a.ctrace', '--', ...command)).toMatchObject({ code: 0 });
    expect(wordsIn(join(folder, 'a.ctrace'), /(?:plain|secret)[A-Z]/g)).toEqual(words);
  });
});

describe('run --no-output', () => {
  it('does not record what the program prints', async () => {
    const prints = `console.log('plainA'); process.stdout.write('plainB\\n'); process.stderr.write('plainC\\n'); performance.mark('plainD')`;
    const folder = makeFolder({ 'app.mjs': prints });
    const { stdout, stderr } = await runCliHere(folder, 'run', '--quiet', '--no-output', '--out', 'a.ctrace', 'app.mjs');
    expect([stdout, stderr]).toEqual(['plainA\nplainB\n', 'plainC\n']);
    expect(wordsIn(join(folder, 'a.ctrace'), /plain[A-Z]/g)).toEqual(['plainD']);
  });
});

describe.runIf(process.platform !== 'win32')('files of a run', () => {
  it('can only be read by their owner, during the run and afterwards, and are exported with the permissions that the umask allows', async () => {
    const folder = makeFolder({ 'app.mjs': listsModes });
    const line = `umask 0; exec "${process.execPath}" "${commandLine}" run --quiet app.mjs`;
    const modes = JSON.parse((await start(folder, 'sh', ['-c', line]).ended).stdout) as readonly (readonly [string, string])[];
    expect(modes.map(([name]) => name.replace(/[\d-]+\.segment/, '*'))).toEqual(expect.arrayContaining(['', '/run.json', '/*']));
    expect(modes.filter(([name, mode]) => mode !== (name === '' ? '700' : '600'))).toEqual([]);
    const trace = join(folder, '.trace-concurrency', traces(folder)[0]);
    expect((statSync(trace).mode & 0o777).toString(8)).toBe('600');
    const umask = process.umask(0o026);
    await runCliHere(folder, 'export', trace, '--format', 'ndjson', '-o', 'out').finally(() => process.umask(umask));
    expect((statSync(join(folder, 'out')).mode & 0o777).toString(8)).toBe('640');
  });
});
