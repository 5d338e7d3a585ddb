// Has no await that shows its work, and ends with process.exit. Each comment is an entry of what is left.
import { EventEmitter } from 'node:events';
import { Agent, createServer, get } from 'node:http';
import { createClient, openClient } from 'library';

function load(error, done) {
  if (error) done(error);
  done(null, 'text'); // callback: done was called a second time here.
}
load(new Error('failed'), () => {});
load(null, () => {});

const bus = new EventEmitter().setMaxListeners(0);
for (let round = 0; round < 16; round++) {
  bus.once('close', () => {}); // listeners: At least 16 listeners for "close" on EventEmitter piled up before they were removed. They were added here.
  await new Promise(setImmediate);
}
bus.emit('close');

const server = createServer((request, response) => (request.url === '/feed' ? response.write('text') : connect()));
server.listen(0, '127.0.0.1', () => {
  const options = { host: '127.0.0.1', port: server.address().port, agent: new Agent({ maxSockets: 2 }) };
  get({ ...options, path: '/feed' }, (response) => { // call: The response of GET …/feed has been open for …
    response.resume();
    get({ ...options, path: '/silent' }); // call: GET …/silent has had no response for …
    get({ ...options, path: '/queued' }); // call: GET …/queued has waited … for a connection, or for the end of its body.
  });
});

async function connect() {
  createClient(server.address().port); // handle: The process is kept open by a connection to port …
  void openClient(server.address().port); // handle: The process is kept open by a connection to port …
  (await openClient(server.address().port)).destroy();
  const closed = createServer().listen(0, '127.0.0.1', () => {
    const { port } = closed.address();
    closed.close(() => createClient(port, 3).on('close', () => setTimeout(end, 100))); // refused: 3 connections to 127.0.0.1:… were refused, and no data was transferred after the first refusal.
  });
}

function end() {
  new Promise(setImmediate).then(() => {}); // callback: This callback never ran, because process.exit() came first.
  new (process.getBuiltinModule('node:stream').Writable)({ write() {} }).write('text'); // stream: A stream (Writable) has not completed a write.
  process.exit();
}
