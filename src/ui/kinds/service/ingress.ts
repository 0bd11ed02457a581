import type { Ingress, IngressBackend, IngressClass } from '#engine/api/generated/networking-v1'
import { ingressAddresses, ingressServices } from '#engine/lab/entrances/addresses'
import { formatCount, formatList } from '../../base/words'
import { pathOfReference, subjectOfPath } from '../../session/objects/object-path'
import type { Detail, Kind, RelatedObjects, Status } from '../kind'

const retirementNote =
  'The controller ingress-nginx was retired in March 2026. The Ingress kind is not retired, but Gateway API is its successor.'

export const ingress = {
  status: statusOf,
  details({ metadata, spec }) {
    const { namespace } = metadata
    const fact = (label: string, backend: IngressBackend | undefined): Detail[] => {
      const name = backend?.service?.name
      if (name === undefined) return []
      const path = pathOfReference({ kind: 'Service', namespace, name })
      return [{ label, text: `Service ${name}`, subject: subjectOfPath(path) }]
    }
    const rules = (spec?.rules ?? []).flatMap(({ host = '', http }) =>
      (http?.paths ?? []).flatMap(({ path = '/', backend }) => fact(`${host}${path}`, backend)),
    )
    return {
      title: 'Rules',
      facts: [...rules, ...fact('everything else', spec?.defaultBackend)],
      note: spec?.ingressClassName === 'nginx' ? retirementNote : undefined,
    }
  },
} satisfies Kind<Ingress>

export const ingressClass = {
  status() {
    const sentence = 'Names the controller that serves Ingresses of this class.'
    return { tone: 'grey', word: 'Stored', sentence }
  },
  details({ spec }) {
    const controller = spec?.controller ?? ''
    return {
      title: 'Class',
      facts: [{ label: 'Controller', text: controller }],
      note: controller === 'k8s.io/ingress-nginx' ? retirementNote : undefined,
    }
  },
} satisfies Kind<IngressClass>

function statusOf(object: Ingress, { isInferred }: RelatedObjects): Status {
  const addresses = ingressAddresses(object)
  const services = ingressServices(object)
  if (addresses.length > 0) {
    const where = formatCount(services.length, 'Service')
    const sentence = `Requests to ${formatList(addresses)} go to ${where} by host and path.`
    return { tone: 'green', word: 'Has an address', sentence }
  }
  if (isInferred) {
    const sentence = 'No ingress controller has reported an address. Some serve it without one.'
    return { tone: 'amber', word: 'No address', sentence }
  }
  const name = object.spec?.ingressClassName
  const sentence = name
    ? `Requests can't reach it yet. An ingress controller for the class ${name} gives it an address.`
    : "Requests can't reach it. It has no class, so ingress controllers can ignore it."
  return { tone: 'amber', word: 'No address', sentence }
}
