// The numbers of the span kinds and status codes of OTLP, and what the conventions say about a span.

export const otlpSpanKinds = { internal: 1, server: 2, client: 3, producer: 4, consumer: 5 } as const;
export const otlpStatuses = { ok: 1, error: 2 } as const;

export type Attributes = Readonly<Record<string, string | number>>;

export interface Described {
  readonly name: string;
  readonly kind: number;
  readonly attributes: Attributes;
  /** A status that the conventions count as an error, whatever the outcome of the activity is. */
  readonly errorCode?: string | undefined;
}
