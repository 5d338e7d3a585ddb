// Resolves test files and their imports without Vitest, which would report each of them to its main process.

import { registerHooks } from 'node:module';

const folders = ['src', 'webview', 'test/support', 'test/unit', 'test/e2e', 'test/ui'];
const prefixes = folders.map((folder) => new URL(`../../${folder}/`, import.meta.url).href);
const isOwn = (url: string): boolean => url.endsWith('.ts') && prefixes.some((prefix) => url.startsWith(prefix));

/** Vitest adds the time to the URL of a test file and of setup.ts, so that they run again. The compile cache would then never have them. */
const withTime = /^(file:.*\.ts)%3Fvitest=\d+$/;
const loadCounts = new Map<string, number>();

/** Returns a URL that is new in this worker, but the same in each run of the tests. */
function withLoadCount(url: string): string {
  const count = (loadCounts.get(url) ?? 0) + 1;
  loadCounts.set(url, count);
  return `${url}?load=${count}`;
}

// Only the watch mode needs the graph of imports. The last hook that was registered runs first.
if (process.env.VITEST_MODE === 'RUN')
  registerHooks({
    resolve(specifier, context, nextResolve) {
      if (specifier.startsWith('node:')) return { url: specifier, shortCircuit: true };
      const file = withTime.exec(specifier)?.[1];
      if (file !== undefined) return { url: withLoadCount(file), format: 'module-typescript', shortCircuit: true };
      const url = specifier.startsWith('../') || specifier.startsWith('./') ? new URL(specifier, context.parentURL).href : '';
      return isOwn(url) ? { url, format: 'module-typescript', shortCircuit: true } : nextResolve(specifier, context);
    },
  });
