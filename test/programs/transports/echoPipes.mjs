// Only the first case of stdio.mjs: stdin, stdout and descriptor 3 of one child.

import { echo } from './stdio.mjs';

await echo();
