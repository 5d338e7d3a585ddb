// Lets other tools judge the exports and imports: the trace engine of DevTools, the serializers of OpenTelemetry, and the receiver otel-tui.

import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { pathToFileURL } from 'node:url';
import { findOrInstall } from '../../../scripts/installing/systemPrograms.mjs';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { deliveriesOf } from '../../../src/interchange/deliveries.ts';
import { freePort } from '../../support/freePort.ts';
import { arrowsOf, everything, imported, spansOf } from '../../unit/interchange/otherTools.ts';
import { attempt, commandLine, type SoakResult } from '../soak.ts';

const root = join(import.meta.dirname, '../../..');
const program = `import { isMainThread, parentPort, Worker } from 'node:worker_threads';
import { once } from 'node:events';
async function askWorker(worker) { worker.postMessage({ type: 'ping' }); await once(worker, 'message'); }
if (isMainThread) {
  const worker = new Worker(import.meta.filename, { name: 'helper' });
  for (let round = 0; round < 300; round++) await askWorker(worker);
  await worker.terminate();
} else parentPort.on('message', () => parentPort.postMessage({ type: 'pong' }));`;

const cli = (...args: string[]): string =>
  execFileSync(process.execPath, [commandLine, ...args], { encoding: 'utf8', maxBuffer: Infinity });

export async function* soak(): AsyncGenerator<SoakResult, void> {
  const toolsFolder = execFileSync(process.execPath, [join(root, 'scripts/installing/ensureTools.mjs'), 'formats'], { encoding: 'utf8' });
  const tools = createRequire(join(toolsFolder, 'package.json'));
  const folder = mkdtempSync(join(tmpdir(), 'trace-concurrency-soak-'));
  const trace = join(folder, 'run.ctrace');
  try {
    writeFileSync(join(folder, 'app.mjs'), program);
    cli('run', '--quiet', '--level', 'full', '--out', trace, join(folder, 'app.mjs'));
    yield await attempt('DevTools binds each flow', () => checkFlows(trace, tools));
    yield await attempt('what the serializers of OpenTelemetry write is imported', async () => checkSerializers(tools));
    yield await attempt('otel-tui shows the spans that were sent', () => checkReceiver(trace, folder));
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

async function checkFlows(trace: string, tools: NodeJS.Require): Promise<string> {
  Object.assign(globalThis, { DOMRect: class {} });
  const { TraceModel } = await import(pathToFileURL(tools.resolve('@paulirish/trace_engine')).href);
  const model = TraceModel.Model.createWithAllHandlers();
  await model.parse(JSON.parse(cli('export', trace, '--format', 'chrome', '-o', '-')).traceEvents);
  const flows: readonly (readonly { name: string }[])[] = model.parsedTrace().data.Flows.flows;
  const expected = deliveriesOf(loadTrace(trace).trace, everything).map(({ name }) => `send ${name},receive ${name}`);
  assert.ok(expected.length >= 600);
  assert.deepEqual(flows.map((flow) => flow.map(({ name }) => name).join()).sort(), expected.sort());
  return `${flows.length} flows`;
}

function checkSerializers(tools: NodeJS.Require): void {
  const { JsonTraceSerializer, ProtobufTraceSerializer } = tools('@opentelemetry/otlp-transformer');
  const context = (digit: string): object => ({ traceId: 'c'.repeat(32), spanId: digit.repeat(16), traceFlags: 1 });
  const span = (service: string, id: string, fromNs: number, toNs: number, rest: object): object => ({
    name: 'añadir',
    spanContext: () => context(id),
    startTime: [1.7e9, fromNs],
    endTime: [1.7e9, toNs],
    status: { code: 0 },
    attributes: { share: 0.5, below: -1, list: ['a'] },
    links: [],
    events: [{ name: 'retry', time: [1.7e9, fromNs] }],
    resource: { attributes: { 'service.name': service } },
    instrumentationScope: { name: 'test' },
    ...rest,
  });
  // In the API, the kinds count from 0.
  const spans = [span('web', '1', 1, 90, { kind: 2 }), span('cart', '2', 8, 51, { kind: 1, parentSpanContext: context('1') })];
  for (const serializer of [JsonTraceSerializer, ProtobufTraceSerializer]) {
    const result = imported(serializer.serializeRequest(spans));
    assert.deepEqual(arrowsOf(result), ['cart → web: reply to añadir', 'web → cart: añadir']);
    assert.deepEqual(spansOf(result), ['añadir 0–89', 'añadir 7–50']);
  }
}

/** A status of 200 proves nothing, so the spans are read from its screen. It gets them once by HTTP, and once from the file. */
async function checkReceiver(trace: string, folder: string): Promise<void> {
  const prefix = join(root, 'build/otel-tui');
  const receiver = process.env.OTEL_TUI ?? join(prefix, 'bin/otel-tui');
  if (!existsSync(receiver)) execFileSync('micromamba', ['create', '-y', '-q', '-p', prefix, '-c', 'conda-forge', 'otel-tui']);
  const tmux = findOrInstall(['tmux'], 'tmux');
  // The receiver keeps 1,000 spans.
  const { trace: loaded } = loadTrace(trace);
  const part = ['--format', 'otlp', '--to', `${(loaded.events.timeNs.at(deliveriesOf(loaded, everything)[6]!.send) / 1e9).toFixed(6)}s`];
  const file = join(folder, 'spans.jsonl');
  cli('export', trace, ...part, '-o', file);
  const names = [...readFileSync(file, 'utf8').matchAll(/"name":"(ping|pong|askWorker)"/g)].map(([, name]) => name);
  for (const way of ['http', 'file']) {
    const screen = (...args: string[]): string => execFileSync(tmux, ['-S', join(folder, way), ...args], { encoding: 'utf8' });
    const port = await freePort();
    const options = ['--disable-internal-metrics', '--host', '127.0.0.1', '--http', String(port), '--grpc', String(await freePort())];
    screen('new-session', '-d', '-x', '250', '-y', '150', receiver, ...options, ...(way === 'file' ? ['--from-json-file', file] : []));
    const until = async (text: RegExp): Promise<string> => {
      for (let tries = 0; tries < 200 && !text.test(screen('capture-pane', '-p')); tries++) await sleep(100);
      return screen('capture-pane', '-p');
    };
    try {
      await until(/Traces/);
      if (way === 'http') cli('export', trace, ...part, '--otlp', `http://127.0.0.1:${port}`);
      assert.match(await until(/app\.mjs/), /app\.mjs/);
      screen('send-keys', 'Enter');
      const shown = [...(await until(/askWorker[\s\S]*pong|pong[\s\S]*askWorker/)).matchAll(/^\W+(ping|pong|askWorker)\b/gm)].map(
        ([, name]) => name,
      );
      assert.ok(names.length >= 10);
      assert.deepEqual(shown.sort(), names.sort());
    } finally {
      // The receiver would outlive its terminal. The server of tmux ends with it.
      process.kill(Number(screen('display-message', '-p', '#{pane_pid}')), 'SIGKILL');
    }
  }
}
