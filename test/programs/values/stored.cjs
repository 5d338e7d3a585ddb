// Reads a value from Redis before a save that nobody has awaited. Its test installs ../services/redis.cjs as the package.
process.argv[2] = process.env.REDIS_PORT;
const redis = require('redis');

async function save(stock) {
  await redis.ping();
  await redis.set('stock', stock);
}

async function main() {
  await save(5);
  const saving = save(4);
  console.log('stock', await redis.get('stock'));
  await saving;
  redis.disconnect();
}

main();
