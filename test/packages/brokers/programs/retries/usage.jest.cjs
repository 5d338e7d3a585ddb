// Jest evaluates the library itself, in another realm.

const Queue = require('bull');

test('meters the usage once', async () => {
  const queue = new Queue('usage', { redis: { host: '127.0.0.1', port: JSON.parse(process.env.PORTS).redis } });
  await queue.client.del('usage');
  queue.process(async () => {
    await queue.client.incr('usage');
  });
  const completed = new Promise((resolve) => queue.on('completed', resolve));
  await queue.add({}, { attempts: 2 });
  await completed;
  const usage = await queue.client.get('usage');
  await queue.close();
  expect(usage).toBe('1');
}, 60_000);
