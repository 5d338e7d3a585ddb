// Resolves the imports between the product's modules without Vitest, which would report each of them to its main process.

import { registerHooks } from 'node:module';

const product = ['src', 'webview'].map((folder) => new URL(`../../${folder}/`, import.meta.url).href);
const isOfProduct = (url: string): boolean => url.endsWith('.ts') && product.some((folder) => url.startsWith(folder));

// Only the watch mode needs the graph of imports. The last hook that was registered runs first.
if (process.env.VITEST_MODE === 'RUN')
  registerHooks({
    resolve(specifier, context, nextResolve) {
      if (specifier.startsWith('node:')) return { url: specifier, shortCircuit: true };
      const url = specifier.startsWith('../') || specifier.startsWith('./') ? new URL(specifier, context.parentURL).href : '';
      return isOfProduct(url) ? { url, format: 'module-typescript', shortCircuit: true } : nextResolve(specifier, context);
    },
  });
