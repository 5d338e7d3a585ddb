// The certificate of the programs, which use TLS if their argument is `tls`.
import { cert, key } from '../../../programs/conformance/parts/certificate.mjs';

export const credentials = process.argv[2] === 'tls' ? { cert, key } : undefined;
