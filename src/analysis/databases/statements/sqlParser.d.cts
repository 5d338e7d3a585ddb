// The types of sqlParser.cjs.

import type { Statement } from 'pgsql-ast-parser';

/** @throws Error if the text is no SQL that the parser knows */
export function parseSql(sql: string): Statement[];
