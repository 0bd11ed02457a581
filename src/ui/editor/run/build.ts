import type { CommandResult, DockerfileNote } from '#engine/lab/commands/commands'
import { parseDockerfile } from '#engine/lab/commands/dockerfile'
import type { TextRange } from '#manifest/parse/parse-manifest'
import { unpulledContainers } from '../../kinds/pod/container-view'
import type { Session } from '../../session/owners/session'
import type { Tab } from '../tabs/tab-storage'
import type { EditorMessage } from './message'

/**
 * Suggests a name for the image to build: an image that a pod can't pull, or else a placeholder.
 */
export function suggestedImageName({ cluster }: Session): string {
  for (const pod of cluster.pods.all()) {
    const [first] = unpulledContainers(pod)
    if (first?.container.image) return first.container.image
  }
  return 'my-app:1.0'
}

/** Builds an image from a tab's Dockerfile, with the tabs that it copies as the build context. */
export async function buildImage(
  session: Session,
  image: string,
  { tab, tabs }: { readonly tab: Tab; readonly tabs: readonly Tab[] },
): Promise<readonly EditorMessage[]> {
  const files = copiedTabs(
    tab.text,
    tabs.filter(({ id }) => id !== tab.id),
  )
  const contents = Object.fromEntries(files.map(({ name, text }) => [name, text]))
  const command = {
    type: 'buildImage' as const,
    image,
    dockerfile: tab.text,
    ...(files.length > 0 ? { files: contents } : {}),
  }
  const [result] = await session.engine.lab.command([command]).catch(() => [])
  return result ? messagesOf(result, image, tab.text) : []
}

/**
 * Returns the tabs that COPY or ADD instructions name, or all tabs if a source is a directory or a
 * pattern.
 */
function copiedTabs(dockerfile: string, tabs: readonly Tab[]): readonly Tab[] {
  const parsed = parseDockerfile(dockerfile)
  const instructions = parsed.ok ? parsed.instructions : []
  const sources = instructions
    .filter(({ name, text }) => /^(COPY|ADD)$/.test(name) && !text.includes('--from='))
    .flatMap(({ text }) => text.split(/[\s,[\]"]+/).slice(0, -1))
  const isNamed = ({ name }: Tab) =>
    sources.some((source) => {
      const path = source.replace(/^\.?\//, '')
      return path === name || path.endsWith(`/${name}`)
    })
  const named = tabs.filter(isNamed)
  const copiesAll = sources.some((source) => /[*?$]|^\.?\/?$|\/$|^[^.-]+$/.test(source))
  return copiesAll ? tabs : named
}

function messagesOf(result: CommandResult, image: string, text: string): readonly EditorMessage[] {
  if (!result.ok) {
    const message = result.error.replace(/^Dockerfile, line \d+: /, '')
    const range = result.line === undefined ? undefined : rangeOf(text, result.line)
    return [{ tone: 'bad', text: message, range, outcome: 'not built' }]
  }
  const note = ({ line, text: noteText }: DockerfileNote): EditorMessage => ({
    tone: 'note',
    text: noteText,
    range: rangeOf(text, line),
  })
  const done = `Built ${image}. Every machine has it now.`
  return [{ tone: 'good', text: done, outcome: 'built' }, ...(result.notes ?? []).map(note)]
}

function rangeOf(text: string, line: number): TextRange {
  const { length } = text.split('\n')[line - 1] ?? ''
  return { startLine: line, startColumn: 1, endLine: line, endColumn: length + 1 }
}
