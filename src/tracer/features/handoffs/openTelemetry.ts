// Records the spans that the user's code starts with OpenTelemetry, without their attributes and events.
// The spans of its instrumentations would repeat the requests, commands and jobs that have activities of their own.

import { innermostPackageOf } from '../../../model/packageName.ts';
import { SafeWeakMap } from '../../base/intrinsics.ts';
import type { Activity } from '../../recording/activity.ts';
import type { Tracer } from '../../sources/feature.ts';
import { linksOf } from '../messages/links.ts';
import { RequestBudget } from '../requests/requestBudget.ts';
import { Keys } from './keys.ts';
import type { DescribedCode } from './library.ts';

interface Span {
  readonly name: unknown;
  readonly status: { readonly code: number };
  readonly _spanContext: object;
}

const errorStatus = 2;
const sdkPackages: Record<string, readonly [string, string]> = {
  '@opentelemetry/sdk-trace': ['2.0', '3'],
  '@opentelemetry/sdk-trace-base': ['1.0', '3'],
};

export const openTelemetry: DescribedCode<OtelSpans> = {
  name: 'OpenTelemetry',
  packages: sdkPackages,
  points: [
    {
      file: /\/build\/\w+\/Tracer\.js$/,
      inside: /startSpan/,
      call: /(?:Span_1\.)?Span(?:Impl)?/,
      values: 'this, parentSpanContext',
      start: (spans, [tracer, parent]: [object, object | undefined]) => ({ fulfilled: (span: Span) => spans.start(tracer, span, parent) }),
    },
    {
      file: /\/build\/\w+\/Span\.js$/,
      call: /this\._spanProcessor\.onEnd/,
      start: (spans, _, [span]: [Span]) => spans.end(span),
    },
  ],
};

export class OtelSpans {
  readonly #tracer: Tracer;
  readonly #keys: Keys;
  readonly #budget: RequestBudget;
  /** By tracer of OpenTelemetry. Each instrumentation has its own. */
  readonly #isOfUser = new SafeWeakMap<object, boolean>();
  /** By the context of a span: the id of the activity of that span or of its nearest ancestor with one. */
  readonly #nearest = new SafeWeakMap<object, number>();
  readonly #open = new SafeWeakMap<Span, Activity>();

  constructor(tracer: Tracer) {
    this.#tracer = tracer;
    this.#keys = new Keys(linksOf(tracer), openTelemetry.name, '', tracer.contract.recordsNames ? () => false : undefined);
    this.#budget = new RequestBudget(() => tracer.recorder.note("Under load, the trace has only samples of OpenTelemetry's spans."));
  }

  start(otelTracer: object, span: Span, parentContext: object | undefined): void {
    const { recorder } = this.#tracer;
    const parent = (parentContext && this.#nearest.get(parentContext)) ?? 0;
    this.#nearest.set(span._spanContext, parent);
    if (!this.#isOfUser.has(otelTracer)) this.#isOfUser.set(otelTracer, this.#isCalledByUser());
    if (!this.#isOfUser.get(otelTracer) || !this.#budget.take(recorder.now(), !recorder.hasFullDetail)) return;

    const activity = recorder.startActivity('otelSpan', this.#nameOf(span));
    recorder.observe('otelSpanStarted', 0, { activity: activity.id, parent }, true);
    this.#nearest.set(span._spanContext, activity.id);
    this.#open.set(span, activity);
  }

  end(span: Span): void {
    const activity = this.#open.get(span);
    const outcome = span.status.code === errorStatus ? 'failed' : 'succeeded';
    if (activity !== undefined) this.#tracer.recorder.endActivity(activity, { name: this.#nameOf(span), outcome });
  }

  #nameOf({ name }: Span): string {
    return typeof name === 'string' ? this.#keys.nameOf(name) : '';
  }

  #isCalledByUser(): boolean {
    const { frame, through = [] } = this.#tracer.stacks.places?.callerAndCallees() ?? {};
    const isOfSdk = (name: string | undefined): boolean => name === '@opentelemetry/api' || (name ?? '') in sdkPackages;
    return frame !== undefined && through.every(({ script }) => isOfSdk(innermostPackageOf(script)));
  }
}
