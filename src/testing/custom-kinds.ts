// Creates CRDs in a scenario, like apiextensions-apiserver's `test/integration/fixtures`.
import type { CustomResourceDefinition, JSONSchemaProps } from '../api/generated/apiextensions-v1'
import { findCondition } from '../api/machinery/conditions'
import { type KubeObject, resourcePath } from '../api/object'
import { CUSTOMRESOURCEDEFINITIONS } from '../api/resources'
import type { ApiRequest, ApiResponse, WatchEvent } from '../client/request'
import { millis } from '../sim/time'
import type { Scenario } from './scenario/scenario'

export type CustomObject = KubeObject & { readonly [field: string]: unknown }

export const anyFields: JSONSchemaProps = {
  type: 'object',
  'x-kubernetes-preserve-unknown-fields': true,
}

export const objectSchema = (properties: object, more: object = {}): JSONSchemaProps =>
  ({ type: 'object', properties, ...more }) as JSONSchemaProps

export const crdVersion = (name: string, schema = anyFields, more: object = {}): object => ({
  name,
  served: true,
  storage: name === 'v1',
  schema: { openAPIV3Schema: schema },
  ...more,
})

/** A namespaced CRD, from a name such as `Widget.example.com`. */
export function crdOf(
  kindAndGroup: string,
  versions: readonly object[] = [crdVersion('v1')],
  more: object = {},
): CustomResourceDefinition {
  const [kind = '', ...labels] = kindAndGroup.split('.')
  const [plural, group] = [`${kind.toLowerCase()}s`, labels.join('.')]
  return {
    apiVersion: 'apiextensions.k8s.io/v1',
    kind: 'CustomResourceDefinition',
    metadata: { name: `${plural}.${group}`, labels: { test: 'crd' } },
    spec: { group, scope: 'Namespaced', names: { kind, plural }, versions, ...more },
  } as unknown as CustomResourceDefinition
}

/** Creates a CRD and waits until it is established. Returns a client of its version `v1`. */
export function establish(c: Scenario, crd: CustomResourceDefinition): CustomClient {
  c.apply(crd)
  const stored = () => c.get(CUSTOMRESOURCEDEFINITIONS, crd.metadata.name)
  c.until('the CRD is established', () => findCondition(stored(), 'Established')?.status === 'True')
  c.advance(millis(100))
  return new CustomClient(c, crd)
}

/** Sends JSON patch operations to a CRD, and waits until every API server has the result. */
export function patchDefinition(c: Scenario, name: string, ...body: readonly object[]): void {
  const path = resourcePath(CUSTOMRESOURCEDEFINITIONS, { name })
  const contentType = 'application/json-patch+json'
  const result = c.send({ method: 'PATCH', path, contentType, body })
  if (!result.ok) c.fail(result.error.message)
  c.advance(millis(100))
}

export const messageOf = ({ body }: ApiResponse): string | undefined =>
  (body as { readonly message?: string }).message

/** Reads and writes the objects of one CRD in one version and namespace. */
export class CustomClient {
  readonly #c: Scenario
  readonly crd: CustomResourceDefinition
  readonly apiVersion: string
  readonly path: string

  constructor(c: Scenario, crd: CustomResourceDefinition, version = 'v1', namespace = 'default') {
    this.#c = c
    this.crd = crd
    this.apiVersion = `${crd.spec.group}/${version}`
    const scope = crd.spec.scope === 'Namespaced' ? `/namespaces/${namespace}` : ''
    this.path = `/apis/${this.apiVersion}${scope}/${crd.spec.names.plural}`
  }

  manifest(name: string, fields: object = {}, metadata: object = {}): CustomObject {
    const { kind } = this.crd.spec.names
    return { apiVersion: this.apiVersion, kind, metadata: { name, ...metadata }, ...fields }
  }

  /** Sends a request as an input, because a read through a conversion webhook needs the run. */
  send(method: ApiRequest['method'], name: string, more: Partial<ApiRequest> = {}): ApiResponse {
    const path = name === '' ? this.path : `${this.path}/${name}`
    return this.#c.sendRaw({ method, path, isInput: true, ...more })
  }

  create(name: string, fields: object = {}, metadata: object = {}): CustomObject {
    const response = this.send('POST', '', { body: this.manifest(name, fields, metadata) })
    if (response.status !== 201) this.#c.fail(`create ${name}: ${messageOf(response)}`)
    return response.body as CustomObject
  }

  /** Undefined if the request fails. */
  get(name: string): CustomObject | undefined {
    const { status, body } = this.send('GET', name)
    return status === 200 ? (body as CustomObject) : undefined
  }

  list(query: ApiRequest['query'] = {}): readonly CustomObject[] {
    return (this.send('GET', '', { query }).body as { items: CustomObject[] }).items
  }

  patch(name: string, body: object): ApiResponse {
    return this.send('PATCH', name, { contentType: 'application/merge-patch+json', body })
  }

  /** Server-side apply with strict field validation. */
  apply(body: CustomObject, fieldManager = 'test'): ApiResponse {
    const query = { fieldManager, fieldValidation: 'Strict' }
    const contentType = 'application/apply-patch+yaml'
    return this.send('PATCH', body.metadata.name, { contentType, query, body })
  }

  /** Watches from outside the cluster. The result grows by `TYPE name`, and `end` at the end. */
  watch(query: ApiRequest['query'] = {}): readonly string[] {
    const seen: string[] = []
    const request = { method: 'GET', path: this.path, query: { ...query, watch: 'true' } } as const
    const onEvent = ({ type, object }: WatchEvent) =>
      seen.push(`${type} ${(object as KubeObject).metadata.name}`)
    const onClose = () => seen.push('end')
    this.#c.runReadOnly(() => this.#c.cluster.outside.watch(request, { onEvent, onClose }))
    return seen
  }
}
