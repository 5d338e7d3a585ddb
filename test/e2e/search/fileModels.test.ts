// Compares the model that `explore --all` has of each file operation with what a reader sees on the real system.

import { execFileSync } from 'node:child_process';
import { expect, it } from 'vitest';
import { translateText } from '../../../src/text/translate.ts';
import { makeFolder } from '../../unit/cli/commandLine.ts';
import { launchHere } from '../support/launchHere.ts';

const prelude = `const fs = require('node:fs');
const { promises: files } = fs;
const { promisify } = require('node:util');
function reset() {
  fs.rmSync('target', { force: true });
  fs.writeFileSync('source', 'newer');
  fs.writeFileSync('target', 'old');
}
const read = () => files.readFile('target', 'utf8').then(JSON.stringify, ({ code }) => code);
`;

/** Three readers keep the other threads of the pool busy for as long as the operation lasts. */
const witness = `(async () => {
  const seen = new Set();
  for (let round = 0; round < 300; round++) {
    reset();
    let isDone = false;
    const keepReading = async () => { while (!isDone) seen.add(await read()); };
    await Promise.all([keepReading(), change().then(() => { isDone = true; }), keepReading(), keepReading()]);
    seen.add(await read());
  }
  console.log([...seen].join('\\n'));
})();`;

async function searchWithReader(operation: string) {
  const cwd = makeFolder({
    'app.cjs': `${prelude}const change = async () => { ${operation} };\nreset(); change(); read().then(console.log);`,
    'witness.cjs': `${prelude}const change = async () => { ${operation} };\n${witness}`,
  });
  const report = JSON.parse((await launchHere(cwd, ['explore', '--all', '--json', '--no-timeline', '--for=10m', 'app.cjs'])).stdout);
  return { cwd, report, doubts: report.doubts.map((doubt) => translateText(doubt)) };
}

it.each([
  ['writeFile', "await files.writeFile('target', 'newer');"],
  ['appendFile', "await files.appendFile('target', 'er');"],
  ['copyFile', "await files.copyFile('source', 'target');"],
  ['copyFile with a callback', "await promisify(fs.copyFile)('source', 'target');"],
  ['cp', "await files.cp('source', 'target');"],
  ['rename', "await files.rename('source', 'target');"],
  ['truncate', "await files.truncate('target', 1);"],
  ['rm and link', "await files.rm('target'); await files.link('source', 'target');"],
  ['unlink and symlink', "await files.unlink('target'); await files.symlink('source', 'target');"],
  ['a file handle', "const handle = await files.open('target', 'w'); await handle.write('n'); await handle.close();"],
  ['a stream', "await require('node:stream/promises').finished(fs.createWriteStream('target').end('newer'));"],
])('the model of %s allows each content that a real reader sees', async (_, operation) => {
  const { cwd, report, doubts } = await searchWithReader(operation);
  const seen = execFileSync(process.execPath, ['witness.cjs'], { cwd, encoding: 'utf8', timeout: 100_000 }).trim().split('\n');
  expect(doubts).toEqual([]);
  expect(report.outcomes.map(({ output }) => output.join())).toEqual(expect.arrayContaining(seen));
});

it('replays a read in the middle of a copy', async () => {
  const { cwd, report } = await searchWithReader("await files.copyFile('source', 'target');");
  const { schedule } = report.outcomes.find(({ output }) => output.join() === '""');
  expect(await launchHere(cwd, ['replay', schedule])).toMatchObject({
    stdout: '""\n',
    stderr: expect.stringContaining('in the same order'),
  });
});

it.each([
  ['appendFile', "await files.appendFile('target', 'x'.repeat(10_000));"],
  ['mkdir', "fs.rmSync('target'); await files.mkdir('target/a/b', { recursive: true });"],
  ['cp', "fs.rmSync('target'); fs.mkdirSync('folder'); await files.cp('folder', 'target', { recursive: true });"],
])('names a call of %s whose middle the reader can see', async (name, operation) => {
  const { doubts } = await searchWithReader(operation);
  expect(doubts).toEqual([expect.stringContaining(`tried each only as a whole: ${name} (app.cjs:10)`)]);
});

it('has no doubt about such a call if nothing races with it', async () => {
  const { doubts } = await searchWithReader("await files.writeFile('other', 'x'.repeat(10_000));");
  expect(doubts).toEqual([]);
});
