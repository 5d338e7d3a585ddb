// Reads the proxies that environment variables such as HTTP_PROXY name.

export interface ProxyServer {
  readonly host: string;
  readonly port: number;
}

/** Also matches those of single tools, such as `npm_config_https_proxy` and `GLOBAL_AGENT_HTTP_PROXY`. */
const proxyVariable = /(?:^|_)(?:https?|all|grpc|npm_config)_proxy$/i;

export function proxiesIn(environment: NodeJS.ProcessEnv): readonly ProxyServer[] {
  const names = Object.keys(environment).filter((name) => proxyVariable.test(name));
  return names.flatMap((name) => parseProxy(environment[name] ?? ''));
}

function parseProxy(value: string): readonly ProxyServer[] {
  const address = value.includes('://') ? value : `http://${value}`;
  if (!URL.canParse(address)) return [];

  const { hostname, port, protocol } = new URL(address);
  const defaultPort = protocol.startsWith('socks') ? 1080 : protocol === 'https:' ? 443 : 80;
  return [{ host: hostname, port: port === '' ? defaultPort : Number(port) }];
}
