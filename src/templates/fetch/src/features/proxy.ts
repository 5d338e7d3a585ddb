// Sends requests through the proxies that HTTP_PROXY, HTTPS_PROXY and NO_PROXY name.

import type { SecureContext } from 'node:tls';
import { type Dispatcher, EnvHttpProxyAgent } from 'undici';

/** Returns a function that creates the agent for one connection, or undefined if there is no proxy. */
export function findProxy(secureContext: SecureContext): (() => Dispatcher) | undefined {
  const [httpProxy, httpsProxy] = ['http_proxy', 'https_proxy'].map((name) => {
    const value = process.env[name] ?? process.env[name.toUpperCase()] ?? '';
    const url = value === '' || value.includes('://') ? value : `http://${value}`;
    if (url !== '' && !URL.canParse(url)) throw new Error(`${name.toUpperCase()}: expected a URL such as http://proxy:8080.`);
    return url;
  });
  if (httpProxy === '' && httpsProxy === '') return undefined;
  const tls = { secureContext };
  const options = { httpProxy, httpsProxy, connections: 1, allowH2: false, headersTimeout: 0, bodyTimeout: 0 };
  return () => new EnvHttpProxyAgent({ ...options, connect: tls, requestTls: tls, proxyTls: tls });
}

/** The status with which a proxy has refused a request or a tunnel. undici has it only in the message of its error. */
export function statusOfProxy({ message }: Error): number | undefined {
  const status = /^Proxy (?:response|Authentication Required) \(([45]\d\d)\)/.exec(message)?.[1];
  return status === undefined ? undefined : Number(status);
}
