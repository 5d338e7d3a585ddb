// Proof that the extension cannot access a network: its bundles contain no API for it.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';

const root = join(import.meta.dirname, '../../..');

interface Meta {
  readonly outputs: Readonly<Record<string, { readonly imports: readonly { readonly path: string }[] }>>;
}

/** Network modules of Node. */
const modules = /^(?:node:)?(?:http|https|http2|net|tls|dgram|dns|inspector|quic)(?:\/|$)/;
/** Network functions that are global in a page or in Node. */
const globals = /\b(?:fetch|WebSocket|EventSource|XMLHttpRequest|sendBeacon|importScripts)\s*\(/;

describe('network access', () => {
  it.each(['extension', 'workers', 'terminalMain', 'startOwnRun', 'adoptMain'])('is not used by the %s bundle', (bundle) => {
    const { outputs } = JSON.parse(readFileSync(join(root, `build/meta/${bundle}.json`), 'utf8')) as Meta;
    const imported = Object.values(outputs).flatMap(({ imports }) => imports.map(({ path }) => path));
    expect(imported).toContain('node:path');
    // Only the command line imports node:net, to open an existing pipe (the lifeline).
    expect(imported.filter((path) => modules.test(path))).toEqual([]);
    expect(readFileSync(join(root, `dist/${bundle}.cjs`), 'utf8')).not.toMatch(globals);
  });

  it('is not used by the timeline page', () => {
    expect(readFileSync(join(root, 'dist/webview/timeline.js'), 'utf8')).not.toMatch(globals);
  });
});
