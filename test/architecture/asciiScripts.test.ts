// One character beyond ASCII can make V8 keep a whole script in twice the memory.

import { readFileSync } from 'node:fs';
import { brotliDecompressSync } from 'node:zlib';
import { expect, it } from 'vitest';

it('the scripts of the page and of the webview are ASCII', () => {
  const page = String(brotliDecompressSync(readFileSync('dist/timeline.html.br')));
  const ofPage = Array.from(page.matchAll(/<script[^>]*>(.*?)<\/script>/gs), ([, script]) => script);
  const scripts = [...ofPage, readFileSync('dist/webview/timeline.js', 'utf8')];
  expect(scripts.map((script) => script.match(/\P{ASCII}/gu))).toEqual([null, null, null]);
});
