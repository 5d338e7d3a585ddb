// A stand-in for a client of Redis with a pool of two connections. As that of pg does, `send` takes a connection in a tick of its own.

const { once } = require('node:events');
const { connect } = require('node:net');

class Connection {
  #callbacks = [];

  constructor(socket) {
    this.socket = socket;
    socket.on('data', (bytes) => this.#callbacks.shift()(String(bytes).trim().split('\r\n').at(-1)));
  }

  write(words, callback) {
    this.#callbacks.push(callback);
    this.socket.write(`*${words.length}\r\n${words.map((word) => `$${word.length}\r\n${word}\r\n`).join('')}`);
  }

  send(...words) {
    return new Promise((resolve) => this.write(words, resolve));
  }
}

class Pool {
  #idle;
  #waiting = [];

  constructor(connections) {
    this.#idle = connections;
  }

  take(callback) {
    this.#waiting.push(callback);
    process.nextTick(() => this.serve());
  }

  serve() {
    while (this.#idle.length > 0 && this.#waiting.length > 0) this.#waiting.shift()(this.#idle.pop());
  }

  release(connection) {
    this.#idle.push(connection);
    this.serve();
  }

  acquire() {
    return new Promise((resolve) => this.take(resolve));
  }

  write(words, callback) {
    this.take((connection) =>
      connection.write(words, (reply) => {
        this.release(connection);
        callback(reply);
      }),
    );
  }

  send(...words) {
    return new Promise((resolve) => this.write(words, resolve));
  }
}

exports.openPool = async (port) => {
  const sockets = [connect(port, '127.0.0.1'), connect(port, '127.0.0.1')];
  await Promise.all(sockets.map((socket) => once(socket.setNoDelay(), 'connect')));
  const connections = sockets.map((socket) => new Connection(socket));
  await Promise.all(connections.map((connection) => connection.send('PING')));
  return { pool: new Pool(connections), close: () => sockets.map((socket) => socket.end()) };
};
