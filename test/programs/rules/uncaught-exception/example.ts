// A listener throws, long after the `try` block has ended.
import { EventEmitter } from 'node:events';

const jobs = new EventEmitter().on('job', () => {
  throw new TypeError('no input'); // finds: uncaught-exception: Uncaught error: TypeError: no input
});

function announce(): void {
  jobs.emit('job');
}

try {
  setTimeout(() => {
    process.nextTick(announce);
  }, 5);
} catch {}
