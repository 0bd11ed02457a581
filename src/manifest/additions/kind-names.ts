import { API_GROUPS } from '#engine/api/machinery/discovery'

const resources = API_GROUPS.flatMap(({ versions }) => versions[0]?.resources ?? [])

/** Returns a kind, and then the short names that kubectl accepts for it. */
export const namesOfKind = (kind: string): readonly string[] => [
  kind,
  ...(resources.find((one) => one.kind === kind && one.shortNames)?.shortNames ?? []),
]
