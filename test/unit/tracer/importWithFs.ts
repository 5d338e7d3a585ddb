// Loads modules of the tracer with other functions of node:fs, which they capture while they are loaded.

import fs from 'node:fs';
import { registerHooks, syncBuiltinESMExports } from 'node:module';

/** Imports a copy of a module and of its dependencies, because test files share the originals. `path` is relative to the repository. */
export async function importWithFs<Module>(path: string, replacements: object): Promise<Module> {
  const originals = Object.fromEntries(Object.entries(fs).filter(([name]) => name in replacements));
  const hooks = registerHooks({
    resolve: (specifier, context, next) => next(specifier.endsWith('.ts') ? `${specifier}?copy` : specifier, context),
  });
  replaceInFs(replacements);
  try {
    return (await import(`../../../${path}`)) as Module;
  } finally {
    replaceInFs(originals);
    hooks.deregister();
  }
}

function replaceInFs(functions: object): void {
  Object.assign(fs, functions);
  syncBuiltinESMExports();
}
