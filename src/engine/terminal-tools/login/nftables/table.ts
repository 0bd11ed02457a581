// The data model of nftables tables, and their format in `nft list`.

/** An nftables set, map, chain or counter. `lines` is what `nft list` prints between its braces. */
export interface NftObject {
  readonly kind: 'counter' | 'set' | 'map' | 'chain'
  readonly name: string
  readonly lines: readonly string[]
}

export interface NftTable {
  readonly family: 'ip' | 'ip6'
  readonly name: string
  readonly comment?: string
  /**
   * Whether the table is managed by iptables-nft, in which case `nft list` prints a warning not to
   * modify it.
   */
  readonly isManagedByIptables?: true
  readonly objects: readonly NftObject[]
}

const block = (head: string, lines: readonly string[], indent: string): string =>
  `${indent}${head} {\n${lines.map((line) => `${indent}\t${line}\n`).join('')}${indent}}\n`

/**
 * Formats a table as `nft list table` does. If `only` is set, prints just that object of the table.
 */
export function formatNftTable(table: NftTable, only?: NftObject): string {
  const { family, name, comment, isManagedByIptables, objects } = table
  const warning = `# Warning: table ${family} ${name} is managed by iptables-nft, do not touch!\n`
  const commentLine = comment === undefined || only ? '' : `\tcomment "${comment}"\n\n`
  const blocks = (only ? [only] : objects).map((object) =>
    block(`${object.kind} ${object.name}`, object.lines, '\t'),
  )
  return `${isManagedByIptables ? warning : ''}table ${family} ${name} {\n${commentLine}${blocks.join('\n')}}\n`
}

/**
 * Formats the `elements` statement of a set or map, with `perLine` elements on each line. nft
 * prints plain addresses two per line, and other elements one per line.
 */
export function elementsLine(elements: readonly string[], perLine = 1): readonly string[] {
  if (elements.length === 0) return []
  const lines: string[] = []
  for (let index = 0; index < elements.length; index += perLine) {
    lines.push(elements.slice(index, index + perLine).join(', '))
  }
  return [`elements = { ${lines.join(',\n\t\t\t     ')} }`]
}
