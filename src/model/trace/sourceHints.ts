// Which folders of packages the editor may offer for `--include`.

/** A trace can come from anywhere, so it may suggest no other path for `--include`. */
export function isPackageFolder(path: string): boolean {
  return /^node_modules\/(?:@[\w.-]+\/)?\w[\w.-]*$/.test(path);
}
