// A program is judged at the time when the launcher stopped it, however long a wrapper such as npm takes to end after that.

import { expect, it } from 'vitest';
import { collectFindings } from '../../../src/analysis/rules/collectFindings.ts';
import { observationTypes } from '../../../src/model/facts/observations.ts';
import { replay } from '../../../src/replay/replay.ts';
import { segmentOf, site, testManifest } from '../../support/recordStream.ts';

it('the handles of a stopped child are reported although its wrapper ends much later', () => {
  const wrapper = segmentOf({ name: 'npm' }, (records) => {
    records.spawnProcess(1e6, 2, 'node');
    records.processExited(3e9, 2, 0, 'SIGTERM');
  });
  const child = segmentOf({ pid: 2, parentPid: 1, startNs: 2e6 }, (records) => {
    records.sourceFile('/app/app.ts', [site('call', 'setInterval', 3)]);
    const { code, fields } = observationTypes.handlesOpen;
    records.observation(3e6, code, 1, fields.encode({ group: 1, handle: 'interval', remotePort: '', isCaller: false }));
  });
  const trace = replay({ ...testManifest, ended: { code: null, signal: 'SIGTERM', stoppedNs: 3e9, atNs: 9e9 } }, [wrapper, child]);
  expect(collectFindings(trace)).toMatchObject([{ rule: 'keeps-process-open', location: { line: 3 } }]);
});
