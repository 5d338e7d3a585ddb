// Runs these files of the suite `e2e` on the other versions of Node.js, whose files, databases and clocks have other internals.

import '../../e2e/search/dateHeader.test.ts';
import '../../e2e/installation/privateParts.test.ts';
import '../../e2e/safety/realWrites.test.ts';
import '../../e2e/recording/wholeFiles.test.ts';
