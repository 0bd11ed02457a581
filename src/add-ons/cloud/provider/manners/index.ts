import { type ClusterSpec, type ManagedName, managedOf } from '../../../../lab/spec'
import { aks } from './aks'
import { eks } from './eks'
import { gke } from './gke'
import type { Manner } from './manner'
import { plain } from './plain'

const manners: { readonly [name in ManagedName]: Manner } = { plain, gke, eks, aks }

export const mannerOf = (spec: ClusterSpec): Manner => manners[managedOf(spec)]
