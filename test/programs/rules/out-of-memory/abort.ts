// NODE_OPTIONS=--max-old-space-size=48
// Aborts for another reason, after its heap was sampled.

setInterval(() => {}, 20);
setTimeout(() => process.abort(), 300);
