// NODE_OPTIONS=--max-old-space-size=48
// The history is never shortened.

const history: number[][] = [new Array(4_000_000).fill(0)];

setInterval(() => history.push(new Array(1000).fill(0)), 1); // finds: out-of-memory: The process aborted with its heap near the limit: … in use, with a limit of 50.3 MB.
