import type { Service } from '../../../api/generated/core-v1'
import type { Ingress } from '../../../api/generated/networking-v1'
import { isOtherProtocol } from '../../../lab/calls/protocol-ports'
import { ingress } from '../builders'
import { type Entry, firstFree, noted } from '../draft'
import { admit, ingressController } from '../policies'
import type { Survey } from '../survey'
import { needsDatabase } from '../workload/edit-workload'

const defaultAnnotation = 'ingressclass.kubernetes.io/is-default-class'

/** Without a class, it is that of the controller that the page offers to install. */
function classNameOf(survey: Survey): string {
  const classes = survey.all('IngressClass')
  const usual = classes.find(({ metadata }) => metadata.annotations?.[defaultAnnotation] === 'true')
  return (usual ?? classes[0])?.metadata.name ?? 'nginx'
}

export function ingressPath(survey: Survey, service: Service, index: number): Entry {
  const { name, namespace = '' } = service.metadata
  const backends = survey.workloadsOf(service)
  const [existing] = survey.referrers('Ingress', service)
  const { port = 0 } =
    service.spec?.ports?.find(
      ({ port, protocol = 'TCP' }) => protocol === 'TCP' && port !== 443 && !isOtherProtocol(port),
    ) ?? {}
  const isHttp = port > 0 && !backends.some(({ store }) => store)
  return {
    id: 'ingress',
    label: 'A host name',
    term: 'Ingress',
    kinds: ['Ingress'],
    disabled: existing
      ? `The Ingress ${existing.metadata.name} leads here`
      : !isHttp && 'It has no port for HTTP',
    draft() {
      const rules = survey.all<Ingress>('Ingress').flatMap(({ spec }) => spec?.rules ?? [])
      const host = `${firstFree(name, (one) => rules.some(({ host }) => host === `${one}.test`))}.test`
      const route = { className: classNameOf(survey), host, service: name, port }
      const added = ingress(survey.metadata(name, ['Ingress'], namespace), route)
      const { fields, warnings } = admit(survey, backends, ingressController)
      return {
        fields,
        objects: [noted('Lets visitors in from outside the cluster', added)],
        after: index,
        summary: `an Ingress to ${name}`,
        warnings: [...warnings, ...backends.map((one) => needsDatabase(survey, one))],
      }
    },
  }
}
