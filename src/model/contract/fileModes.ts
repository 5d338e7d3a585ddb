// Who can write a file, from its owner and mode.

/** Whether the group or all users can write it. */
export function isWritableByOthers(mode: number): boolean {
  return (mode & 0o022) !== 0;
}

/** @param user - undefined on Windows, which has no user ids. There, the access control list of the folder protects a file */
export function isWritableOnlyBy(user: number | undefined, { uid, mode }: { readonly uid: number; readonly mode: number }): boolean {
  return user === undefined || (uid === user && !isWritableByOthers(mode));
}
