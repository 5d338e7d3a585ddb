// Finds the source map of a module in a worker of Vitest 5, which doesn't append it to the code.

interface VitestGlobals {
  readonly __vitest_worker__?: {
    readonly evaluatedModules?: { getModuleById(id: unknown): { readonly meta?: { readonly sourceMap?: unknown } } | undefined };
  };
}

/** Returns the map as JSON. `globals`: of the context in which the module runs. */
export function findVitestMap(globals: object | undefined, scriptName: unknown): string | undefined {
  const map = (globals as VitestGlobals | undefined)?.__vitest_worker__?.evaluatedModules?.getModuleById(scriptName)?.meta?.sourceMap;
  return typeof map === 'string' ? map : undefined;
}
