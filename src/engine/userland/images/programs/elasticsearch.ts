import { textOf } from '../../../std/bytes'
import type { Fields } from '../../../std/plain-object'
import type { HttpRequest, HttpResponse } from '../../net/network'
import { jsonResponse, pathOf, textResponse } from '../servers/http'

/**
 * Creates a handler for a small subset of Elasticsearch's REST API: creating indices, and indexing,
 * getting, listing and deleting documents.
 */
export function elasticsearchHandler(version: string, hostname: string, cluster: string) {
  const indices = new Map<string, Map<string, Fields>>()
  let count = 0
  const health = () => ({
    cluster_name: cluster,
    status: indices.size > 0 ? 'yellow' : 'green',
    timed_out: false,

    number_of_nodes: 1,
    number_of_data_nodes: 1,
    active_primary_shards: indices.size,
    active_shards: indices.size,
  })
  const indexNotFound = (index: string): HttpResponse =>
    jsonResponse(
      {
        error: { type: 'index_not_found_exception', reason: `no such index [${index}]`, index },
        status: 404,
      },
      404,
    )

  return (request: HttpRequest): HttpResponse => {
    const { method } = request
    const [index = '', kind, id] = pathOf(request).split('/').slice(1)
    if (index === '') {
      return jsonResponse({
        name: hostname,
        cluster_name: cluster,
        cluster_uuid: 'kubarium',
        version: { number: version, build_flavor: 'default' },
        tagline: 'You Know, for Search',
      })
    }
    if (index === '_cluster') return jsonResponse(health())
    if (index === '_cat') {
      const rows = [...indices].map(
        ([name, documents]) => `yellow open ${name} 1 1 ${documents.size} 0 5kb 5kb\n`,
      )
      return textResponse(kind === 'indices' ? rows.join('') : `${hostname}\n`)
    }
    const documents = indices.get(index)
    if (kind === undefined) {
      if (method === 'PUT') {
        indices.set(index, documents ?? new Map())
        return jsonResponse({ acknowledged: true, shards_acknowledged: true, index })
      }
      if (!documents) return indexNotFound(index)
      if (method === 'DELETE') indices.delete(index)
      return jsonResponse(
        method === 'DELETE' ? { acknowledged: true } : { [index]: { aliases: {}, mappings: {} } },
      )
    }
    if (kind === '_search') {
      if (!documents) return indexNotFound(index)
      const hits = [...documents].map(([_id, _source]) => ({
        _index: index,
        _id,
        _score: 1,
        _source,
      }))
      return jsonResponse({
        took: 1,
        timed_out: false,
        hits: { total: { value: hits.length, relation: 'eq' }, max_score: 1, hits },
      })
    }
    if (kind === '_count')
      return documents ? jsonResponse({ count: documents.size }) : indexNotFound(index)
    if (kind !== '_doc' && kind !== '_create')
      return jsonResponse(
        { error: `no handler found for uri [${request.path}] and method [${method}]` },
        400,
      )
    const indexDocuments = documents ?? new Map<string, Fields>()
    const name = id ?? `doc${++count}`
    const found = indexDocuments.get(name)
    if (method === 'GET')
      return jsonResponse(
        {
          _index: index,
          _id: name,
          found: found !== undefined,
          ...(found ? { _source: found } : {}),
        },
        found ? 200 : 404,
      )
    if (method === 'DELETE')
      return jsonResponse(
        { _index: index, _id: name, result: indexDocuments.delete(name) ? 'deleted' : 'not_found' },
        found ? 200 : 404,
      )
    try {
      indexDocuments.set(name, JSON.parse(textOf(request.body)) as Fields)
    } catch {
      return jsonResponse(
        { error: { type: 'document_parsing_exception', reason: 'failed to parse' }, status: 400 },
        400,
      )
    }
    indices.set(index, indexDocuments)
    return jsonResponse(
      { _index: index, _id: name, _version: 1, result: found ? 'updated' : 'created' },
      found ? 200 : 201,
    )
  }
}
