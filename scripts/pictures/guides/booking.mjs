// A client gives up on its request, and the booking is made anyway.
import { writeFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import { setTimeout as sleep } from 'node:timers/promises';

async function book(response) {
  await sleep(1000);
  await writeFile(new URL('../../../build/booking.txt', import.meta.url), 'booked');
  response.end();
  server.close();
}

const server = createServer((_request, response) => book(response)).listen(0, '127.0.0.1', () => {
  const url = `http://127.0.0.1:${server.address().port}/book`;
  fetch(url, { method: 'POST', signal: AbortSignal.timeout(450) }).catch(() => console.log('cancelled'));
});
