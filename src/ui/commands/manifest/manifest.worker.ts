// The Web Worker behind `ManifestClient`.
import { findNotes } from '../../../manifest/notes/find-notes'
import { type Manifest, parseManifest } from '../../../manifest/parse/parse-manifest'
import type {
  ManifestQuery,
  ManifestReply,
  ManifestRequest,
  ManifestResults,
} from '../../../manifest/protocol'
import { textReviewer } from '../../../manifest/repair/review-text'
import { formatManifest } from '../../../manifest/write/format-manifest'
import { toYaml } from '../../../manifest/write/to-yaml'
import { writePlan } from '../../../manifest/write/write-plan'

let manifest: Manifest | undefined
let review: ReturnType<typeof textReviewer> | undefined

function handleQuery(query: ManifestQuery): ManifestResults[ManifestQuery['type']] {
  switch (query.type) {
    case 'parse':
      manifest = parseManifest(query.text)
      return { documents: manifest.documents, errors: manifest.errors }
    case 'locate':
      return query.fields.map(({ document, path }) => manifest?.locate(document, path))
    case 'format':
      return formatManifest(query.text)
    case 'notes': {
      const parsed = parseManifest(query.text)
      return {
        notes: findNotes(parsed, query.hasProvider),
        objects: parsed.documents.map(({ value }) => value),
      }
    }
    case 'review':
      if (query.schema) review = textReviewer(query.schema)
      return review?.(query.text)
    case 'write':
      return writePlan(query.request)
    case 'yaml':
      return query.values.map(toYaml)
  }
}

self.onmessage = (event: MessageEvent<ManifestRequest>) => {
  const { id, query } = event.data
  const reply: ManifestReply = { id, result: handleQuery(query) }
  self.postMessage(reply)
}
