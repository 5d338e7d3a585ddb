// The facts about an HTTP response that its record has beside its name.

/** What a connection carries after a response. The position is the code in files, so only append. */
export const sequels = ['http', 'bytes', 'websocket'] as const;
export type Sequel = (typeof sequels)[number];

export interface ResponseFacts {
  /** `200 for GET /item/17`, or `101 websocket for GET /chat`. */
  readonly name: string;
  readonly status: number;
  readonly sequel: Sequel;
}

/** `request`: its name. `protocol`: the one that status 101 switches to. */
export function responseTo(request: string, status: number, protocol = ''): ResponseFacts {
  const isTunnel = status >= 200 && status < 300 && request.startsWith('CONNECT ');
  return {
    name: `${status}${protocol === '' ? '' : ` ${protocol}`} for ${request}`,
    status: statusOf(status),
    sequel: status === 101 && protocol === 'websocket' ? 'websocket' : status === 101 || isTunnel ? 'bytes' : 'http',
  };
}

/** The name of the request in the name of a response; empty if it has none. */
export function requestNameIn(name: string): string {
  const at = name.indexOf(' for ');
  return at < 0 ? '' : name.slice(at + 5);
}

/** A program can assign anything to `statusCode`. Node.js converts it in the same way. */
export function statusOf(statusCode: unknown): number {
  const status = typeof statusCode === 'number' || typeof statusCode === 'string' ? (statusCode as number) | 0 : 0;
  return status > 0 && status < 1000 ? status : 0;
}
