// A simulated power cut keeps what was synced, loses the rest, and leaves alone what is real or was not observed.

import { readFileSync, realpathSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { describeLimit } from '../../../src/model/schedule/limits.ts';
import { nodes } from '../../support/nodes.ts';
import { lockstepPrograms, printedBy, usualRules, withSession } from '../../support/simulatedRuns.ts';
import { makeFolder } from '../../unit/cli/commandLine.ts';

function cutPower(node: string, isInPlace: boolean) {
  const volume = realpathSync(makeFolder({ log: 'precious' }));
  const cwd = realpathSync(makeFolder({ 'stores.mjs': readFileSync(join(lockstepPrograms, 'stores.mjs')) }));
  symlinkSync(volume, join(cwd, 'volume'));
  return withSession(['--start', `echo started > ofShell; "${node}" --no-warnings stores.mjs`], { cwd, isInPlace }, async (session) => {
    const run = await session.run({ seed: 0, faults: [{ kind: 'power', when: { event: 'send confirm', nth: 1 }, ms: 50 }] }, usualRules);
    return { cwd, volume, stores: JSON.parse(printedBy(run)), limits: session.cluster.limits };
  });
}

it.each(nodes)('after a power cut, each file has the content of its last sync, in Node.js $version', async ({ path }) => {
  const { volume, stores, limits } = await cutPower(path, false);
  expect(stores).toEqual({
    syncFlag: { a: 'safe' },
    syncFlagInPool: { a: 'safe', b: 'safe' },
    twoDescriptors: { a: 'safe!' },
    otherThread: { a: 'safe' },
    rotated: { b: 'safe' },
    renamedWhileOpen: { b: 'safe' },
    hardLink: { b: 'safe' },
    symbolicLink: { a: 'safe', b: 'safe' },
    renamedFolder: { 'done/a': 'safe' },
    syncedFolder: { a: '' },
    neverSynced: {},
    movedOut: {},
    realFiles: { a: 'precious rotated linked' },
    sqlite: { db: 'SQLite format 3' },
  });
  const realFiles = ['log', 'log.1', 'moved'].map((name) => join(volume, name));
  expect(realFiles.slice(1).map((file) => readFileSync(file, 'utf8'))).toEqual(['precious rotated linked', 'real']);
  expect(limits.doubts).toEqual([
    describeLimit('unseenProgram', ['sh']),
    describeLimit('realFile', realFiles),
    describeLimit('rewrittenFile', ['twoDescriptors/a']),
    describeLimit('unsimulatedFile', ['ofShell', 'realFiles/a', 'sqlite/db']),
  ]);
});

it('a power cut at a truncation keeps it, and names the files that it has simulated only in part', async () => {
  const program = `const fs = require('node:fs');
    const names = ['rewritten', 'shortened', 'output'];
    if (fs.existsSync('mixed')) console.error(JSON.stringify(names.map((name) => fs.readFileSync(name, 'utf8'))));
    else {
      require('node:net').createServer().listen(7300, '127.0.0.1', () => {
        console.log('lost');
        fs.appendFileSync('ofBoth', 'lost');
        for (const name of ['mixed', 'syncedLater']) for (const flag of ['a', 'as']) fs.appendFileSync(name, 'x', { flag });
        fs.fsyncSync(fs.openSync('syncedLater'));
        fs.truncateSync('shortened', 2);
        fs.writeFileSync('rewritten', 'lost');
      });
    }`;
  const cwd = makeFolder({ 'app.cjs': program, rewritten: 'safe', shortened: 'safe' });
  await withSession(['--start', `echo x > ofBoth; "${process.execPath}" app.cjs >> output`], { cwd }, async (session) => {
    const run = await session.run({ seed: 0, faults: [{ kind: 'power', when: { event: 'truncate', nth: 2 }, ms: 50 }] }, usualRules);
    // Only Linux names the file of an inherited descriptor, so elsewhere a cut keeps the output.
    expect(printedBy(run)).toBe(`${JSON.stringify(['', 'sa', process.platform === 'linux' ? '' : 'lost\n'])}\n`);
    expect(session.cluster.limits.doubts).toEqual([
      describeLimit('unseenProgram', ['sh']),
      describeLimit('partlySimulatedFile', ['mixed', 'ofBoth']),
      ...(process.platform === 'linux' ? [] : [describeLimit('unsimulatedFile', ['output'])]),
    ]);
  });
});

it('a truncation is a step of its own with O_SYNC too, and a rewrite that no cut can interrupt is named', async () => {
  const program = `const fs = require('node:fs');
    if (fs.readFileSync('atOnce', 'utf8') === 'new') console.error(fs.statSync('inSteps').size);
    else require('node:net').createServer().listen(7300, '127.0.0.1', async () => {
      fs.writeFileSync('atOnce', 'new', { flush: true });
      const file = await fs.promises.open('inSteps', fs.constants.O_WRONLY | fs.constants.O_TRUNC | fs.constants.O_SYNC);
      await file.write('new');
    });`;
  const cwd = makeFolder({ 'app.cjs': program, atOnce: 'safe', inSteps: 'safe' });
  await withSession(['--start', `"${process.execPath}" app.cjs`], { cwd }, async (session) => {
    const run = await session.run({ seed: 0, faults: [{ kind: 'power', when: { event: 'truncate', nth: 2 }, ms: 50 }] }, usualRules);
    expect(printedBy(run)).toBe('0\n');
    expect(session.cluster.limits.doubts).toEqual([describeLimit('rewrittenFile', ['atOnce'])]);
  });
});

it('a synced file that loses its name and is written anew in one step is named, but an atomic replacement is not', async () => {
  const program = `const fs = require('node:fs');
    const save = (name) => fs.writeFileSync(name, 'new', { flush: true });
    const replace = (name) => { save('next'); fs.renameSync('next', name); };
    fs.mkdirSync('folder'); save('folder/a'); fs.writeFileSync('unsynced', 'lost');
    setTimeout(() => {
      fs.unlinkSync('deleted'); save('deleted');
      fs.renameSync('moved', 'backup'); save('moved');
      fs.rmSync('folder', { recursive: true }); fs.mkdirSync('folder'); save('folder/a');
      fs.unlinkSync('unsynced'); save('unsynced');
      fs.linkSync('atomic', 'link'); replace('atomic'); replace('atomic'); save('next');
      fs.unlinkSync('swapped'); fs.renameSync('link', 'swapped');
    }, 10);`;
  const cwd = makeFolder({ 'app.cjs': program, deleted: 'safe', moved: 'safe', atomic: 'safe', swapped: 'safe' });
  await withSession(['--start', `"${process.execPath}" app.cjs`], { cwd }, async (session) => {
    await session.run({ seed: 0, faults: [{ kind: 'power', when: { event: 'truncate', nth: 1 }, ms: 50 }] }, usualRules);
    expect(session.cluster.limits.doubts).toEqual([describeLimit('rewrittenFile', ['deleted', 'folder/a', 'moved', 'swapped'])]);
  });
});

it('with --in-place, a power cut changes no file, and all are named as real', async () => {
  const { cwd, stores, limits } = await cutPower(process.execPath, true);
  expect(stores).toMatchObject({ rotated: { b: 'safe lost' }, hardLink: { b: 'lost' }, neverSynced: { a: 'lost' } });
  expect(limits.realFiles).toContain(join(cwd, 'rotated/b'));
});
