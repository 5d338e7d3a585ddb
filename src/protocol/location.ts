// Checks a place in the source that a message names.

import { type Check, integer, isFilledText, shape } from '../model/checks.ts';
import type { SourceLocation } from '../model/trace/sourceLocation.ts';

export const isLocation: Check<SourceLocation> = shape({ file: isFilledText, line: integer(1), column: integer(1) });
