// A library creates its watcher later, while the program waits for something else.
import fs from 'node:fs';
import { setTimeout } from 'node:timers/promises';
import { runInThisContext } from 'node:vm';

const code = '(fs) => ({ watch: (path) => fs.stat(path, () => { fs.watch(path); console.log("stop me"); }) })';
const library = runInThisContext(code, '/node_modules/library/index.js')(fs);

library.watch(import.meta.filename); // finds: keeps-process-open: …kept open by a file watcher of the package library at libraryWatcher.ts:9.
await setTimeout(20);
