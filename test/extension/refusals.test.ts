// Commands that have nothing to act on say so, and do nothing else.

import { expect, it } from 'vitest';
import { openStored, openWindow } from '../support/standIn/openWindow.ts';
import { addStoredSearch } from '../support/vscode/stored.ts';

it.each([
  ['exportTrace', 'Open a trace to export it.'],
  ['debugRecording', 'Open a trace to debug it.'],
  ['runWithVariables', 'No runs in this workspace yet.'],
  ['askWhy', 'No runs in this workspace yet.'],
  ['showInMessages', 'Put the cursor on a variable or a field.'],
  ['showInstancesAsNodes', 'Put the cursor on a class, or on the name of a function.'],
])('%s, without a run and with the cursor in an empty line', async (command, text) => {
  const w = openWindow();
  await w.edit('report.ts', 2);
  await w.execute(command);
  expect(w.unseen).toMatchObject([{ kind: 'information', text }]);
});

it.each([
  ['runAgain', 'slow.ts', 'The command of this trace is unknown'],
  ['replaySchedule', 'alone.ctrace', 'its .schedule.json file must be beside the trace'],
  ['replaySchedule', '.trace-concurrency/race.schedule.json', 'This is the schedule of a test.'],
])('%s of %s', async (command, name, text) => {
  const w = openWindow();
  addStoredSearch(w.folder, 'race');
  await w.execute(command, w.uri(name));
  expect([w.unseen, w.played, w.vscode.window.terminals]).toMatchObject([[{ text: expect.stringContaining(text) }], [], []]);
});

it('Record More… saves and runs nothing if there are too many nodes', async () => {
  const w = await openStored('instances', { settings: { instances: Array.from({ length: 16 }, (_, at) => `Node${at}`) } });
  w.page.send({ kind: 'recordMore' });
  await w.answer('may come from another machine', 'Run');
  const list = await w.prompt('Select what to record');
  list.answer([...list.items.filter(({ picked }) => picked).map(({ label }) => label), 'Runner']);
  await w.prompt('Choose at most 16 names');
  expect([[...w.state.workspace.keys()].filter((key) => key.startsWith('choices')), w.vscode.window.terminals]).toEqual([[], []]);
});
