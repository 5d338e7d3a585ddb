// The crawl completes while a page is decompressed, before its links are found: https://github.com/simplecrawler/simplecrawler/issues/298
const { once } = require('node:events');
const { createServer } = require('node:http');
const { gzipSync } = require('node:zlib');
const { assertNoRace, listen } = require('./parts/setup.cjs');
const Crawler = require('simplecrawler');

const pages = { '/': '<a href="/about">About</a>', '/about': 'The end' };
const requested = new Set();
const server = createServer((request, response) => {
  requested.add(request.url);
  const body = gzipSync(pages[request.url] ?? '');
  response.writeHead(200, { 'content-type': 'text/html', 'content-encoding': 'gzip', 'content-length': body.length }).end(body);
});

async function main() {
  const { hostname, port } = new URL(await listen(server));
  const crawler = new Crawler(hostname, '/', Number(port));
  crawler.start();
  await once(crawler, 'complete');
  assertNoRace(requested.has('/about'), 'the crawl completed without a linked page');
  server.close();
}

main();
