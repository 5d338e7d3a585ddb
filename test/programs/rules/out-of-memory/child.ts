// NODE_OPTIONS=--max-old-space-size=48
// A child process runs out of memory, in a shell as under npm. Its parent continues.

import { exec } from 'node:child_process';

if (process.argv[2] === undefined) exec(`"${process.execPath}" "${import.meta.filename}" child || exit`, () => {});
else {
  const history: number[][] = [new Array(4_000_000).fill(0)];
  setInterval(() => history.push(new Array(1000).fill(0)), 1); // finds: out-of-memory: The process child… aborted with its heap near the limit: …
}
