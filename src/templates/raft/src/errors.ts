// Every reason why a request can fail, and what the client can know then.

interface Failure {
  /** `never`: the request was not executed, and never will be. `maybe`: it was, or still can be. */
  readonly executed: 'never' | 'maybe';
  readonly httpStatus: number;
  /** As in gRPC and etcd. */
  readonly grpcCode: number;
  readonly message: string;
}

export const failures = {
  noLeader: { executed: 'never', httpStatus: 503, grpcCode: 14, message: 'There is no leader now' },
  replaced: { executed: 'never', httpStatus: 503, grpcCode: 14, message: 'Another leader has replaced the command' },
  noSpace: { executed: 'never', httpStatus: 507, grpcCode: 8, message: 'There is no space left on the disk' },
  invalid: { executed: 'never', httpStatus: 400, grpcCode: 3, message: 'The request is invalid' },
  fromBrowser: { executed: 'never', httpStatus: 403, grpcCode: 7, message: 'Requests from web pages are not allowed' },
  knownMember: {
    executed: 'never',
    httpStatus: 400,
    grpcCode: 6,
    message: 'This server is a member with another address: remove it first',
  },
  unknownMember: { executed: 'never', httpStatus: 400, grpcCode: 5, message: 'This server is not a member' },
  lastMember: { executed: 'never', httpStatus: 400, grpcCode: 9, message: "The last server of a cluster can't be removed" },
  unsupported: { executed: 'never', httpStatus: 501, grpcCode: 12, message: 'The request is not supported' },
  tooLarge: { executed: 'maybe', httpStatus: 413, grpcCode: 8, message: 'The answer is too large: set a limit' },
  machineThrew: { executed: 'maybe', httpStatus: 422, grpcCode: 2, message: 'The state machine has thrown an error' },
  timeout: { executed: 'maybe', httpStatus: 504, grpcCode: 4, message: 'There was no answer in time' },
  unknownSession: { executed: 'maybe', httpStatus: 410, grpcCode: 9, message: 'The session has ended' },
  alreadyAnswered: { executed: 'maybe', httpStatus: 409, grpcCode: 9, message: 'The client has confirmed the answer before' },
} satisfies Readonly<Record<string, Failure>>;

export type FailureCode = keyof typeof failures;

export class RequestError extends Error {
  readonly code: FailureCode;

  constructor(code: FailureCode, message: string = failures[code].message) {
    super(message);
    this.code = code;
  }
}
