// Every way of starting code saves all edits first, and starts nothing if that fails.

import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { openWindow } from '../support/standIn/openWindow.ts';
import { until } from '../support/standIn/prompts.ts';
import { addStoredRun, addStoredSearch } from '../support/vscode/stored.ts';

/** A window that has the result of a search, and an edit in a file that is not the program. */
async function withEdit() {
  const w = openWindow({ files: { 'imported.js': '' }, settings: { openTimeline: 'never', findings: 'never' } });
  const searched = w.execute('findFailure', w.uri('slow.ts'));
  (await w.nextProcess()).end(addStoredSearch(w.folder, 'race'));
  await searched;
  const document = await w.vscode.workspace.openTextDocument(w.uri('imported.js'));
  document.edit({ range: new w.vscode.Range(0, 0, 0, 0), text: 'edited' });
  const countStarts = () => w.vscode.window.terminals.length + w.played.length + w.debug.sessions.length;
  return { ...w, document, countStarts };
}

const repeat = (id: string) => (w) =>
  Promise.all([w.execute(id, w.uri(addStoredRun(w.folder, 'words'))), w.answer('another machine', 'Run')]);

describe.each([
  ['Run Current File', (w) => w.execute('runCurrentFile', w.uri('slow.ts'))],
  ['Run the Sample', (w) => w.execute('runSample')],
  ['Run Again', repeat('runAgain')],
  ['Search Again', (w) => w.result().click('Search Again')],
  ['Replay Schedule', (w) => w.result().click('Replay Schedule')],
  ['Debug This Failure', (w) => w.result().click('Debug This Failure')],
  ['F5', (w) => w.vscode.debug.startDebugging(undefined, { type: 'trace-concurrency', request: 'launch', name: 'API' })],
])('%s', (_, start) => {
  it('names a file that cannot be saved and starts nothing, and runs the edit once it can be saved', async () => {
    const w = await withEdit();
    const { save } = w.document;
    w.document.save = async () => {
      setImmediate(() => w.elapse(5000));
      return false;
    };
    await start(w);
    expect(w.countStarts()).toBe(0);
    await w.prompt('Could not save imported.js, so nothing was run.');
    w.document.save = save;
    void start(w);
    await until(w.countStarts);
    expect(readFileSync(w.path('imported.js'), 'utf8')).toBe('edited');
    for (const session of w.debug.sessions) await w.vscode.debug.stopDebugging(session);
  });
});

it('a run starts if its save is refused because Auto Save is at work', async () => {
  const w = await withEdit();
  const { save } = w.document;
  w.document.save = async () => {
    setImmediate(save);
    return false;
  };
  await w.execute('runCurrentFile', w.uri('imported.js'));
  expect(w.countStarts()).toBe(1);
});

it('an agent is told that its command has not run', async () => {
  const w = await withEdit();
  w.document.save = () => Promise.reject(new Error('read-only'));
  const input = { command: ['node', 'imported.js'] };
  await expect(w.vscode.lm.invokeTool('traceConcurrency_record', { input })).rejects.toThrow('could not be saved');
  await w.prompt('Could not save imported.js');
});
