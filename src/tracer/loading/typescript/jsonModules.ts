// Lets TypeScript files import JSON as compilers allow it: without an import attribute, and by the names of its properties.

import type { LoadFnOutput } from 'node:module';
import { fileURLToPath } from 'node:url';
import { readSource } from '../sourceFiles.ts';

/** Returns an ES module that exports the same object as `require` does. Undefined if the file is not valid JSON. */
export function loadJsonModule(url: string): LoadFnOutput | undefined {
  const names = namesOf(readSource(fileURLToPath(url)) ?? '');
  if (names === undefined) return undefined;
  const source = [
    "import { createRequire } from 'node:module';",
    'const json = createRequire(import.meta.url)(import.meta.filename);',
    'export default json;',
    ...names.map((name, index) => `const v${index} = json[${name}]; export { v${index} as ${name} };`),
  ];
  return { format: 'module', source: source.join('\n'), shortCircuit: true };
}

/** As string literals. */
function namesOf(json: string): readonly string[] | undefined {
  try {
    const value: unknown = JSON.parse(json.replace(/^\ufeff/, ''));
    const names = typeof value === 'object' && value !== null && !Array.isArray(value) ? Object.keys(value) : [];
    return names.filter((name) => name !== 'default' && name.isWellFormed()).map((name) => JSON.stringify(name));
  } catch {
    return undefined;
  }
}
