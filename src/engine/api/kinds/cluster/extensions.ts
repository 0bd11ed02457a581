import { decodedLength } from '../../../std/base64'
import type { ApiService } from '../../api-service'
import { type FieldError, invalid, Path, required } from '../../machinery/field'
import { isDNS1035Label, isDNS1123Subdomain } from '../../machinery/names'
import { type NameRule, reportInvalid } from '../checks'
import { fillUnset, mapField } from '../copy-on-write'
import { type KindStrategy, strategyOf } from '../strategy'

const SPEC = Path.of('spec')

const anyName: NameRule = () => []

/** The APIService strategy, with kube-aggregator's `ValidateAPIService`. */
export const apiServiceStrategy: KindStrategy<ApiService> = strategyOf<ApiService>({
  namespaced: false,
  hasStatus: true,
  nameRule: anyName,
  defaults: (object) =>
    mapField(object, 'spec', (spec) =>
      mapField(spec, 'service', (service) => fillUnset(service, { port: 443 })),
    ),
  prepareForCreate: (object) => ({ ...object, status: {} }),
  validate(object, errors) {
    const {
      group = '',
      version = '',
      groupPriorityMinimum = 0,
      versionPriority = 0,
    } = object.spec ?? {}
    const { name } = object.metadata
    const expected = `${version}.${group}`
    if (name && name !== expected) {
      const detail = `must be \`spec.version+"."+spec.group\`: ${JSON.stringify(expected)}`
      errors.push(invalid(Path.of('metadata', 'name'), name, detail))
    }
    if (group === '' && version !== 'v1') {
      const detail = 'only v1 may have an empty group and it better be legacy kube'
      errors.push(required(SPEC.child('group'), detail))
    }
    if (group !== '') reportInvalid(isDNS1123Subdomain(group), group, SPEC.child('group'), errors)
    reportInvalid(isDNS1035Label(version), version, SPEC.child('version'), errors)
    if (groupPriorityMinimum <= 0 || groupPriorityMinimum > 20_000) {
      const at = SPEC.child('groupPriorityMinimum')
      errors.push(invalid(at, groupPriorityMinimum, 'must be positive and less than 20000'))
    }
    if (versionPriority <= 0 || versionPriority > 1000) {
      const at = SPEC.child('versionPriority')
      errors.push(invalid(at, versionPriority, 'must be positive and less than 1000'))
    }
    validateServiceBackend(object.spec ?? {}, errors)
  },
})

function validateServiceBackend(spec: NonNullable<ApiService['spec']>, errors: FieldError[]): void {
  const { caBundle = '', insecureSkipTLSVerify = false, service } = spec
  const insecureAt = SPEC.child('insecureSkipTLSVerify')
  if (!service) {
    if (caBundle !== '') {
      const bytes = `${decodedLength(caBundle)} bytes`
      const detail = 'local APIServices may not have a caBundle'
      errors.push(invalid(SPEC.child('caBundle'), bytes, detail))
    }
    if (insecureSkipTLSVerify) {
      const detail = 'local APIServices may not have insecureSkipTLSVerify'
      errors.push(invalid(insecureAt, true, detail))
    }
    return
  }
  const at = SPEC.child('service')
  if (!service.namespace) errors.push(required(at.child('namespace')))
  if (!service.name) errors.push(required(at.child('name')))
  const { port = 443 } = service
  if (port < 1 || port > 65_535) {
    const detail = 'port is not valid: must be between 1 and 65535, inclusive'
    errors.push(invalid(at.child('port'), port, detail))
  }
  if (!insecureSkipTLSVerify || caBundle === '') return
  errors.push(invalid(insecureAt, true, 'may not be true if caBundle is present'))
}
