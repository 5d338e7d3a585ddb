// Runs these files of the suite `e2e` on the other versions of Node.js. `npm run soak -- nodes` does so with all that depend on the version.

import '../../e2e/deprecations.test.ts';
import '../../e2e/owners.test.ts';
import '../../e2e/sqlite.test.ts';
import '../../e2e/wakers.test.ts';
import '../../e2e/simulatedTransports.test.ts';
