// With an argument, it listens on a free port that it chooses itself. A port that ends in 0 would look like a quantity.

const { createServer } = require('node:net');

function listen() {
  const server = createServer().once('error', listen);
  const port = process.argv[2] === undefined ? 0 : 20_001 + 10 * Math.floor(Math.random() * 1000);
  server.listen(port, '127.0.0.1', () => {
    console.log('listens');
    server.close();
  });
}

listen();
