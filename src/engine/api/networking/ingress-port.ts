import type { ServicePort } from '../generated/core-v1'

/**
 * Whether ingress-nginx uses a Service's port for an Ingress backend with this port name or number.
 * It also accepts the `targetPort`, which the Ingress API doesn't ask for.
 */
export function matchesBackendPort(
  { name, port, targetPort }: ServicePort,
  backendPort: string | number,
): boolean {
  return [name, port, targetPort].some((one) => one && String(one) === String(backendPort))
}
