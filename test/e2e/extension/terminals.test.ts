// Programs that the user has started: recorded terminals, attaching to a process, and runs of the command line.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { makeProject, openWindow, useVariable } from '../../support/standIn/openWindow.ts';
import { until } from '../../support/standIn/prompts.ts';
import { root } from '../../support/standIn/workspace.ts';
import { start } from '../../unit/cli/commandLine.ts';

const quiet = { openTimeline: 'never', findings: 'never', heapSnapshot: false };

it('records the programs of terminals, which it can stop, until that is turned off in the status bar', async () => {
  useVariable('HOME', makeProject({ '.zshrc': '\nexport NODE_OPTIONS=--no-warnings' }));
  const w = openWindow({ settings: quiet });
  await w.execute('startRecordingTerminals');
  await w.answer('.zshrc overwrites NODE_OPTIONS', 'Open File');
  await expect.poll(w.cursor).toBe('.zshrc:2');
  await w.answer('are now recorded', 'New Terminal');
  await until(() => w.vscode.window.terminals[0].isShown);
  const { variables } = w.context.environmentVariableCollection;
  const env = { ...process.env, ...variables };
  const program = start(w.folder, process.execPath, ['slow.ts'], env);
  await program.output('round');
  await w.statusItem('slow.ts');
  expect(w.rows()).toMatchObject([{ contextValue: 'run recording' }]);
  await w.execute('stop');
  await program.ended;
  await expect.poll(() => w.rows()).toMatchObject([{ contextValue: 'run stopped' }]);
  await w.click(await w.statusItem('Recording Terminals'));
  expect([variables, w.status().join().includes('Terminals'), w.contexts.recordsTerminals]).toEqual([{}, false, false]);
  // A terminal that is open keeps its variables.
  writeFileSync(w.path('check.cjs'), 'console.log(typeof __tc$)');
  expect((await start(w.folder, process.execPath, ['check.cjs'], env).ended).stdout).toBe('undefined\n');
});

it('goes on recording terminals after a reload', async () => {
  const w = openWindow();
  await w.execute('startRecordingTerminals');
  const again = openWindow({ folders: w.folders, state: w.state });
  expect([again.status(), Object.keys(again.context.environmentVariableCollection.variables)]).toEqual([
    ['$(record) Recording Terminals'],
    ['NODE_OPTIONS'],
  ]);
});

it('attaches to a process of the list, whose secrets it hides, and leaves it running instead of recording variables', async () => {
  const w = openWindow({ settings: quiet });
  if (process.platform !== 'linux') return w.execute('attachToProcess').then(() => w.prompt('only supported on Linux'));
  const program = start(w.folder, process.execPath, ['-e', 'console.log("up"); setInterval(() => {}, 1e6)', '--', '--password=hunter2']);
  await program.output('up');
  void w.execute('attachToProcess');
  const list = await w.prompt('Select the Node.js process');
  expect(list.items[0]).toMatchObject({ label: expect.stringContaining('--password=***'), description: String(program.child.pid) });
  list.answer(list.labels[0]);
  (await until(() => w.unseen.find(({ kind }) => kind === 'pick'))).answer('Also record functions that are already loaded');
  const run = await w.nextRun();
  expect([run.subcommand, ...run.args.slice(-2)]).toEqual(['attach', '--live-edit', String(program.child.pid)]);
  expect(w.status()).toEqual([`$(record) Process ${program.child.pid}`, '$(debug-disconnect) Detach']);
  await w.execute('runWithVariables');
  await w.prompt('did not start the program');
  expect(run.isStopped()).toBe(false);
});

it('shows a live run of the command line, which it can’t stop, until it has ended', async () => {
  const w = openWindow({ settings: quiet });
  const outside = start(w.folder, process.execPath, [join(root, 'dist/cli.cjs'), 'run', '--quiet', 'slow.ts']);
  await outside.output('round');
  expect(w.rows()).toMatchObject([{ label: 'slow.ts', contextValue: 'run elsewhere' }]);
  await w.click(w.rows()[0]);
  const timeline = await w.timeline();
  expect(await timeline.last('opened')).toMatchObject({ live: true, canStop: false });
  timeline.send({ kind: 'stop' });
  await w.prompt('This window did not start the program.');
  const changes = [];
  (await timeline.read()).onChange((change) => changes.push(change.live));
  writeFileSync(w.path('enough'), '');
  expect((await outside.ended).code).toBe(0);
  await until(() => changes.includes(false));
});
