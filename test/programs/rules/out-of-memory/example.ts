// NODE_OPTIONS=--max-old-space-size=48
// The history is never shortened.

const history: number[][] = [new Array(3_500_000).fill(0.5)];

setInterval(() => history.push(new Array(12_000).fill(0.5)), 5); // finds: out-of-memory: The process aborted with its heap near the limit: … of 50.3 MB were in use.
