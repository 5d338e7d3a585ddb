// An esbuild plugin that leaves out the parts of TypeScript that only an editor needs. Its one file has a comment at the start of each part.

import { readFile } from 'node:fs/promises';

/** Of the language service, only `transpileModule` and the methods of syntax nodes are used. */
const editorParts = /^\/\/ src\/(?:server\/|services\/(?!_namespaces\/|(?:services|transpile|types|utilities)\.ts))/;

/**
 * Each message is spelled out as its text, as the key of its translations, and as a name at each use. This leaves only the text.
 * @type {(source: string) => string}
 */
function shortenDiagnostics(source) {
  const numbers = new Map();
  const withShortUses = source.replaceAll(/(?<![\w.])Diagnostics\.(\w+)/g, (_, name) => {
    if (!numbers.has(name)) numbers.set(name, numbers.size);
    return `Diagnostics.m${numbers.get(name)}`;
  });
  const definition = /^ {2}(\w+): (diag\([^"]*)"\w+"((?:.*\),?$)|[\s\S]*?^ {2}\),?$)/gm;
  return withShortUses.replaceAll(definition, (_, name, start, rest) =>
    numbers.has(name) ? `m${numbers.get(name)}: ${start}""${rest}` : '',
  );
}

export const trimTypeScript = {
  name: 'trim TypeScript',
  setup(build) {
    build.onLoad({ filter: /typescript6[\\/]lib[\\/]typescript\.js$/ }, async ({ path }) => {
      const parts = (await readFile(path, 'utf8')).split(/^(?=\/\/ src\/)/m);
      return { contents: shortenDiagnostics(parts.filter((part) => !editorParts.test(part)).join('')) };
    });
  },
};
