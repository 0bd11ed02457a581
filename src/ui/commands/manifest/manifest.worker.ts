// The Web Worker behind `ManifestClient`.
import { findNotes } from '#manifest/notes/find-notes'
import { type Manifest, parseManifest } from '#manifest/parse/parse-manifest'
import type {
  ManifestQuery,
  ManifestReply,
  ManifestRequest,
  ManifestResults,
} from '#manifest/protocol'
import { textReviewer } from '#manifest/repair/review-text'
import { formatManifest } from '#manifest/write/format-manifest'
import { toYaml } from '#manifest/write/to-yaml'
import { writePlan } from '#manifest/write/write-plan'

let manifest: Manifest | undefined
let review: ReturnType<typeof textReviewer> | undefined

type Result = ManifestResults[ManifestQuery['type']]

function handleQuery(query: ManifestQuery): Result | Promise<Result> {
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
    case 'try':
      // The API server's rules are large, and the other queries don't wait for them.
      return import('#manifest/trial/try-plan').then(({ tryPlan }) =>
        tryPlan(query.app, query.plan),
      )
    case 'write':
      return writePlan(query.request)
    case 'yaml':
      return query.values.map(toYaml)
  }
}

self.onmessage = async (event: MessageEvent<ManifestRequest>) => {
  const { id, query } = event.data
  try {
    const reply: ManifestReply = { id, result: await handleQuery(query) }
    self.postMessage(reply)
  } catch (error) {
    // Unlike a rejected promise, this reaches the client's `onerror`.
    reportError(error)
  }
}
