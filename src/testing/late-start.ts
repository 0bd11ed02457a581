// Begins a cluster as a page's engine does: `late-modules.test.ts` builds this as a page is built.
import { loadLate } from 'virtual:late-modules'
import { Session } from '../hosts/engine/session'
import type { LabCommand } from '../lab/commands'
import type { Run } from '../lab/run'
import { type ClusterSpec, defaultSpec, newCluster } from '../lab/spec'

export interface Start {
  /** Whether it was up before anything was loaded late. */
  readonly isPlain: boolean
  /** What kubectl said afterwards. */
  readonly output: string
  /** All that happened until then. */
  readonly run: Run
}

export function start(changes: Partial<ClusterSpec>): Promise<Start> {
  return new Promise((resolve, reject) => {
    const spec = { ...defaultSpec, ...newCluster, ...changes }
    let hasLoaded = false
    let isPlain: boolean | undefined
    const load = () => {
      hasLoaded = true
      return loadLate?.() ?? Promise.reject(new Error('nothing is loaded late'))
    }
    const onFailure = (message: string) => reject(new Error(message))
    const session = new Session({ spec, speed: 1, loadLate: load, onFailure })
    session.subscribe(({ activity }) => {
      if (activity !== 'booting') isPlain ??= !hasLoaded
    })
    const line = 'kubectl wait -A --for=condition=Ready pod --all --timeout=5m && kubectl get nodes'
    const commands: readonly LabCommand[] = [
      { type: 'typeLine', session: 'test', line },
      { type: 'speed', speed: 0 },
    ]
    session.command(commands).then(async ([result]) => {
      const run = await session.run()
      session.close()
      const typed = result?.ok ? result.typed : undefined
      const output = typed ? typed.stdout + typed.stderr : JSON.stringify(result)
      resolve({ isPlain: isPlain === true, output, run })
    }, reject)
  })
}
