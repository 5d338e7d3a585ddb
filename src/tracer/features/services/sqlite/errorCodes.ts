// Names an error of SQLite by its primary result code, which is the same for both libraries.

import { dataProperty } from '../../../base/properties.ts';

/** By their numbers. */
const names = [
  'OK ERROR INTERNAL PERM ABORT BUSY LOCKED NOMEM READONLY INTERRUPT IOERR CORRUPT NOTFOUND FULL CANTOPEN',
  'PROTOCOL EMPTY SCHEMA TOOBIG CONSTRAINT MISMATCH MISUSE NOLFS AUTH FORMAT RANGE NOTADB',
].flatMap((line) => line.split(' ').map((name) => `SQLITE_${name}`));

/** `error` for any other one, such as that of a wrong argument. */
export function codeOfError(error: unknown): string {
  const number = dataProperty(error, 'errcode');
  if (typeof number === 'number') return names[number & 0xff] ?? 'error';
  const code = dataProperty(error, 'code');
  return names.find((name) => typeof code === 'string' && code.startsWith(name)) ?? 'error';
}
