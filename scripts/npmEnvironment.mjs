// Environment variables for running npm inside an npm script.

/** The settings that say where packages come from: registries with their credentials and certificates, proxies and the cache. */
const sourceSetting =
  /^npm_config_(?:[/@_].*|registry|(?:https_|no)?proxy|cache|(?:user|global)config|ca|cafile|cert|key|strict_ssl|(?:prefer_)?offline)$/i;

/** Drops the other variables of the outer `npm run`, which would override the inner npm's configuration. */
export function npmEnvironment() {
  const kept = Object.entries(process.env).filter(([name]) => !/^npm_(package|lifecycle|config_)/i.test(name) || sourceSetting.test(name));
  return Object.fromEntries(kept);
}
