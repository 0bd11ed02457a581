import { type ClusterSpec, type ManagedName, managedOf } from '../../../../lab/spec/spec'
import { aks } from './aks'
import { eks } from './eks'
import type { ProviderFlavor } from './flavor'
import { gke } from './gke'
import { plain } from './plain'

const flavors: { readonly [name in ManagedName]: ProviderFlavor } = { plain, gke, eks, aks }

export const flavorOf = (spec: ClusterSpec): ProviderFlavor => flavors[managedOf(spec)]
