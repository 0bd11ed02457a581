import type { ServiceHost } from '../../api/networking/service-host'
import type { KubeObject } from '../../api/object'

const storeKind = /cluster|database|postgres|mysql|maria|mongo|redis|valkey|kafka|rabbit|elastic/i

/** Whether an object's operator may create a Service. Operators name it after the object. */
export const mayCreate = (object: KubeObject | undefined, service: ServiceHost): boolean =>
  object?.metadata.namespace === service.namespace &&
  `${service.name}-`.startsWith(`${object.metadata.name}-`) &&
  storeKind.test(object.kind ?? '')
