// The numbers of the span kinds and status codes of OTLP, and the values of its attributes.

export const otlpSpanKinds = { internal: 1, server: 2, client: 3, producer: 4, consumer: 5 } as const;
export const otlpStatuses = { ok: 1, error: 2 } as const;

export type Attributes = Readonly<Record<string, string | number>>;
