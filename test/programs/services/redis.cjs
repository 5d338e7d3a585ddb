// The smallest client of Redis. Its server listens on the port in the first argument.
const socket = require('node:net').connect(Number(process.argv[2]), '127.0.0.1').setNoDelay();
const waiting = [];
socket.on('data', (bytes) => {
  for (const [, text] of String(bytes).matchAll(/(?:\$\d+\r\n|[-+*])(.*)\r\n/g)) waiting.shift()(text);
});

const send = (...words) =>
  new Promise((resolve) => {
    waiting.push(resolve);
    socket.write(`*${words.length}\r\n${words.map((word) => `$${String(word).length}\r\n${word}\r\n`).join('')}`);
  });

module.exports = { send, ping: () => send('PING'), get: (key) => send('GET', key), set: (key, value) => send('SET', key, value), disconnect: () => socket.end() };
