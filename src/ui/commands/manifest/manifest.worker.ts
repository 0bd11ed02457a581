// The Web Worker behind `ManifestClient`.
import { findNotes } from './find-notes'
import { formatManifest } from './format-manifest'
import type { Answers, Ask, ManifestReply, ManifestRequest } from './manifest-client'
import { type Manifest, parseManifest } from './parse-manifest'
import { toYaml } from './to-yaml'

let manifest: Manifest | undefined

function answerTo(ask: Ask): Answers[Ask['type']] {
  switch (ask.type) {
    case 'parse':
      manifest = parseManifest(ask.text)
      return { documents: manifest.documents, faults: manifest.faults }
    case 'locate':
      return ask.places.map(({ document, path }) => manifest?.locate(document, path))
    case 'format':
      return formatManifest(ask.text)
    case 'notes': {
      const read = parseManifest(ask.text)
      return {
        notes: findNotes(read, ask.hasProvider),
        objects: read.documents.map(({ value }) => value),
      }
    }
    case 'yaml':
      return ask.values.map(toYaml)
  }
}

self.onmessage = (event: MessageEvent<ManifestRequest>) => {
  const { id, ask } = event.data
  const reply: ManifestReply = { id, answer: answerTo(ask) }
  self.postMessage(reply)
}
