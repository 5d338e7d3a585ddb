// Runs these files of the suite `e2e` on the other versions of Node.js, whose files, databases and clocks have other internals.

import '../../e2e/dateHeader.test.ts';
import '../../e2e/privateParts.test.ts';
import '../../e2e/realWrites.test.ts';
import '../../e2e/wholeFiles.test.ts';
