import { expect, it } from 'vitest'
import type { Pod } from '#engine/api/generated/core-v1'
import type { Session } from '../session/owners/session'
import { sessionWith } from '../session/owners/session-fixture'
import { searchCommands } from './find'
import { paletteTargets } from './targets'

const pod = (namespace: string, name: string) =>
  ({ metadata: { namespace, name, uid: name } }) as unknown as Pod

function sessionWithPods(pods: readonly Pod[]): Session {
  const table = (all: readonly unknown[]) => ({
    all: () => all,
    get: (key: string) =>
      (all as readonly Pod[]).find(
        ({ metadata }) => `${metadata.namespace}/${metadata.name}` === key,
      ),
  })
  const cluster = new Proxy(
    {},
    { get: (_target, name) => table(name === 'pods' ? pods : []) },
  ) as Session['cluster']
  const lab = { get: () => undefined }
  return sessionWith({ cluster, lab })
}

function commandIdsFor(query: string): readonly string[] {
  const session = sessionWithPods([pod('kube-system', 'etcd-master-1'), pod('default', 'web-1')])
  const targets = paletteTargets(session)
  return searchCommands(session, { commands: [], targets, query, recent: [] }).map(
    ({ command }) => command.id,
  )
}

it("offers to delete the user's pods, and hidden system pods only when the query names them", () => {
  expect(commandIdsFor('delete pod')[0]).toBe('do pod default/web-1 delete')
  expect(commandIdsFor('delete pod').join()).not.toContain('etcd-master-1')
  expect(commandIdsFor('delete etcd')[0]).toBe('do pod kube-system/etcd-master-1 delete')
})

it('names the namespace in the actions of objects that share a name', () => {
  const session = sessionWithPods([pod('default', 'web'), pod('prod', 'web')])
  const options = { commands: [], targets: paletteTargets(session), query: 'evict web', recent: [] }
  expect(searchCommands(session, options).map(({ command }) => command.label)).toEqual([
    'Pod web: Evict',
    'Pod web in prod: Evict',
  ])
})
