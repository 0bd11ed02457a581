import type { ApiService } from '../../../api/api-service'
import type { ServiceTarget } from '../outbound/call-service'

/** An APIService whose server is behind a Service, with the defaults of a stored object. */
export interface RemoteApi {
  readonly object: ApiService
  readonly group: string
  readonly version: string
  readonly target: ServiceTarget & {
    readonly service: { readonly namespace: string; readonly name: string; readonly port: number }
  }
}

/** Undefined for a local APIService, and for the groups that the aggregator itself depends on. */
export function toRemoteApi(object: ApiService): RemoteApi | undefined {
  const { group = '', version = '', service, caBundle, insecureSkipTLSVerify } = object.spec ?? {}
  if (!service || group === '' || group === 'apiregistration.k8s.io') return undefined
  const { namespace = '', name = '', port = 443 } = service
  const target = { service: { namespace, name, port }, caBundle, insecureSkipTLSVerify }
  return { object, group, version, target }
}
