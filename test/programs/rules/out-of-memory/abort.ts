// NODE_OPTIONS=--max-old-space-size=48
// Aborts on purpose, while its heap is nearly full.

const table = new Array(4_500_000).fill(0);

setInterval(() => table.length, 20);
setTimeout(() => process.abort(), 300);
