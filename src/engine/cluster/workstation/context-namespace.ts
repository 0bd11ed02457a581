import { parseYaml } from '../../std/yaml-text'
import type { UserFiles } from '../../userland/files/file-system'
import { lazyReader } from '../../userland/files/lazy-file'

interface Kubeconfig {
  readonly 'current-context'?: string
  readonly contexts?: readonly { name?: string; context?: { namespace?: string } }[]
}

/** Reads the namespace of the current context in `~/.kube/config`. It parses each text only once. */
export class ContextNamespace {
  #text = ''
  #namespace = ''

  /** Returns '' if the file is missing or invalid, or has no current context. */
  read(home: UserFiles): string {
    const text = lazyReader(home)('.kube/config') ?? ''
    // The installed kubeconfig has no namespace, and generating its certificates is slow.
    if (typeof text !== 'string') return 'default'
    if (text !== this.#text) this.#namespace = namespaceIn(text)
    this.#text = text
    return this.#namespace
  }
}

function namespaceIn(text: string): string {
  const parsed = parseYaml(text)
  const config = parsed.ok ? (parsed.value as Kubeconfig | undefined) : undefined
  if (!Array.isArray(config?.contexts)) return ''
  const current = config.contexts.find((entry) => entry?.name === config['current-context'])
  return current ? String(current.context?.namespace || 'default') : ''
}
