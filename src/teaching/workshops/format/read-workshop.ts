import { parse } from 'yaml'
import { OpenError } from '#engine/import-export/app/limits'
import { presets, specOf } from '#engine/lab/spec/presets'
import { type ClusterSpec, defaultSpec } from '#engine/lab/spec/spec'
import { joinPath } from '#engine/std/go-path'
import { isPlainObject } from '#engine/std/plain-object'
import { readCourse } from './course'
import { readText } from './files'
import { findFile, requireFile } from './links'
import { readScenario } from './scenario'
import type { Workshop, WorkshopFiles } from './workshop'

interface Settings {
  readonly preset?: string | undefined
  readonly pages?: readonly string[] | undefined
  readonly setup?: string | undefined
  readonly language?: string | undefined
}

/**
 * Reads one of `findScenarios`, or without one the folder's Markdown, or only its `page`.
 * Throws an `OpenError`.
 */
export function readWorkshop(
  source: WorkshopFiles,
  scenario: string | undefined,
  page?: string,
): Workshop {
  const file = [scenario ?? '', '']
    .flatMap((directory) => ['yaml', 'yml'].map((end) => joinPath(directory, `kubarium.${end}`)))
    .map((path) => findFile(source, path))
    .find(Boolean)
  const { preset, pages, setup, language }: Settings = file ? readSettings(source, file) : {}
  const workshop =
    scenario === undefined
      ? readCourse(source, page ? [page] : pages)
      : readScenario(source, scenario)
  const isOtherPreset = preset !== undefined && preset !== workshop.preset
  return { ...workshop, setup, language, ...(isOtherPreset && { preset, workers: undefined }) }
}

function readSettings(source: WorkshopFiles, file: string): Settings {
  const fail = (problem: string) => new OpenError(`In ${file}, ${problem}.`)
  const fields = parseYaml(file, readText(source, file)) ?? {}
  if (!isPlainObject(fields)) throw fail('write fields such as "preset: minikube"')
  const { preset, pages, setup, language, ...others } = fields
  const [unknown] = Object.keys(others)
  if (unknown) throw fail(`"${unknown}" is no field. Use preset, pages, setup or language`)
  const id = presets.find((one) => one.id === String(preset).toLowerCase())?.id
  if (preset !== undefined && !id)
    throw fail(`"${preset}" is no preset. Use one of ${presets.map((one) => one.id).join(', ')}`)
  if (pages !== undefined && !(Array.isArray(pages) && pages.length > 0))
    throw fail('pages must be a list of files')
  if (language !== undefined && !/^[a-z]{2,3}(-[a-z\d]{2,8})*$/i.test(String(language)))
    throw fail('language must be a code such as "es" or "pt-BR"')
  return {
    language: language?.toString(),
    preset: id,
    pages: pages?.map((path, index) =>
      requireFile(source, { file, field: `pages[${index}]` }, path),
    ),
    setup: setup === undefined ? undefined : requireFile(source, { file, field: 'setup' }, setup),
  }
}

function parseYaml(file: string, text: string): unknown {
  try {
    return parse(text, { logLevel: 'error' })
  } catch (error) {
    const reason = (error as Error).message.replace(/:\n.*/s, '')
    throw new OpenError(`In ${file}, correct the YAML: ${reason}.`)
  }
}

export function workshopSpec({
  preset,
  workers,
}: Pick<Workshop, 'preset' | 'workers'>): ClusterSpec {
  const spec = specOf(presets.find(({ id }) => id === preset)!, defaultSpec.seed)
  return { ...spec, workers: workers ?? spec.workers }
}
