import type { BackendTLSPolicy } from '../../generated/gateway-v1'
import { type FieldError, invalid, Path } from '../../machinery/field'

const nameFields = [
  ['Hostname', 'hostname'],
  ['URI', 'uri'],
] as const

/** Applies the CEL rules (`x-kubernetes-validations`) of the Gateway API's BackendTLSPolicy CRD. */
export function checkBackendTlsPolicy({ spec }: BackendTLSPolicy, errors: FieldError[]): void {
  const targets = spec.targetRefs.map(({ group, kind, name, sectionName }) => ({
    key: `${group}/${kind}/${name}`,
    sectionName,
  }))
  const sectionPairs = targets.flatMap((a, index) =>
    targets
      .slice(0, index)
      .flatMap((b) => (a.key === b.key ? [[a.sectionName, b.sectionName]] : [])),
  )
  const rejectSections = (rule: string) => {
    const message = `sectionName must be ${rule} when targetRefs includes 2 or more references to the same target`
    errors.push(invalid(Path.of('spec', 'targetRefs'), 'array', message))
  }
  if (sectionPairs.some(([a, b]) => !a !== !b)) rejectSections('specified')
  if (sectionPairs.some(([a, b]) => a === b)) rejectSections('unique')

  const { caCertificateRefs = [], wellKnownCACertificates, subjectAltNames = [] } = spec.validation
  const path = Path.of('spec', 'validation')
  const hasRefs = caCertificateRefs.length > 0
  if (hasRefs === Boolean(wellKnownCACertificates)) {
    const message = hasRefs
      ? 'must not contain both CACertificateRefs and WellKnownCACertificates'
      : 'must specify either CACertificateRefs or WellKnownCACertificates'
    errors.push(invalid(path, 'object', message))
  }
  for (const [index, name] of subjectAltNames.entries()) {
    for (const [type, field] of nameFields) {
      if ((name.type === type) === Boolean(name[field])) continue
      const not = name.type === type ? '' : 'not '
      const message = `SubjectAltName element must ${not}contain ${type}, if Type is ${not}set to ${type}`
      errors.push(invalid(path.child('subjectAltNames').index(index), 'object', message))
    }
  }
}
