// A worker that takes as long as each job says.
import { parentPort } from 'node:worker_threads';
parentPort.on('message', ({ value, ms }) => setTimeout(() => parentPort.postMessage(value * value), ms));
parentPort.postMessage('ready');
