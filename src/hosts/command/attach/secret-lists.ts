// Lists and watches Secrets as Tables, like `kubectl get secrets`, so that no `data` is downloaded.
import { requestInfo } from '#engine/api/machinery/request-info'
import type { KubeObject } from '#engine/api/object'
import type { ApiRequest } from '#engine/client/request'
import type { ListedSecret } from '#engine/lab/host/attachment'

interface SecretRow {
  readonly cells?: readonly [name: string, type: string, keyCount: number]
  readonly object?: KubeObject
}

/** Returns a request for Secrets, changed to ask for a Table unless it names a single Secret. */
export function withoutSecretData(request: ApiRequest): ApiRequest {
  const { method, path, query } = request
  const { name, namespace } = requestInfo(method, path)
  const selectsOne = namespace !== '' && /^metadata\.name=[^,]+$/.test(query?.fieldSelector ?? '')
  if (method !== 'GET' || name !== '' || selectsOne) return request
  const accept = 'application/json;as=Table;v=v1;g=meta.k8s.io'
  return { ...request, accept, query: { ...query, includeObject: 'Metadata' } }
}

/** Converts a Table to a list of `ListedSecret`. Returns any other body unchanged. */
export function listOfTable(body: unknown): unknown {
  const { kind, metadata, rows = [] } = Object(body)
  if (kind !== 'Table') return body
  return { apiVersion: 'v1', kind: 'SecretList', metadata, items: rows.map(secretOfRow) }
}

/** Converts a watch event's Table to a `ListedSecret`. A bookmark's Table may have no row. */
export function secretOfTable(object: unknown): unknown {
  const { kind, metadata, rows = [] } = Object(object)
  if (kind !== 'Table') return object
  return rows[0]?.object ? secretOfRow(rows[0]) : { metadata }
}

function secretOfRow({ cells, object }: SecretRow): Partial<ListedSecret> {
  const [, type, keyCount] = cells ?? []
  const metadata = object?.metadata
  return { apiVersion: 'v1', kind: 'Secret', metadata, type, keyCount: Number(keyCount) }
}
