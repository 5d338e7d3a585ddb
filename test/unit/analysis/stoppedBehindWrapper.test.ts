// A program is judged at the time when the launcher stopped it, however long a wrapper such as npm takes to end after that.

import { expect, it } from 'vitest';
import { findStops } from '../../../src/analysis/handles/stoppedProcesses.ts';
import { describeMissingSnapshots } from '../../../src/analysis/left/describeHolders.ts';
import { collectFindings } from '../../../src/analysis/rules/collectFindings.ts';
import { markCode } from '../../../src/model/codes.ts';
import { observationTypes } from '../../../src/model/facts/observations.ts';
import { replay } from '../../../src/replay/replay.ts';
import { hasFailed } from '../../../src/report/headline.ts';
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

/** A launcher handles a signal after 3 s, and waits for its child, whose snapshots last until 5 s. */
function launcherWith(...rows: readonly ('stopSignalled' | number)[]) {
  const launcher = segmentOf({ name: 'launcher' }, (records) => {
    records.sourceFile('/app/launcher.ts', [site('call', 'setInterval', 3)]);
    const { code, fields } = observationTypes.handlesOpen;
    records.observation(1e6, code, 1, fields.encode({ group: 1, handle: 'interval', remotePort: '', isCaller: false }));
    records.spawnProcess(1e6, 2, 'node');
    records.mark(3e9, markCode.signal, 'SIGINT');
    records.processExited(5e9, 2, 0, 'SIGINT');
  });
  const child = segmentOf({ pid: 2, parentPid: 1, startNs: 2e6 }, (records) => {
    for (const row of rows) {
      const { code, fields } = observationTypes[row === 'stopSignalled' ? row : 'heapSnapshot'];
      records.observation(3e9, code, 0, fields.encode({ outcome: 'taken', lastPromise: 0, holders: 0, heapBytes: 1e7, ns: row }));
    }
  });
  return replay({ ...testManifest, ended: { code: null, signal: 'SIGINT', atNs: 5e9 } }, [launcher, child]);
}

const overdueWith = (...rows: readonly ('stopSignalled' | number)[]) => findStops(launcherWith(...rows)).map(({ overdue }) => overdue);

it('a launcher is not overdue while its child takes the heap snapshot of a stop', () => {
  expect(overdueWith('stopSignalled', 2e9)).toEqual([null]);
  expect(overdueWith('stopSignalled', 1e6)).toEqual(['signal']);
  expect(overdueWith(2e9)).toEqual(['signal']);
});

it('a child that was killed during that snapshot has used all of its time, also after a short one on request', () => {
  expect(overdueWith('stopSignalled')).toEqual([null]);
  expect(overdueWith(1e6, 'stopSignalled')).toEqual([null]);
});

it('the report says that such a snapshot is missing', () => {
  expect(describeMissingSnapshots(launcherWith(1e6, 'stopSignalled'))).toHaveLength(1);
  expect(describeMissingSnapshots(launcherWith('stopSignalled', 1e6))).toEqual([]);
});

it('a wrapper that exits with 143 after a stop has not failed, also if it never saw the signal', () => {
  const wrapper = segmentOf({}, (records) => records.watchStart(1000));
  const fails = (stop) => hasFailed(replay({ ...testManifest, ended: { code: 143, signal: null, atNs: 9e9, ...stop } }, [wrapper]));
  expect([fails({ stoppedNs: 3e9 }), fails({})]).toEqual([false, true]);
});
