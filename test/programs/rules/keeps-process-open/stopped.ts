// A script is done, but has a child process, a watcher and a message port.
import { spawn } from 'node:child_process';
import { watch } from 'node:fs';
import { MessageChannel } from 'node:worker_threads';

spawn('cat'); // finds: keeps-process-open: Until it was stopped, the process was kept open by a child process at stopped.ts:6, a file watcher at stopped.ts:7 and a message port at stopped.ts:8.
watch(import.meta.filename);
new MessageChannel().port1.on('message', () => {});
setTimeout(() => console.log('stop me'), 50);
