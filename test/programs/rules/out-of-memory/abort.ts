// NODE_OPTIONS=--max-old-space-size=192
// Aborts on purpose, while its heap is nearly full. The rest must hold the transformer, or the heap really runs out.

const table = new Array(21_000_000).fill(0);

setInterval(() => table.length, 20);
setTimeout(() => process.abort(), 300);
