// The program chooses the exit code 13 during a top-level await.
await new Promise(() => setImmediate(() => process.exit(13)));
