// Projects with the layout of a template: their buttons run app/, and their runs have their names.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { raftTemplate } from '../support/simulatedRuns.ts';
import { openWindow } from '../support/standIn/openWindow.ts';
import { addStoredRun } from '../support/vscode/stored.ts';

const copied = ['package.json', '.vscode/launch.json', '.vscode/settings.json', 'app/main.ts', 'app/machine.ts', 'src/main.ts'];
const files = Object.fromEntries(copied.map((name) => [`raft/${name}`, readFileSync(join(raftTemplate, name), 'utf8')]));
const open = (more = {}) => openWindow({ files: { ...files, ...more }, settings: { openTimeline: 'never', findings: 'never' } });

it.each(['machine.ts', 'data/list.csv'])('the run button of app/%s runs the app in its project', async (name) => {
  const w = open({ 'raft/app/data/list.csv': '', 'raft/.vscode/launch.json': `// A comment\n${files['raft/.vscode/launch.json']}` });
  await w.edit(`raft/app/${name}`);
  expect(w.contexts.fileIsInApp).toBe(true);
  await w.execute('runApp');
  const { args, terminal } = await w.nextRun();
  expect(args).toEqual([w.path('raft/app/main.ts')]);
  expect(terminal.creationOptions).toMatchObject({ cwd: w.path('raft'), name: 'raft: main.ts (traced)' });
});

it('Run Current File runs only its file, and is the run button outside of app/', async () => {
  const w = open();
  expect((await w.startRun('raft/app/machine.ts')).args).toEqual([w.path('raft/app/machine.ts')]);
  await w.edit('raft/src/main.ts');
  expect(w.contexts.fileIsInApp).toBe(false);
});

it('Find a Failure offers the app of the current file before a saved cluster', async () => {
  const w = open();
  await w.edit('raft/app/machine.ts');
  void w.execute('findFailure');
  expect((await w.answer('Select the cluster')).labels).toEqual(['raft: main.ts', 'the key-value example', 'New Cluster…']);
});

it('Find a Failure takes the run of an app without a question, and offers no invariant whose fields it lacks', async () => {
  const w = open();
  void w.execute('findFailure', w.uri(addStoredRun(w.folder, 'words', { cwd: w.path('raft'), command: ['app/main.ts'] })));
  await w.answer('another machine', 'Run');
  expect((await w.answer('Invariants of raft: main.ts')).labels).toEqual(['Write another invariant…', '', 'Choose the faults…']);
});

it('the list of runs names each project that is not the whole workspace', async () => {
  const w = open({ 'main.ts': '', 'services/rpc/package.json': '{}', 'services/rpc/main.ts': '' });
  for (const name of ['main.ts', 'raft/app/main.ts', 'services/rpc/main.ts']) await (await w.startRun(name)).end('words');
  expect(w.rows().map(({ label }) => label)).toEqual(['services/rpc: main.ts', 'raft: main.ts', 'main.ts']);
});
