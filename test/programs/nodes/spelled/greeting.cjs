// One of two commands that greet each other. `SWITCH` decides whether its state changes, and nothing else.

const socket = require('node:dgram').createSocket('udp4');

const id = Number(process.argv[2]);
let mode = 'idle';
let greetings = 0;

socket.on('message', () => {
  if (process.env.SWITCH) mode = 'busy';
  greetings++;
});
socket.bind(4101 + id, '127.0.0.1', () => setTimeout(() => socket.send('{"type":"hello"}', 4102 - id, '127.0.0.1'), 100));
process.on('exit', () => console.log(mode.length, greetings));
