// Watches the folder of a run and a folder of its own, changes both, and prints the first one that reports it.

import { mkdirSync, watch, writeFileSync } from 'node:fs';

const watchers = ['.trace-concurrency/run', 'src'].map((folder) => {
  mkdirSync(folder, { recursive: true });
  const watcher = watch(folder, () => {
    console.log(folder);
    for (const each of watchers) each.unref().close();
  });
  writeFileSync(`${folder}/file`, '');
  return watcher;
});
