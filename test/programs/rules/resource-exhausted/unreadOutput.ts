// Nothing reads the output of a child process that is not Node.js.
import { spawn } from 'node:child_process';

const { stdout } = spawn('yes'); // finds: resource-exhausted: Nothing reads the output of this child process, …
const timer = setInterval(() => {
  if (stdout.readableLength < stdout.readableHighWaterMark) return;
  clearInterval(timer);
  console.log('stop me');
}, 20);
