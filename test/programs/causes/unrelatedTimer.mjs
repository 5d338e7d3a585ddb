// A timer fires while an untraced child runs, and has no effect on it. With `io`, the trace can't rule that out.

import { spawn } from 'node:child_process';
import { stat } from 'node:fs';

spawn('sleep', ['1'], { stdio: 'ignore' });
setTimeout(() => {
  if (process.argv[2] === 'io') stat('.', () => {});
  else console.log('still waiting');
}, 100);
