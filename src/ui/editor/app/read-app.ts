// Parses the files of an app for the editor's actions, which report errors by file and line.
import type { AppManifests } from '#engine/lab/inspections/charts'
import { joinPath } from '#engine/std/go-path'
import { NOT_AN_OBJECT } from '#manifest/parse/syntax-error'
import type { ManifestClient } from '../../commands/manifest/manifest-client'
import type { Session } from '../../session/owners/session'
import { saveChartTabs } from '../chart/charts'
import type { EditorMessage, FileRange } from '../run/message'
import { flattenLists, type LocatedObject, refuse, syntaxMessages } from '../run/objects'
import type { FieldLocation } from '../run/problems'
import type { ApplyPlan } from '../run/submit'

type Client = Pick<ManifestClient, 'parse' | 'locate' | 'review'>
type Source = AppManifests['sources'][number]

/** Saves the app's tabs. Returns what kubectl will read, or else the reasons not to run it. */
export async function readApp(
  session: Session,
  client: Client,
  directory: string,
): Promise<ApplyPlan | { readonly messages: readonly EditorMessage[] }> {
  await saveChartTabs(session)
  const found = await session.engine.lab.inspect({
    kind: 'appManifests',
    chart: directory,
    edits: [],
  })
  if (found?.kind !== 'appManifests') {
    return refuse([{ tone: 'bad', text: `~/${directory} no longer exists. Open the app again.` }])
  }
  const { written, errors } = await parseSources(client, found.sources)
  const path = joinPath(directory, found.target.path)
  const locate: ApplyPlan['locate'] = (fields) => locateIn(client, found.sources, fields)
  if (found.target.kind === 'kustomization') {
    // Patches and generators' files needn't be objects.
    const syntaxErrors = found.built ? [] : errors.filter(({ text }) => text !== NOT_AN_OBJECT)
    if (syntaxErrors.length > 0) return refuse(syntaxErrors)
    const objects = (found.built ?? []).flatMap((value, document) =>
      flattenLists(value, { document, ...NOWHERE }),
    )
    const toSource = (field: FieldLocation) =>
      sourceField(field, objects[field.document], { written, overlay: path })
    const manifest = { args: ['-k', path] }
    return { manifest, objects, sources: [], locate: (fields) => locate(fields.map(toSource)) }
  }
  if (errors.length > 0) return refuse(errors)
  const early = namespaceFiles(session, written)
  return {
    manifest: { args: ['-R', ...[...early, path].flatMap((one) => ['-f', one])] },
    objects: [...written.filter(({ file = '' }) => early.includes(file)), ...written],
    sources: found.sources,
    locate,
  }
}

const NOWHERE = {
  itemPath: [],
  range: { startLine: 1, startColumn: 1, endLine: 1, endColumn: 1 },
  lines: { first: 1, last: 1 },
}

async function parseSources(client: Client, sources: readonly Source[]) {
  const written: LocatedObject[] = []
  const errors: EditorMessage[] = []
  for (const source of sources) {
    const parsed = await client.parse(source.text)
    for (const { text: message, range } of await syntaxMessages(
      client,
      source.text,
      parsed.errors,
    )) {
      const text = range ? message : `${source.path}: ${message}`
      errors.push({ tone: 'bad', text, range: range && { ...range, file: source.path } })
    }
    for (const { index: document, value, range, lines } of parsed.documents) {
      written.push(
        ...flattenLists(value, { file: source.path, document, itemPath: [], range, lines }),
      )
    }
  }
  return { written, errors }
}

const metadataOf = ({ value }: Pick<LocatedObject, 'value'>) =>
  (value.metadata ?? {}) as { readonly name?: unknown; readonly namespace?: unknown }

/** kubectl reads files by name, so the file of a new Namespace must be passed before those that need it. */
function namespaceFiles(
  { cluster }: Session,
  objects: readonly LocatedObject[],
): readonly string[] {
  const late = objects.filter((object, index) => {
    const name = String(metadataOf(object).name)
    if (object.value.kind !== 'Namespace' || cluster.namespaces.get(name)) return false
    return objects.slice(0, index).some((other) => metadataOf(other).namespace === name)
  })
  return [...new Set(late.flatMap(({ file }) => file ?? []))]
}

/**
 * Finds a built object's field in the files. A base and its patches have the object's name without
 * the prefix and suffix. The one with most of the field's path wins, and then the overlay's.
 */
function sourceField(
  { path }: FieldLocation,
  built: LocatedObject | undefined,
  { written, overlay }: { readonly written: readonly LocatedObject[]; readonly overlay: string },
): FieldLocation {
  const nameOf = (object: LocatedObject) => String(metadataOf(object).name)
  const isOverlay = ({ file = '' }: LocatedObject) => Number(file.startsWith(`${overlay}/`))
  const [origin] = written
    .filter(
      (one) => built && one.value.kind === built.value.kind && nameOf(built).includes(nameOf(one)),
    )
    .sort(
      (a, b) =>
        nameOf(b).length - nameOf(a).length ||
        depthIn(b.value, path) - depthIn(a.value, path) ||
        isOverlay(b) - isOverlay(a),
    )
  const { file, document = -1, itemPath = [] } = origin ?? {}
  return { file, document, path: [...itemPath, ...path] }
}

function depthIn(value: unknown, [step, ...rest]: FieldLocation['path']): number {
  if (step === undefined || typeof value !== 'object' || !value || !(step in value)) return 0
  return 1 + depthIn(Reflect.get(value, step), rest)
}

async function locateIn(
  client: Client,
  sources: readonly Source[],
  fields: readonly FieldLocation[],
): Promise<readonly (FileRange | undefined)[]> {
  const ranges: (FileRange | undefined)[] = []
  for (const [index, { file, ...field }] of fields.entries()) {
    // The client locates fields in the text that it parsed last.
    const text = sources.find(({ path }) => path === file)?.text ?? ''
    if (index === 0 || fields[index - 1]?.file !== file) await client.parse(text)
    const [range] = await client.locate([field])
    ranges.push(range && { ...range, file })
  }
  return ranges
}
