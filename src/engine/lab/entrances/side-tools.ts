// Recognizes monitoring and admin tools, which run beside an app without being part of it.
import { toolNames, wordsIn } from '../calls/products'
import { matchesImage, shortRepository } from '../calls/repository-patterns'

/** An app may have an exporter of its own, such as `pdf-exporter`. */
const exporter = `(${wordsIn('exporters').join('|')})-exporter`
const toolPattern = `(^|-)(${[...toolNames, exporter].join('|')})`
/** The tool must end the name, because `prometheus-demo-api` is an app. */
const toolName = new RegExp(
  `${toolPattern}(-(agent|collector|contrib|deployment|headless|master|operator|query|server|service|svc|ui|worker))*$`,
)
const toolImages = wordsIn('toolImages')

export const hasToolName = (name: string): boolean => toolName.test(name)

function isToolImage(image: string): boolean {
  const repository = shortRepository(image)
  const name = repository.slice(repository.lastIndexOf('/') + 1).replaceAll('_', '-')
  return hasToolName(name) || matchesImage(toolImages, repository)
}

/**
 * Whether a Service or a workload is monitoring or an admin tool. `images` are those of its pods. All
 * of them must be tools, because a database may have an exporter as its sidecar.
 */
export function isSideTool(name: string, images: readonly string[]): boolean {
  return hasToolName(name) || (images.length > 0 && images.every(isToolImage))
}
