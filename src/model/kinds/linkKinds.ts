// Links: what an untraced broker or proxy passes on from one connection to another, recognized at both ends by a key.
// The position of a row is its code in files, so only append.

interface LinkTraits {
  /** Whether the message itself is passed on. The link then replaces its two unmatched halves. */
  readonly isForwarded: boolean;
  /**
   * Whether the key is a hash of the contents, and not an id. Equal keys are then common, and those from one connection arrive in their
   * order.
   */
  readonly isByContents: boolean;
}

const rows = {
  /** A request through a proxy, or its response. */
  proxy: { isForwarded: true, isByContents: false },
  /** A job in a queue. It is taken again if it is retried. Only older traces have it. */
  job: { isForwarded: false, isByContents: false },
  /** Each subscriber takes it once. */
  publication: { isForwarded: false, isByContents: true },
} as const;

export type LinkKind = keyof typeof rows;
export const linkTraits: Readonly<Record<LinkKind, LinkTraits>> = rows;
export const linkKinds = Object.keys(rows) as readonly LinkKind[];

/** A put is in the bytes that a stream writes, a take in those that it reads. */
export const linkRoles = ['put', 'take'] as const;
export type LinkRole = (typeof linkRoles)[number];

/**
 * Why a send and a receive belong together: both ends have recorded their channel, or the same key, or another tool says so. With
 * `payload`, it is presumed, because only one send had the same payload.
 */
export const messageBases = ['connection', 'key', 'imported', 'payload'] as const;
export type MessageBasis = (typeof messageBases)[number];
