import type { Session } from '../../session/owners/session'

/** Returns the namespace of kubectl's current context, into which Apply puts objects without one. */
export const kubectlNamespace = ({ attachment, lab }: Session): string =>
  attachment?.defaultNamespace ?? (lab.get()?.kubectlNamespace || 'default')
