// A framework passes the response to a method that asks for it, and then does not send what the method returns.
import { createServer, get } from 'node:http';

class Accounts {
  async profile(reply) { // finds: never-settled: GET /profile got no response for …. Accounts.profile has returned, and none of your code is still handling its request.
    await null;
    reply.setHeader('cache-control', 'no-store');
    setTimeout(() => console.log('stop me')).unref();
    return { plan: 'free' };
  }
}

const accounts = new Accounts();
const server = createServer((...exchange) => void accounts.profile(exchange[1])).listen(0, '127.0.0.1', () => {
  get({ host: '127.0.0.1', port: server.address().port, path: '/profile' });
});
