import './monaco.css'
import * as monaco from 'monaco-editor/editor'
import 'monaco-editor/features/bracketMatching/register'
import 'monaco-editor/features/clipboard/register'
import 'monaco-editor/features/codeAction/register'
import 'monaco-editor/features/codeEditor/register'
import 'monaco-editor/features/codicon/register'
import 'monaco-editor/features/comment/register'
import 'monaco-editor/features/contextmenu/register'
import 'monaco-editor/features/cursorUndo/register'
import 'monaco-editor/features/find/register'
import 'monaco-editor/features/folding/register'
import 'monaco-editor/features/format/register'
import 'monaco-editor/features/gotoError/register'
import 'monaco-editor/features/hover/register'
import 'monaco-editor/features/indentation/register'
import 'monaco-editor/features/linesOperations/register'
import 'monaco-editor/features/multicursor/register'
import 'monaco-editor/features/smartSelect/register'
import 'monaco-editor/features/snippet/register'
import 'monaco-editor/features/suggest/register'
import 'monaco-editor/editor/contrib/suggest/browser/suggestController'
import 'monaco-editor/features/toggleTabFocusMode/register'
import 'monaco-editor/features/wordOperations/register'
import { StandaloneServices } from 'monaco-editor/editor/standalone/browser/standaloneServices'
import 'monaco-editor/languages/definitions/dockerfile/register'
import 'monaco-editor/languages/definitions/javascript/register'
import 'monaco-editor/languages/definitions/markdown/register'
import { conf, language } from 'monaco-editor/languages/definitions/yaml/yaml'
import 'monaco-editor/languages/definitions/yaml/register'
import descriptionsAddress from 'virtual:kubernetes-descriptions'
import { IStorageService } from 'monaco-editor/platform/storage/common/storage'
import { configureMonacoYaml } from 'monaco-yaml'
import type { Descriptions } from '#engine/api/schema/descriptions'
import { looksTooDeep } from '#manifest/parse/depth'
import { loadSchema, type SchemaData } from '#manifest/parse/kubernetes-schema'
import { fetchSiteFile } from '#page-loader/site-files'
import { startWorker } from '#page-loader/workers'
import { loadScheduleOf } from '../../session/engine/load-schedule'
import type { Page } from '../../session/owners/page'
import type { Tab } from '../tabs/tab-storage'
import { foldingRanges } from '../text/folding-ranges'
import { textKind } from '../text/text-kind'
import { watchWorkerStart } from './checks'
import { withMatchingKindsFirst, withoutSource } from './completion'
import { simplifyMarker, withClosestCorrections } from './corrections'
import { customSchemas } from './custom-schemas'
import { editorDefinitionsStore } from './definitions'
import editorWorkerUrl from './editor.worker?worker&url'
import { withoutFalseMarks } from './false-marks'
import { onSchemaRequest, whenFirstUsed } from './first-use'
import { kubernetesJsonSchema, manifestKinds, SCHEMA_URI, type SchemaKind } from './json-schema'
import { registerKindCompletion } from './kind-completion'
import { markChecks } from './offer-marks'
import { onEnterRules } from './on-enter'
import { templateLanguage } from './template-language'
import { defineThemes } from './themes'
import yamlWorkerUrl from './yaml.worker?worker&url'

export { monaco }

/**
 * A language id with YAML highlighting but no language server, for manifests that are too expensive
 * to validate.
 */
export const PLAIN_YAML = 'yaml-plain'
export const TEMPLATE = 'helm'

/** Manifests that exceed any of these limits are not sent to the YAML worker for validation. */
const CHECKED_LENGTH_MAX = 300_000
const CHECKED_DOCUMENTS_MAX = 200
const CHECKED_ALIASES_MAX = 50
const CHECKED_DEPTH_MAX = 50

/**
 * Chooses a tab's Monaco language. Manifests that are large, deeply nested, or have many documents
 * or aliases get `PLAIN_YAML` and aren't validated while typing.
 */
export function languageFor(tab: Pick<Tab, 'name' | 'text' | 'chart' | 'app'>): string {
  const kind = textKind(tab)
  if (kind === 'lesson') return 'markdown'
  if (kind === 'script') return 'javascript'
  if (kind === 'template') return TEMPLATE
  if (kind === 'values' || kind === 'kustomization') return PLAIN_YAML
  if (kind !== 'manifest') return kind === 'dockerfile' ? 'dockerfile' : 'plaintext'
  const { text } = tab
  if (text.length > CHECKED_LENGTH_MAX || looksTooDeep(text, CHECKED_DEPTH_MAX)) return PLAIN_YAML
  const documents = text.match(/^---(\s|$)/gm)?.length ?? 0
  const aliases = text.match(/(^|[\s,[{])\*[^\s,\]}*]/gm)?.length ?? 0
  return documents > CHECKED_DOCUMENTS_MAX || aliases > CHECKED_ALIASES_MAX ? PLAIN_YAML : 'yaml'
}

type WebWorkerOptions = {
  readonly label?: string
  readonly createData?: unknown
  readonly host?: object
}

async function startWorkerFor(page: Page, label: string): Promise<Worker> {
  if (label !== 'yaml') return startWorker(editorWorkerUrl, 'editor')
  const worker = await startWorker(yamlWorkerUrl, 'yaml')
  watchWorkerStart(page, worker)
  return worker
}

/**
 * Returns a patched Monaco API for monaco-yaml, which expects the older `createWebWorker` that
 * started the worker itself. The patch also filters monaco-yaml's completions, hovers, quick fixes
 * and markers. The worker starts once `needed` resolves, and requests wait for it.
 */
function forMonacoYaml(
  page: Page,
  kinds: () => readonly SchemaKind[],
  needed: Promise<void>,
): typeof monaco {
  const createWebWorker = ({ label, createData, host }: WebWorkerOptions) => {
    const worker = needed.then(async () => {
      const started = await startWorkerFor(page, label ?? 'editor')
      started.postMessage('ignore')
      started.postMessage(createData)
      return started
    })
    return monaco.editor.createWebWorker({ worker, host: host as { [method: string]: never } })
  }
  const languages: typeof monaco.languages = {
    ...monaco.languages,
    registerCompletionItemProvider: (selector, provider) =>
      monaco.languages.registerCompletionItemProvider(
        selector,
        withMatchingKindsFirst(provider, kinds),
      ),
    registerHoverProvider: (selector, provider) =>
      monaco.languages.registerHoverProvider(selector, withoutSource(provider)),
    // Ignore the definition provider. It would add "Go to Definition" to the context menu, and
    // manifests have no definitions.
    registerDefinitionProvider: () => ({ dispose() {} }),
    registerFoldingRangeProvider: () => ({ dispose() {} }),
    registerCodeActionProvider: (selector, provider) =>
      monaco.languages.registerCodeActionProvider(selector, withClosestCorrections(provider)),
  }
  // Don't report missing required fields in an empty document, which kubectl ignores.
  const setModelMarkers: typeof monaco.editor.setModelMarkers = (model, _owner, markers) =>
    markChecks(model, {
      checks: withoutFalseMarks(model, markers)
        .filter((marker) => !isInEmptyDocument(model, marker.startLineNumber))
        .map(simplifyMarker),
    })
  const editor = { ...monaco.editor, createWebWorker, setModelMarkers }
  return { ...monaco, languages, editor } as unknown as typeof monaco
}

/** A separator's line belongs to the document after it. */
function isInEmptyDocument(model: monaco.editor.ITextModel, line: number): boolean {
  const endsAtSeparator = (start: number, step: number) => {
    for (let at = start; at >= 1 && at <= model.getLineCount(); at += step) {
      const text = model.getLineContent(at).replace(/#.*/, '').trim()
      if (text) return text === '---'
    }
    return true
  }
  return endsAtSeparator(line, -1) && endsAtSeparator(line + 1, 1)
}

/**
 * Expands the descriptions next to suggestions and keeps the widget narrow. Monaco has no options
 * for this, so write to the storage where it saves the user's choices.
 */
function showDescriptions(): void {
  const storage = StandaloneServices.get(IStorageService)
  storage.store('expandSuggestionDocs', true, 0, 0)
  const size = JSON.stringify({ width: 250, height: 240 })
  storage.store('suggestWidget.size/vs.editor.ICodeEditor/false', size, 0, 0)
}

let prepared: Promise<void> | undefined

/** Configures Monaco's workers, schema and themes, once. The user's own page outlives every example. */
export function prepareMonaco(home: Page): Promise<void> {
  prepared ??= prepare(home)
  return prepared
}

async function prepare(page: Page): Promise<void> {
  self.MonacoEnvironment = {
    getWorker: (_module: string, label: string) => startWorkerFor(page, label),
  }
  // Mutate Monaco's own YAML configuration, which it registers lazily when the first YAML model is
  // shown.
  conf.onEnterRules = onEnterRules
  monaco.languages.register({ id: PLAIN_YAML })
  monaco.languages.setMonarchTokensProvider(PLAIN_YAML, language)
  monaco.languages.setLanguageConfiguration(PLAIN_YAML, conf)
  monaco.languages.register({ id: TEMPLATE })
  monaco.languages.setMonarchTokensProvider(TEMPLATE, templateLanguage)
  monaco.languages.setLanguageConfiguration(TEMPLATE, { ...conf, colorizedBracketPairs: [] })
  monaco.languages.onLanguage('javascript', () => void import('./script-language'))
  monaco.languages.registerFoldingRangeProvider(['yaml', PLAIN_YAML], {
    provideFoldingRanges: (model) => foldingRanges(model.getLinesContent()),
  })
  defineThemes(monaco)
  showDescriptions()
  registerKindCompletion(page)
  let descriptions: Descriptions = {}
  let data: SchemaData = { definitions: {} }
  const load = async () => {
    const [schema, text] = await Promise.all([loadSchema(), fetchSiteFile(descriptionsAddress)])
    data = schema
    descriptions = JSON.parse(text)
  }
  const needed = whenFirstUsed().then(() => loadScheduleOf(page).add('schema', load))
  onSchemaRequest(() => void loadScheduleOf(page).hurry('schema'))
  let custom = customSchemas(editorDefinitionsStore(page).getState().objects)
  const kinds = () => [...manifestKinds(data), ...custom]
  const schemas = () => [
    {
      uri: SCHEMA_URI,
      fileMatch: ['*'],
      // Read when the options are posted to the worker, after the schema has loaded.
      get schema() {
        return kubernetesJsonSchema(data, descriptions, custom)
      },
    },
  ]
  const yaml = configureMonacoYaml(
    forMonacoYaml(page, kinds, needed) as unknown as Parameters<typeof configureMonacoYaml>[0],
    {
      enableSchemaRequest: false,
      hover: true,
      completion: true,
      validate: true,
      format: { enable: false },
      yamlVersion: '1.1',
      schemas: schemas(),
    },
  )
  editorDefinitionsStore(page).subscribe(({ objects }) => {
    const next = customSchemas(objects)
    // An update restarts the YAML worker.
    if (JSON.stringify(next) === JSON.stringify(custom)) return
    custom = next
    void yaml.update({ schemas: schemas() })
  })
}
