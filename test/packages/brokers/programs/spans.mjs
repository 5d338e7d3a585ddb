// Starts spans of OpenTelemetry itself, and one through a package that stands for an instrumentation.

import { trace } from '@opentelemetry/api';
import { NodeTracerProvider } from '@opentelemetry/sdk-trace-node';
import { z } from 'zod';

new NodeTracerProvider().register();
const tracer = trace.getTracer('shop');
const instrumentation = trace.getTracer('instrumentation');
const startInPackage = z.function().implement(instrumentation.startActiveSpan.bind(instrumentation));

await tracer.startActiveSpan('checkout', { attributes: { card: 'planted4711' } }, async (outer) => {
  await null;
  startInPackage('GET', (automatic) => {
    tracer.startSpan('charge card').setStatus({ code: 2 }).end();
    automatic.end();
  });
  outer.end();
});
