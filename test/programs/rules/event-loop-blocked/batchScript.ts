// A script computes and exits, and nothing waits for it.
const endMs = Date.now() + 400;
while (Date.now() < endMs);
process.exit(0);
