// A child process reads until the end of its input, which never comes.
import { spawn } from 'node:child_process';
import { once } from 'node:events';

const child = spawn('sort'); // finds: never-settled: The program waits for the end of this child process, but has not closed its stdin.
child.stdout.resume();
child.stdin.write('b\na\n', () => console.log('stop me'));
await once(child, 'close');
