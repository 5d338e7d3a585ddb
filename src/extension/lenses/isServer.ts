// Recognizes a server from its source. It waits for requests and never ends, so a search for a failure has nothing to judge.

const listens = /\.listen\(|\bserve\(/;
/** The variable that listens, or that holds what `listen` or `serve` has returned. */
const serverName = /([\w$]+)\s*=[^=;\n]*(?:\.listen|\bserve)\(|([\w$]+)\.listen\(/g;
const ending = /([\w$]+)\??\.(?:close|unref|stop)\(/g;
const exits = /\bprocess\.exit\(|\)\.unref\(/;
/** Such as `app.get('/orders', …)`. */
const route = /^\s*[\w$.]+\.(?:get|post|put|patch|delete|head|options|all|use|route)\s*(?:<.*>)?\(\s*(?:['"`][/*]|$)/;
const handlesSignal = /['"]SIG(?:INT|TERM)['"]/;

/** A program that ends its own server is none, unless it does so for a signal. */
export function isServer(text: string): boolean {
  return listens.test(text) && (!endsServer(text) || handlesSignal.test(text));
}

/** Closing anything else, such as a file in a handler, does not count. If no variable is known to hold the server, any may. */
function endsServer(text: string): boolean {
  const servers = new Set(Array.from(text.matchAll(serverName), ([, assigned, receiver]) => assigned ?? receiver));
  const ended = Array.from(text.matchAll(ending), ([, receiver]) => receiver);
  return exits.test(text) || ended.some((name) => servers.size === 0 || servers.has(name) || name === 'this');
}

export function isRoute(line: string): boolean {
  return route.test(line);
}
