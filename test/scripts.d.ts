// The files in scripts/ are JavaScript without types.

declare module '*.mjs';
