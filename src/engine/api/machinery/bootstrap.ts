import bootstrapData from '../data/bootstrap.json'
import type { KubeObject } from '../object'

/**
 * The objects that the API server creates in an empty cluster, in order: system namespaces,
 * PriorityClasses, the ServiceCIDR, APIServices, priority levels, FlowSchemas and the default RBAC
 * policy. UIDs, timestamps and resourceVersions are left out, because each cluster assigns its own.
 * The `kubernetes` Service and its endpoints depend on addresses and are not included.
 * Source: a v1.36 control plane (Apache-2.0).
 */
export const BOOTSTRAP_OBJECTS = bootstrapData as unknown as readonly KubeObject[]
