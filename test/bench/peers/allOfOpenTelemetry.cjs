// Preload script that starts all automatic instrumentations of OpenTelemetry, from the packages of the working directory.
//
// It has no exporter and no resource detectors, because they would connect to other hosts.
const { createRequire, register } = require('node:module');
const { pathToFileURL } = require('node:url');

Object.assign(process.env, { OTEL_METRICS_EXPORTER: 'none', OTEL_LOGS_EXPORTER: 'none' });
const folder = pathToFileURL(`${process.cwd()}/`);
const from = createRequire(folder);
// OpenTelemetry asks for this hook in a program with ES modules.
register('@opentelemetry/instrumentation/hook.mjs', folder);

const withoutSpans = new Set(['http', 'express', 'pg'].map((name) => `@opentelemetry/instrumentation-${name}`));
const processor = {
  onStart: () => {},
  onEnd: (span) => withoutSpans.delete(span.instrumentationScope.name),
  shutdown: async () => {},
  forceFlush: async () => {},
};
const { NodeSDK } = from('@opentelemetry/sdk-node');
const instrumentations = from('@opentelemetry/auto-instrumentations-node').getNodeAutoInstrumentations();
new NodeSDK({ instrumentations, spanProcessors: [processor], autoDetectResources: false, resourceDetectors: [] }).start();
process.on('exit', () => {
  if (withoutSpans.size === 0) return;
  console.error(`No spans from ${[...withoutSpans].join(', ')}`);
  process.exitCode = 1;
});
