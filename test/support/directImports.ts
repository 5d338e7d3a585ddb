// Resolves test files and their imports without Vitest, which would report each of them to its main process.

import { registerHooks } from 'node:module';

const folders = ['src', 'webview', 'test/support', 'test/unit', 'test/e2e', 'test/ui'];
const prefixes = folders.map((folder) => new URL(`../../${folder}/`, import.meta.url).href);
const isOwn = (url: string): boolean => url.endsWith('.ts') && prefixes.some((prefix) => url.startsWith(prefix));

/** Vitest adds the time to the URL of a test file. The compile cache would then never have the file. */
const withTime = /^(file:.*\.test\.ts)%3Fvitest=\d+$/;

// Only the watch mode needs the graph of imports, and loads a test file twice. The last hook that was registered runs first.
if (process.env.VITEST_MODE === 'RUN')
  registerHooks({
    resolve(specifier, context, nextResolve) {
      if (specifier.startsWith('node:')) return { url: specifier, shortCircuit: true };
      const testFile = withTime.exec(specifier)?.[1];
      if (testFile !== undefined) return { url: testFile, format: 'module-typescript', shortCircuit: true };
      const url = specifier.startsWith('../') || specifier.startsWith('./') ? new URL(specifier, context.parentURL).href : '';
      return isOwn(url) ? { url, format: 'module-typescript', shortCircuit: true } : nextResolve(specifier, context);
    },
  });
