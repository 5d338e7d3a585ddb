// Requests each path ten times, one after the other.
import { once } from 'node:events';
import { get } from 'node:http';

const [port, ...paths] = process.argv.slice(2);
for (let round = 0; round < 10; round++)
  for (const path of paths) {
    const [response] = await once(get({ host: '127.0.0.1', port, path }), 'response');
    await once(response.resume(), 'end');
  }
