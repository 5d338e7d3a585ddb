// Errors that are handled after the function has failed, but before Node.js reports unhandled rejections.

process.on('unhandledRejection', () => {});

async function parse(): Promise<void> {
  throw new Error('invalid input');
}

async function save(): Promise<void> {
  throw new Error('disk full'); // finds: unhandled-rejection: Unhandled rejection in save: …
}

setTimeout(() => {
  parse().catch(() => undefined);
  const parsed = parse();
  void save();
  parsed.catch(() => undefined);
}, 1);
