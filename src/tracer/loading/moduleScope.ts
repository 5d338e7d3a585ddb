// The operations that must be called from a module of Node.js. The tracer is a plain script, in which `import()` fails.

export interface ModuleScope {
  import(url: string): Promise<unknown>;
  /** A function that is created from text inherits the `import()` of the code that constructs it. */
  construct(target: NewableFunction, args: readonly unknown[], newTarget: NewableFunction): object;
}

/** Only for the preload, which passes it to the tracer. */
export const moduleScope: ModuleScope = {
  import: (url) => import(url),
  construct: (target, args, newTarget) => Reflect.construct(target, args, newTarget),
};
