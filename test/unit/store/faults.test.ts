// `pull` and the requests of peers, on an S3 server that fails in some of its answers.

import dns from 'node:dns';
import { writeFileSync } from 'node:fs';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { encodeBundle } from '../../../src/store/bundles.ts';
import { encodeIndex } from '../../../src/store/indexFile.ts';
import { indexKey, requestKey, sectionsKey } from '../../../src/store/keys.ts';
import { openStore } from '../../../src/store/openStore.ts';
import { RequestPoller } from '../../../src/store/peerRequests.ts';
import { pull } from '../../../src/store/pull.ts';
import { bucket, cutBody, failWith, type MockS3, startMockS3 } from '../../support/mockS3.ts';
import { recordedBytes, testManifest } from '../../support/recordStream.ts';

const location = `s3://${bucket}`;
const range = { fromMs: Date.parse('2026-11-21T12:00:00Z'), toMs: Date.parse('2026-11-21T12:00:30Z') };
const nameOf = (machine: string) => ({ machine, runId: machine, ...range });
const always = <Fault>(fault: Fault): Fault[] => Array<Fault>(20).fill(fault);

/** Has an upload of the machines `a` and `b`. */
async function startStore(): Promise<MockS3> {
  const s3 = await startMockS3();
  const none = {
    addresses: new Set<string>(),
    peers: new Set<string>(),
    requests: new Set<string>(),
    routes: new Map(),
    traceIds: new Map(),
  };
  for (const hostname of 'ab') {
    const manifest = { ...testManifest, runId: hostname, machine: { ...testManifest.machine, hostname } };
    const threads = [{ frames: [{ payload: recordedBytes({}, () => {}), startNs: 0, records: 1 }], cutBytes: 0 }];
    s3.objects.set(sectionsKey(nameOf(hostname)), encodeBundle({ manifest, threads, damage: null }));
    s3.objects.set(indexKey(nameOf(hostname)), encodeIndex(nameOf(hostname), { records: 1, lost: 0, trigger: '', ...none }));
  }
  return s3;
}

async function pullAll(): Promise<object> {
  const pulled = await pull(location, { range, machines: [] }, { onProgress() {}, onWarning() {} });
  if ('problem' in pulled) return pulled;
  const manifests = pulled.runs.map(({ manifest }) => manifest);
  return { machines: manifests.map(({ machine }) => machine.hostname), missing: manifests.flatMap((each) => each.pullProblems) };
}

describe('pull', () => {
  it('reads a body again that was cut', async () => {
    (await startStore()).faults.set(sectionsKey(nameOf('a')), [cutBody]);
    expect(await pullAll()).toEqual({ machines: ['a', 'b'], missing: [] });
  });

  it.each([
    ['records whose body is always cut', sectionsKey(nameOf('a')), cutBody, 'aborted'],
    ['an index that has expired since the listing', indexKey(nameOf('a')), failWith(404, 'NoSuchKey'), 'NoSuchKey'],
  ])('goes on without %s, and says so in the trace', async (_what, key, fault, why) => {
    (await startStore()).faults.set(key, always(fault));
    const time = 'from 2026-11-21T12:00:00.000Z to 2026-11-21T12:00:30.000Z';
    expect(await pullAll()).toEqual({
      machines: ['b'],
      missing: [`the machine a is missing from this trace: ${key} is left out, with the records ${time}: ${why}`],
    });
  });

  it('does not say that nothing matches if it could read no index', async () => {
    const { faults } = await startStore();
    for (const machine of 'ab') faults.set(indexKey(nameOf(machine)), always(failWith(403, 'AccessDenied')));
    expect(await pullAll()).toEqual({ problem: 'cannot be read: AccessDenied' });
  });

  it('names the bucket in the path of an endpoint from the config file', async () => {
    const { port, configFile } = await startStore();
    // The SDK never puts a bucket before an IP address, so the endpoint needs a name. No other name is resolved.
    const lookup = vi
      .spyOn(dns, 'lookup')
      .mockImplementation(((host: string, _options: unknown, done: (...result: unknown[]) => void) =>
        host === 'store.test' ? done(null, [{ address: '127.0.0.1', family: 4 }]) : done(new Error(`asked for ${host}`))) as never);
    onTestFinished(() => lookup.mockRestore());
    vi.stubEnv('AWS_ENDPOINT_URL', undefined);
    writeFileSync(configFile, `[default]\nendpoint_url = http://store.test:${port}\n`);
    expect(await pullAll()).toEqual({ machines: ['a', 'b'], missing: [] });
  });
});

it('a request of a peer that cannot be read is reported, and is read by the next poll', async () => {
  const { objects, faults } = await startMockS3();
  const [failing, other] = [requestKey(Date.now(), 'a'), requestKey(Date.now(), 'b')];
  for (const key of [failing, other]) objects.set(key, Buffer.from('{}'));
  faults.set(failing, [failWith(503, 'SlowDown')]);
  const store = openStore(location);
  onTestFinished(() => store.close());
  const poller = new RequestPoller(store, 0);
  const poll = () => poller.poll(() => false, new AbortController().signal);
  const [first, second, third] = [await poll(), await poll(), await poll()];
  expect(second).toMatchObject({ requests: [{ key: failing }], errors: [] });
  expect(first).toMatchObject({ requests: [{ key: other }], errors: [{ name: 'SlowDown' }] });
  expect(third).toEqual({ requests: [], errors: [] });
});
