// Opens an exported page in Firefox through WebDriver BiDi, and prints what it shows as JSON. Arguments: Firefox, the page, a profile.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createInterface } from 'node:readline';
import { pathToFileURL } from 'node:url';

const [firefox, page, profile] = process.argv.slice(2);
const child = spawn(firefox, ['--headless', '--no-remote', '--profile', profile, '--remote-debugging-port', '0'], {
  stdio: ['ignore', 'ignore', 'pipe'],
  env: { ...process.env, HOME: profile },
});
process.once('exit', () => child.kill('SIGKILL'));
setTimeout(() => process.exit(1), 180_000).unref();

async function addressOf(lines) {
  for await (const line of lines) if (line.includes('ws://')) return line.slice(line.indexOf('ws://'));
  throw new Error('Firefox has ended before it listened.');
}

const socket = new WebSocket(`${await addressOf(createInterface({ input: child.stderr }))}/session`);
child.stderr.resume();
await once(socket, 'open');
const errors = [];
const pending = [];
socket.onmessage = ({ data }) => {
  const message = JSON.parse(data);
  if (message.type === 'success') pending[message.id].resolve(message.result);
  else if (message.type === 'error') pending[message.id].reject(new Error(message.message));
  else if (message.params.level === 'error') errors.push(message.params.text);
};

function send(method, params) {
  const id = pending.push(Promise.withResolvers()) - 1;
  socket.send(JSON.stringify({ id, method, params }));
  return pending[id].promise;
}

/** Runs in the page. */
async function readPage() {
  const isReady = () => performance.getEntriesByName('timeline indexed').length > 0 && document.querySelector('.findings') !== null;
  while (!isReady()) await new Promise((later) => setTimeout(later, 100));
  await new Promise((painted) => requestAnimationFrame(() => requestAnimationFrame(painted)));
  const canvas = document.querySelector('.timeline canvas');
  const pixels = new Uint32Array(canvas.getContext('2d').getImageData(0, 0, canvas.width, canvas.height).data.buffer);
  // biome-ignore lint/performance/useDomNodeTextContent: only the rendered text counts
  return JSON.stringify({ text: document.body.innerText, colors: new Set(pixels).size });
}

await send('session.new', { capabilities: {} });
await send('session.subscribe', { events: ['log.entryAdded'] });
const { context } = await send('browsingContext.create', { type: 'tab' });
await send('browsingContext.setViewport', { context, viewport: { width: 1400, height: 860 } });
await send('browsingContext.navigate', { context, url: pathToFileURL(page).href, wait: 'complete' });
const { result } = await send('script.evaluate', { target: { context }, expression: `(${readPage})()`, awaitPromise: true });
const { data: screenshot } = await send('browsingContext.captureScreenshot', { context });
console.log(JSON.stringify({ ...JSON.parse(result.value), errors, screenshot }));
await send('browser.close', {});
socket.close();
