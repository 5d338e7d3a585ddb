// The original node:util module. An `import` would make the bundler copy its properties, and reading its lazy properties opens stderr.

export const util: typeof import('node:util') = process.getBuiltinModule('node:util');
