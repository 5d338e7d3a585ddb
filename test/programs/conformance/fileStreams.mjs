// Promises that file streams keep bytes and events in order, and that a watcher reports changes in order until it is closed.
import assert from 'node:assert/strict';
import { on } from 'node:events';
import fs from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { pipeline } from 'node:stream/promises';
import { assertBytes, check, closed, inOrder, never, pattern, range, temporaryFolder } from './parts/checks.mjs';

const folder = temporaryFolder();

function expectEvents(name, stream, events) {
  const step = inOrder(name, events);
  for (const event of events) stream.once(event, () => step(event));
  return stream;
}

check('a pipeline copies a file', async () => {
  const [source, target] = [join(folder, 'source'), join(folder, 'target')];
  fs.writeFileSync(source, pattern(50_000));
  await pipeline(
    expectEvents('events of a reader', fs.createReadStream(source, { highWaterMark: 8000 }), ['open', 'ready', 'data', 'end', 'close']),
    expectEvents('events of a writer', fs.createWriteStream(target, { highWaterMark: 100 }), ['open', 'ready', 'finish', 'close']),
  );
  assertBytes(fs.readFileSync(target), pattern(50_000));
});

check('lines are read as they were written', async () => {
  const path = join(folder, 'lines');
  const written = inOrder('write callbacks', range(10));
  const writer = fs.createWriteStream(path);
  for (const index of range(10)) writer.write(`${index}\n`, () => written(index));
  await closed(writer.end());
  const lines = await Array.fromAsync(createInterface({ input: fs.createReadStream(path, { highWaterMark: 3 }) }));
  assert.deepEqual(lines.map(Number), range(10));
});

expectEvents('events of a missing file', fs.createReadStream(join(folder, 'missing')), ['error', 'close']);

check('a watcher reports new files in order', async () => {
  const watched = fs.mkdtempSync(join(folder, 'watched'));
  const watcher = fs.watch(watched);
  const changes = on(watcher, 'change');
  for (const name of 'abc') await fs.promises.writeFile(join(watched, name), name);
  const names = new Set();
  for await (const [, name] of changes) if (names.add(name).size === 3) break;
  assert.deepEqual([...names], [...'abc']);
  fs.writeFileSync(join(watched, 'd'), 'd');
  watcher.on('change', never('a change came after close')).close();
  await closed(watcher);
});
