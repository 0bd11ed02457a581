// The Linux namespaces of a process, as `/proc/PID/ns` shows them.

/** The inode numbers of a machine's own namespaces, which are the same on every machine. */
export const initialNamespaceIds = {
  ipc: 4_026_531_839,
  mnt: 4_026_531_841,
  net: 4_026_531_840,
  pid: 4_026_531_836,
  user: 4_026_531_837,
  uts: 4_026_531_838,
}

export type NamespaceIds = Readonly<typeof initialNamespaceIds>

export interface Namespaces {
  readonly ids: NamespaceIds
  /** The hostname in the UTS namespace. */
  readonly hostname: string
}

/** The part of a `Process` that determines its namespaces. */
interface Member {
  readonly computer: { readonly hostname: string; namespaceIds?(): NamespaceIds }
  readonly namespaces?: Namespaces | undefined
}

export function namespacesOf({ computer, namespaces }: Member): Namespaces {
  if (namespaces) return namespaces
  return { ids: computer.namespaceIds?.() ?? initialNamespaceIds, hostname: computer.hostname }
}

export const hostnameOf = ({ computer, namespaces }: Member) => (namespaces ?? computer).hostname
