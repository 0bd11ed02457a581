// Vitest runs this before each `*.page.test.ts` file. The modules that it imports load once per worker.
import './browser'
import './production-react'
import { afterAll, vi } from 'vitest'
import { trackModality } from '../../ui/base/input/modality'
import { closePage } from './lifecycle'

// Monaco needs a layout engine. When it fails to start, the editor falls back to its textarea.
vi.mock('../../ui/editor/monaco/manifest-editor', () => ({
  createManifestEditor: undefined,
  setEditorTheme: undefined,
}))
vi.mock('../../ui/editor/monaco/models', () => ({ disposeModelsExcept: undefined }))
vi.mock('../../ui/editor/monaco/monaco', () => ({
  prepareMonaco: () => Promise.reject(new Error('jsdom has no layout')),
}))

trackModality()
afterAll(closePage)
