// The functions of node:fs, captured at startup, because the program may replace them.

const fs: typeof import('node:fs') = process.getBuiltinModule('node:fs');

export const closeSync: typeof fs.closeSync = fs.closeSync;
export const openSync: typeof fs.openSync = fs.openSync;
export const readFileSync: typeof fs.readFileSync = fs.readFileSync;
export const readSync: typeof fs.readSync = fs.readSync;
export const realpathSync: typeof fs.realpathSync = fs.realpathSync;
export const renameSync: typeof fs.renameSync = fs.renameSync;
export const statfsSync: typeof fs.statfsSync = fs.statfsSync;
export const statSync: typeof fs.statSync = fs.statSync;
export const writeFileSync: typeof fs.writeFileSync = fs.writeFileSync;
export const writeSync: typeof fs.writeSync = fs.writeSync;
export const accessSync: typeof fs.accessSync = fs.accessSync;
export const chownSync: typeof fs.chownSync = fs.chownSync;
export const existsSync: typeof fs.existsSync = fs.existsSync;
export const ftruncateSync: typeof fs.ftruncateSync = fs.ftruncateSync;
export const readdirSync: typeof fs.readdirSync = fs.readdirSync;
export const symlinkSync: typeof fs.symlinkSync = fs.symlinkSync;
export const lstatSync: typeof fs.lstatSync = fs.lstatSync;
