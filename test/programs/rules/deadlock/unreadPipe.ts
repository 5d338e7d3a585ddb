// A parent waits for the end of a child whose output it does not read.
import { spawn } from 'node:child_process';
import { once } from 'node:events';

if (process.argv[2] === 'child') {
  process.stdout.on('error', () => {}).write('x'.repeat(2_000_000));
  console.error('stop me');
} else {
  const child = spawn(process.execPath, [import.meta.filename, 'child'], { stdio: ['ignore', 'pipe', 1] });
  await once(child, 'exit'); // finds: deadlock: …blocked because nothing reads its output.
}
