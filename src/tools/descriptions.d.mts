/** The npm packages whose typings the descriptions are extracted from. */
export const packages: readonly string[]
export function descriptionsOf(typing: string): {
  readonly [type: string]: { readonly [field: string]: string }
}
export function descriptionsFile(): string
