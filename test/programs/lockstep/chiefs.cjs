// One of three peers that elect a chief. A follower says yes to everyone, so two that ask at once both win.

const { channel } = require('node:diagnostics_channel');
const { connect, createServer } = require('node:net');

const port = Number(process.argv[2]);
const others = [7001, 7002, 7003].filter((each) => each !== port);
const send = (to, type) => connect(to, '127.0.0.1').end(JSON.stringify({ type, from: port }));
let role;

function become(next) {
  role = next;
  channel('trace-concurrency').publish({ state: { role }, depth: 1 });
}

function ask() {
  become('asking');
  for (const to of others) send(to, 'ask');
}

function receive({ type, from }) {
  clearTimeout(timer);
  if (type === 'ask' && role === 'follower') send(from, 'yes');
  if (type === 'yes') become('chief');
}

const timer = setTimeout(ask, 200 * (port - 7000));
createServer((socket) => socket.on('data', (data) => receive(JSON.parse(data)))).listen(port, '127.0.0.1');
become('follower');
