// Runs these files of the suite `e2e` on the other versions of Node.js. `npm run soak -- nodes` does so with all that depend on the version.

import '../../e2e/transparency/deprecations.test.ts';
import '../../e2e/backends/owners.test.ts';
import '../../e2e/backends/sqlite.test.ts';
import '../../e2e/waits/wakers.test.ts';
import '../../e2e/simulation/simulatedTransports.test.ts';
