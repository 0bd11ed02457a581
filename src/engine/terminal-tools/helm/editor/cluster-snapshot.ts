// What a preview reads from the cluster. It sends no requests, so it also works during an outage.

import type { CustomResourceDefinition } from '../../../api/generated/apiextensions-v1'
import type { Secret } from '../../../api/generated/core-v1'
import { API_GROUPS } from '../../../api/machinery/discovery'
import { initialVersion } from '../../../api/machinery/releases'
import type { KubeObject } from '../../../api/object'
import { randomStream } from '../../../sim/random'
import type { Micros } from '../../../sim/time'
import { decodeBase64 } from '../../../std/base64'
import { compareText } from '../../../std/go-text'
import { groupBy } from '../../../std/group-by'
import type { UserFiles } from '../../../userland/files/file-system'
import { assumedCapabilities, type Capabilities } from '../chart/capabilities'
import { decodeRelease } from '../release/encoding'
import type { Release } from '../release/release'
import type { TemplateHost } from '../templates/host'

export interface ChartSnapshot {
  readonly home: UserFiles
  readonly objects: readonly KubeObject[]
  readonly now: Micros
}

/** Returns the latest revision of each installed release, the most recently changed first. */
export function installedReleases({ objects }: ChartSnapshot): readonly Omit<Release, 'labels'>[] {
  const revisionOf = ({ metadata }: Secret) => Number(metadata.labels?.version)
  const secrets = (objects as readonly Secret[])
    .filter(({ kind, metadata }) => kind === 'Secret' && metadata.labels?.owner === 'helm')
    .sort((a, b) =>
      compareText(b.metadata.creationTimestamp ?? '', a.metadata.creationTimestamp ?? ''),
    )
  const histories = groupBy(
    secrets,
    ({ metadata }) => `${metadata.namespace}/${metadata.labels?.name}`,
  )
  return [...histories.values()].flatMap((history) => {
    const latest = history.reduce((a, b) => (revisionOf(a) > revisionOf(b) ? a : b))
    const release = decodeRelease(decodeBase64(latest.data?.release ?? ''))
    return typeof release === 'string' || release.info.status === 'uninstalled' ? [] : release
  })
}

export function capabilitiesOf({ objects }: ChartSnapshot): Capabilities {
  const builtIn = API_GROUPS.flatMap(({ name, versions }) =>
    versions.flatMap(({ version, resources }) =>
      resources.map(({ kind }) => `${name && `${name}/`}${version}/${kind}`),
    ),
  )
  const custom = (objects as readonly CustomResourceDefinition[])
    .filter(({ kind }) => kind === 'CustomResourceDefinition')
    .flatMap(({ spec }) =>
      spec.versions
        .filter(({ served }) => served)
        .map(({ name }) => `${spec.group}/${name}/${spec.names.kind}`),
    )
  const names = [...builtIn, ...custom].flatMap((kind) => [kind.replace(/\/\w+$/, ''), kind])
  return { ...assumedCapabilities(initialVersion), apiVersions: [...new Set(names)] }
}

/** Random values don't come from the run, and are the same in each preview, so only edits show. */
export function previewHost({ objects, now }: ChartSnapshot): TemplateHost {
  const random = randomStream(0, 'preview')
  return {
    now: Math.floor(now / 1000),
    random: () => random.next32() / 2 ** 32,
    lookup(apiVersion, kind, namespace, name) {
      const items = objects
        .filter((object) => object.apiVersion === apiVersion && object.kind === kind)
        .filter(({ metadata }) => !namespace || (metadata.namespace ?? namespace) === namespace)
      if (!name) return { apiVersion, kind: `${kind}List`, items }
      return items.find(({ metadata }) => metadata.name === name) ?? {}
    },
  }
}
