import { readFileSync } from 'node:fs'
import path from 'node:path'
import { parseAllDocuments } from 'yaml'
import { API_GROUPS, type ApiResource } from '#engine/api/machinery/discovery'

export type JsonObject = { readonly [key: string]: unknown }

export interface ClientSample extends JsonObject {
  readonly apiVersion: string
  readonly kind: string
  readonly metadata: JsonObject & { readonly name: string }
}

const file = path.join(import.meta.dirname, 'testdata/every-kind.yaml')

/** A small valid object of every stored kind, paired with a name such as `apps/v1 Deployment`. */
export const samples = [parseAllDocuments(readFileSync(file, 'utf8'))].flat().map((document) => {
  const object = document.toJS() as ClientSample
  const name = object.metadata?.name ?? 'sample'
  const sample: ClientSample = { ...object, metadata: { ...object.metadata, name } }
  return [`${sample.apiVersion} ${sample.kind}`, sample] as const
})

export function splitVersion(apiVersion: string): { readonly group: string; version: string } {
  const [version = '', group = ''] = apiVersion.split('/').reverse()
  return { group, version }
}

/** Returns the discovery entry of a sample's kind. Throws if the kind is not served. */
export function resourceOf({ apiVersion, kind }: ClientSample): ApiResource {
  const { group, version } = splitVersion(apiVersion)
  const versions = API_GROUPS.find(({ name }) => name === group)?.versions
  const found = versions?.find((apiGroupVersion) => apiGroupVersion.version === version)?.resources
  const resource = found?.find((apiResource) => apiResource.kind === kind)
  if (resource === undefined) throw new Error(`${apiVersion} ${kind} is not served`)
  return resource
}

/**
 * Returns the collection path of a sample's kind, in the `default` namespace if the kind is
 * namespaced.
 */
export function collectionOf(sample: ClientSample): string {
  const { namespaced, name } = resourceOf(sample)
  const { apiVersion } = sample
  const root = apiVersion.includes('/') ? `/apis/${apiVersion}` : `/api/${apiVersion}`
  return `${root}${namespaced ? '/namespaces/default' : ''}/${name}`
}

export function hasSubresource(sample: ClientSample, name: string): boolean {
  return resourceOf(sample).subresources?.some((subresource) => subresource.name === name) ?? false
}
