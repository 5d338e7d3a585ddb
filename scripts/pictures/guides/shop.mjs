// The client of the guide "How do I trace several machines?". Its argument is the port of `stock.mjs`.

for (const path of ['reserve', 'reserve', 'release', 'close']) {
  const response = await fetch(`http://127.0.0.1:${process.argv[2]}/${path}`, { method: 'POST' });
  await response.text();
}
