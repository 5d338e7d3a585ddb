// The objects of built-in modules that the tracer patches. A default `import` would make the bundler copy their properties in every file.

export const Module: typeof import('node:module') = process.getBuiltinModule('node:module');
export const childProcess: typeof import('node:child_process') = process.getBuiltinModule('node:child_process');
export const vm: typeof import('node:vm') = process.getBuiltinModule('node:vm');
export const workerThreads: typeof import('node:worker_threads') = process.getBuiltinModule('node:worker_threads');
