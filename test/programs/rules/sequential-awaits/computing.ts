// The calls are independent, but they compute instead of waiting.
async function getChecksum(seed: number) {
  await null;
  const end = performance.now() + 20;
  while (performance.now() < end);
  return seed;
}

const sums = [];
for (const seed of [1, 2, 3, 4]) sums.push(await getChecksum(seed));
