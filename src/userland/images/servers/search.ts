import { textOf } from '../../files/bytes'
import type { HttpRequest, HttpResponse } from '../../net/network'
import { jsonAnswer, pathOf, textAnswer } from './http'

type Fields = { readonly [name: string]: unknown }

/**
 * Creates a handler for a small subset of Elasticsearch's REST API: creating indices, and indexing,
 * getting, listing and deleting documents.
 */
export function searchIndex(version: string, hostname: string, cluster: string) {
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
  const missing = (index: string): HttpResponse =>
    jsonAnswer(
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
      return jsonAnswer({
        name: hostname,
        cluster_name: cluster,
        cluster_uuid: 'kubarium',
        version: { number: version, build_flavor: 'default' },
        tagline: 'You Know, for Search',
      })
    }
    if (index === '_cluster') return jsonAnswer(health())
    if (index === '_cat') {
      const rows = [...indices].map(
        ([name, documents]) => `yellow open ${name} 1 1 ${documents.size} 0 5kb 5kb\n`,
      )
      return textAnswer(kind === 'indices' ? rows.join('') : `${hostname}\n`)
    }
    const documents = indices.get(index)
    if (kind === undefined) {
      if (method === 'PUT') {
        indices.set(index, documents ?? new Map())
        return jsonAnswer({ acknowledged: true, shards_acknowledged: true, index })
      }
      if (!documents) return missing(index)
      if (method === 'DELETE') indices.delete(index)
      return jsonAnswer(
        method === 'DELETE' ? { acknowledged: true } : { [index]: { aliases: {}, mappings: {} } },
      )
    }
    if (kind === '_search') {
      if (!documents) return missing(index)
      const hits = [...documents].map(([_id, _source]) => ({
        _index: index,
        _id,
        _score: 1,
        _source,
      }))
      return jsonAnswer({
        took: 1,
        timed_out: false,
        hits: { total: { value: hits.length, relation: 'eq' }, max_score: 1, hits },
      })
    }
    if (kind === '_count') return documents ? jsonAnswer({ count: documents.size }) : missing(index)
    if (kind !== '_doc' && kind !== '_create')
      return jsonAnswer(
        { error: `no handler found for uri [${request.path}] and method [${method}]` },
        400,
      )
    const own = documents ?? new Map<string, Fields>()
    const name = id ?? `doc${++count}`
    const found = own.get(name)
    if (method === 'GET')
      return jsonAnswer(
        {
          _index: index,
          _id: name,
          found: found !== undefined,
          ...(found ? { _source: found } : {}),
        },
        found ? 200 : 404,
      )
    if (method === 'DELETE')
      return jsonAnswer(
        { _index: index, _id: name, result: own.delete(name) ? 'deleted' : 'not_found' },
        found ? 200 : 404,
      )
    try {
      own.set(name, JSON.parse(textOf(request.body)) as Fields)
    } catch {
      return jsonAnswer(
        { error: { type: 'document_parsing_exception', reason: 'failed to parse' }, status: 400 },
        400,
      )
    }
    indices.set(index, own)
    return jsonAnswer(
      { _index: index, _id: name, _version: 1, result: found ? 'updated' : 'created' },
      found ? 200 : 201,
    )
  }
}
