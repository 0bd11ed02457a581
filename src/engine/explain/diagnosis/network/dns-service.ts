import type { KubeObject } from '../../../api/object'
import type { DiagnosisContext } from '../context'

/** Returns the Service through which pods reach CoreDNS. Undefined if it doesn't exist. */
export const dnsService = ({ objects }: DiagnosisContext): KubeObject | undefined =>
  objects.get('Service', 'kube-system/kube-dns')
