// The names, titles, secrets and configurations of clusters.

import { mkdirSync, mkdtempSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { clustersOfCompounds, clustersOfScripts, parseClusters } from '../../../src/extension/clusters/findClusters.ts';
import { nameCommands } from '../../../src/host/cluster/nameCommands.ts';
import { prepareRun } from '../../../src/host/launch/prepareRun.ts';
import { splitVariables } from '../../../src/host/system/environment.ts';
import { foldersOfProgram } from '../../../src/host/traces/foldersOfProgram.ts';
import { outlineCommand } from '../../../src/model/texts/commandOutline.ts';
import { titleOfSeveral } from '../../../src/text/runTitle.ts';

const makeFolder = (): string => mkdtempSync(join(tmpdir(), 'ctrace-tmp-'));

it('the output of a command is named after its file, and after what tells it from its copies', () => {
  const lines = ['TOKEN=x ID=2 node src/a.js', 'ID=0 node src/a.js', 'npm run b', 'node -e "f()"', 'redis-server', 'redis-server'];
  expect(nameCommands(lines, '.')).toEqual(['a 2', 'a 0', 'b', 'node', 'redis-server (1st)', 'redis-server (2nd)']);
  expect(nameCommands(['node p.js --id 1', 'sleep 1; node p.js --id 2', 'sleep 1; node p.js --id 3'], '.')).toEqual(['p 1', 'p 2', 'p 3']);
});

it('a cluster and a merged run have the names of their programs as a title', () => {
  expect(titleOfSeveral(['--start', 'node a.js 1', '--start', 'node a.js 2', '--', 'npm', 'test'], undefined)).toBe('a.js ×2, npm test');
  expect(
    titleOfSeveral(
      ['merge', '1', '2'],
      [
        ['/app/a.js', '1'],
        ['node', 'a.js', '2'],
      ],
    ),
  ).toBe('a.js ×2');
});

it('a trace has no values of the commands in a cluster that are not Node.js', () => {
  const command = ['--start', 'redis-server --requirepass x', '--start', 'K=x node a.js 1', '--', 'curl', '-u', 'x'];
  expect(outlineCommand(command)).toEqual([
    '--start',
    'redis-server --requirepass ***',
    '--start',
    'K=*** node a.js 1',
    '--',
    'curl',
    '-u',
    '***',
  ]);
});

it('on Windows, the variables before a command become its environment', () => {
  expect(splitVariables('A=1 B="x y" node a.js C=3', 'win32')).toEqual(['node a.js C=3', { A: '1', B: 'x y' }]);
  expect(splitVariables('A=$B node a.js', 'linux')).toEqual(['A=$B node a.js', {}]);
});

it('the runs of one user share the secret of their links, which only that user can read', () => {
  const contractIn = (home: string) => {
    const environment = { HOME: home, XDG_CACHE_HOME: home, LOCALAPPDATA: home };
    return prepareRun(makeFolder(), { command: ['a.js'], cwd: home, environment, level: 'full', preload: '' }).contract;
  };
  const home = makeFolder();
  const [first, second, other] = [home, home, makeFolder()].map(contractIn);
  expect([second.linkSecret === first.linkSecret, other.linkSecret === first.linkSecret]).toEqual([true, false]);
  if (process.platform !== 'win32') expect(statSync(join(first.cache, 'link-secret')).mode & 0o777).toBe(0o600);
});

it('each run has its own secret for the values of commands, and none without names or at level watch', () => {
  const home = makeFolder();
  const environment = { HOME: home, XDG_CACHE_HOME: home, LOCALAPPDATA: home };
  const secretWith = (options: object) =>
    prepareRun(makeFolder(), { command: ['a.js'], cwd: home, environment, level: 'full', preload: '', ...options }).contract.valueSecret;
  expect(secretWith({})).toMatch(/^[0-9a-f]{32}$/);
  expect(secretWith({})).not.toBe(secretWith({}));
  for (const options of [{ recordsNames: false }, { recordsOutput: false }, { level: 'watch' }])
    expect(secretWith(options)).toBeUndefined();
});

it('the files of a program are looked for from its script up to its package', () => {
  const cwd = makeFolder();
  mkdirSync(join(cwd, 'raft'));
  writeFileSync(join(cwd, 'raft', 'package.json'), '{}');
  const folders = [join(cwd, 'raft', 'example'), join(cwd, 'raft')];
  expect(foldersOfProgram({ cwd, command: ['--start', 'node raft/example/main.ts 1'] })).toEqual(folders);
  expect(foldersOfProgram({ cwd, command: ['npm', 'start'] })).toEqual([cwd]);
});

it('npm scripts that run one file in the same way with other values are a cluster', () => {
  const scripts = {
    one: 'PORT=1 node a.js',
    two: 'PORT=2 node a.js',
    start: 'node b.js',
    dev: 'nodemon b.js',
    example: 'node example/main.js',
    bench: 'node bench/main.js',
    lint: 'biome ci',
    fix: 'biome fix',
  };
  expect(clustersOfScripts(Object.entries(scripts), 'app')).toEqual([{ name: 'a.js', start: ['npm run one', 'npm run two'], cwd: 'app' }]);
});

it('a compound launch is a cluster, unless it needs the debugger or the editor', () => {
  const launch = (name: string, more: object) => ({
    name,
    type: 'node',
    request: 'launch',
    program: `\${workspaceFolder}/my app/a.js`,
    ...more,
  });
  const launches = [
    launch('a', { args: ['1'] }),
    launch('b', { env: { ID: 2 } }),
    launch('c', { request: 'attach' }),
    launch('d', { args: [`\${file}`] }),
  ];
  const compounds = ['b', 'c', 'd', 'missing'].map((name) => ({ name, configurations: ['a', name] }));
  expect(clustersOfCompounds(compounds, launches)).toEqual([{ name: 'b', start: ['node "my app/a.js" 1', 'ID=2 node "my app/a.js"'] }]);
  expect(parseClusters([null, { name: 'empty', start: [' '] }, { start: ['a'] }]).map(({ name }) => name)).toEqual(['a']);
});

it.each([
  [
    ['localhost:5001 5002', 'localhost:5002 9000'],
    ['s :5001', 's :5002'],
  ],
  [
    ['5001 localhost:5002', '5002 localhost:5001'],
    ['s 5001', 's 5002'],
  ],
  [
    ['--peer 5002 --port 5001', '--peer 5001 --port 5002'],
    ['s 5001', 's 5002'],
  ],
])('does not name a command after the port of another: %j', (lines, names) => {
  expect(
    nameCommands(
      lines.map((line) => `node s.js ${line}`),
      '.',
    ),
  ).toEqual(names);
});

it.each([
  [
    ['PORT=3001 npm start', 'PORT=3002 yarn start'],
    ['server 3001', 'server 3002'],
  ],
  [
    ['npm run -s east', 'npm run west'],
    ['site east', 'site west'],
  ],
  [
    ['cd app && npm run again -- 1', 'npm --prefix app start -- 2'],
    ['server 1', 'server 2'],
  ],
  [
    ['npm run circle', 'npm run tool', 'npm run absent'],
    ['circle', 'tool', 'absent'],
  ],
  [
    ['node . 1', 'npm run here -- 2'],
    ['app 1', 'app 2'],
  ],
  [
    ['sh one.sh 3001', './one.sh 3002', 'sh two.sh', './self.sh', './up.sh'],
    ['site 3001', 'site 3002', 'sh', 'self.sh', 'inner'],
  ],
])('the scripts %j are named %j', (lines, names) => {
  const app = join(makeFolder(), 'app');
  const scripts = {
    start: 'node build.js && node out/server.js',
    again: 'npm start --',
    east: 'node site.js',
    west: 'node site.js',
    circle: 'npm run circle',
    tool: 'vite',
    here: 'node .',
  };
  mkdirSync(app);
  writeFileSync(join(app, 'one.sh'), '#!/bin/sh\r\n# Runs old.js\r\necho site.js\r\nrm -f old.js\r\nPORT=$1 exec node \\\r\n  site.js\r\n');
  writeFileSync(join(app, 'two.sh'), 'node a.js\nnohup node b.js &');
  writeFileSync(join(app, 'up.sh'), 'cd inner\nnode -r ./setup.js .');
  writeFileSync(join(app, 'self.sh'), './self.sh\n'.repeat(100));
  writeFileSync(join(app, 'package.json'), `\ufeff${JSON.stringify({ scripts })}`);
  expect(nameCommands(lines, lines[0]!.startsWith('cd') ? join(app, '..') : app)).toEqual(names);
});
