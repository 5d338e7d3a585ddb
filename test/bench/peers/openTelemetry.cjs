// Preload script that starts OpenTelemetry's HTTP instrumentation and discards the spans.
const from = require('node:module').createRequire(`${process.env.PEERS}/`);
const { NodeSDK } = from('@opentelemetry/sdk-node');
const { HttpInstrumentation } = from('@opentelemetry/instrumentation-http');
let spans = 0;
const traceExporter = {
  export(batch, done) {
    spans += batch.length;
    done({ code: 0 });
  },
  shutdown: async () => {},
  forceFlush: async () => {},
};
new NodeSDK({ instrumentations: [new HttpInstrumentation()], traceExporter, autoDetectResources: false }).start();
// OpenTelemetry patches a module when it is required, but the workload imports it.
require('node:http');
process.on('exit', () => {
  if (spans === 0 && Number(process.env.ROUNDS) > 2000) throw new Error('OpenTelemetry recorded no spans');
});
