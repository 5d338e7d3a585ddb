// Reads the names of the functions that a native addon imports, from its file: ELF, Mach-O or PE, each with 64 bits.
//
// Only the headers and the tables of imports are read. That is a few kilobytes, however large the addon is.

/** Returns fewer bytes at the end of the file. */
export type ReadAt = (offset: number, length: number) => Buffer;

const magics = { elf: 0x464c457f, machO: 0xfeedfacf, universal: 0xbebafeca, pe: 0x5a4d };
/** Longer names are cut off. */
const maxNameBytes = 32;
/** Windows imports the oldest functions of Winsock by number. */
const socketOrdinal = 23;

/** Empty for any other format. @throws RangeError if the file is malformed */
export function importsOf(read: ReadAt): readonly string[] {
  const head = read(0, 64);
  const magic = head.readUInt32LE(0);
  if (magic === magics.elf) return head[4] === 2 && head[5] === 1 ? importsOfElf(read, head) : [];
  if (magic === magics.machO) return importsOfMachO(read, head);
  // The architectures of one addon import the same functions.
  if (magic === magics.universal && head.readUInt32BE(16) > 0) return importsOf((at, length) => read(head.readUInt32BE(16) + at, length));
  return head.readUInt16LE(0) === magics.pe ? importsOfPe(read, head.readUInt32LE(60)) : [];
}

/** The symbols of the section `.dynsym` that belong to no section. */
function importsOfElf(read: ReadAt, head: Buffer): readonly string[] {
  const sections = entriesOf(read(head.readUInt32LE(40), head.readUInt16LE(60) * 64), 64);
  const table = sections.find((section) => section.readUInt32LE(4) === 11);
  if (table === undefined) return [];

  const namesAt = sections[table.readUInt32LE(40)]!.readUInt32LE(24);
  const symbols = entriesOf(read(table.readUInt32LE(24), table.readUInt32LE(32)), 24);
  return symbols.filter((symbol) => symbol.readUInt16LE(6) === 0).map((symbol) => nameAt(read, namesAt + symbol.readUInt32LE(0)));
}

/** The command `LC_DYSYMTAB` says which symbols of `LC_SYMTAB` are undefined. Each name starts with an underscore. */
function importsOfMachO(read: ReadAt, head: Buffer): readonly string[] {
  const bytes = read(32, head.readUInt32LE(20));
  const commands: Buffer[] = [];
  for (let at = 0; at < bytes.length; at += bytes.readUInt32LE(at + 4) || bytes.length) commands.push(bytes.subarray(at));
  const table = commands.find((command) => command.readUInt32LE(0) === 2);
  const ranges = commands.find((command) => command.readUInt32LE(0) === 11);
  if (table === undefined || ranges === undefined) return [];

  const symbols = entriesOf(read(table.readUInt32LE(8) + ranges.readUInt32LE(24) * 16, ranges.readUInt32LE(28) * 16), 16);
  return symbols.map((symbol) => nameAt(read, table.readUInt32LE(16) + symbol.readUInt32LE(0) + 1));
}

/** The import directory has a list of functions for each library. Its addresses are those in memory, which the sections map to the file. */
function importsOfPe(read: ReadAt, headerAt: number): readonly string[] {
  const header = read(headerAt, 152);
  if (header.readUInt16LE(24) !== 0x20b || header.readUInt32LE(144) === 0) return [];
  const sections = entriesOf(read(headerAt + 24 + header.readUInt16LE(20), header.readUInt16LE(6) * 40), 40);
  const offsetOf = (address: number): number => {
    const section = sections.findLast((each) => each.readUInt32LE(12) <= address)!;
    return address - section.readUInt32LE(12) + section.readUInt32LE(20);
  };

  const names: string[] = [];
  for (const library of entriesOf(read(offsetOf(header.readUInt32LE(144)), header.readUInt32LE(148)), 20)) {
    if (library.readUInt32LE(0) === 0) break;
    const isWinsock = nameAt(read, offsetOf(library.readUInt32LE(12))).toLowerCase() === 'ws2_32.dll';
    for (let at = offsetOf(library.readUInt32LE(0)), entry = read(at, 8); entry.readUInt32LE(0) !== 0; at += 8, entry = read(at, 8)) {
      const isByNumber = entry.readInt32LE(4) < 0;
      if (!isByNumber) names.push(nameAt(read, offsetOf(entry.readUInt32LE(0)) + 2));
      else if (isWinsock && entry.readUInt16LE(0) === socketOrdinal) names.push('socket');
    }
  }
  return names;
}

function entriesOf(table: Buffer, size: number): readonly Buffer[] {
  const entries: Buffer[] = [];
  for (let at = 0; at + size <= table.length; at += size) entries.push(table.subarray(at, at + size));
  return entries;
}

function nameAt(read: ReadAt, offset: number): string {
  return read(offset, maxNameBytes).toString('latin1').split('\0')[0]!;
}
