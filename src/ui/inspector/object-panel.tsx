import { Suspense } from 'react'
import type { Pod } from '#engine/api/generated/core-v1'
import type { KubeObject } from '#engine/api/object'
import { lazyComponent } from '../base/loading/lazy-component'
import { clockText } from '../base/time'
import { usePodInspection } from '../session/engine/use-inspection'
import {
  kindOfPlural,
  partsOfPath,
  pathOfReference,
  pathOfSubject,
  subjectOfPath,
} from '../session/objects/object-path'
import { useSession } from '../session/owners/contexts'
import { useValue } from '../session/sources/hooks'
import type { Subject } from '../session/subject'
import { spoilersStore } from '../session/teaching/spoilers'
import type { LiveObjectState } from './live-object'
import { ObjectOverview } from './object-overview'
import { PanelFrame, type PanelTab } from './panel-frame'
import { Hint, StatusSummary, SubjectLink } from './parts'
import { Logs } from './pod/logs'
import { PodOverview } from './pod/pod-overview'
import { Scheduling } from './pod/scheduling'
import { useLiveObject } from './use-live-object'
import { draftsStore } from './yaml/drafts'

const YamlTab = lazyComponent(() => import('./yaml/yaml-tab'))

/**
 * Returns the inspector's YAML tab for an object. The tab is marked while it has unsaved changes.
 */
export function useYamlTab(path: string, live: LiveObjectState): PanelTab {
  const { id } = useSession()
  const hasDraft = draftsStore.use((state) => state.drafts[`${id} ${path}`] !== undefined)
  return {
    id: 'yaml',
    label: 'YAML',
    marked: hasDraft ? 'unsaved changes' : undefined,
    content: () => (
      <Suspense fallback={<Hint>Loading…</Hint>}>
        <YamlTab path={path} live={live} />
      </Suspense>
    ),
  }
}

/**
 * The inspector panel for an API object. It updates live, and shows the last known state after the
 * object is deleted.
 */
export function ObjectPanel({ subject }: { readonly subject: Subject }) {
  const path = pathOfSubject(subject) ?? ''
  const live = useLiveObject(path)
  const yaml = useYamlTab(path, live)
  const { kind, name } = kindAndNameOf(path)
  if (live.state === 'loading' || live.state === 'absent') {
    const content = () =>
      live.state === 'loading' ? (
        <Hint>Loading…</Hint>
      ) : (
        <StatusSummary
          tone="tone-grey"
          word={live.isHidden ? 'Not visible' : 'Not found'}
          isObserved
        >
          {live.message}
        </StatusSummary>
      )
    const overview: PanelTab = { id: 'overview', label: 'Overview', content }
    const tabs = yaml.marked ? [overview, yaml] : [overview]
    return (
      <PanelFrame
        kind={kind}
        name={name}
        subtitle={partsOfPath(path)?.namespace || 'cluster-scoped'}
        tabs={tabs}
      />
    )
  }
  const { object } = live
  if (subject.kind === 'pod') {
    return <PodPanel subject={subject} pod={object as Pod} live={live} yaml={yaml} />
  }
  return (
    <PanelFrame
      kind={object.kind ?? kind}
      name={name}
      subtitle={
        <>
          <NamespaceLink namespace={object.metadata.namespace} /> · {object.apiVersion}
        </>
      }
      banner={<StaleBanner live={live} />}
      tabs={[
        {
          id: 'overview',
          label: 'Overview',
          content: () => (
            <ObjectOverview subject={subject} object={object} isDeleted={live.state === 'gone'} />
          ),
        },
        yaml,
      ]}
    />
  )
}

function kindAndNameOf(path: string): { readonly kind: string; readonly name: string } {
  const parts = partsOfPath(path)
  if (!parts) return { kind: 'Object', name: path }
  return { kind: kindOfPlural(parts.resource, parts.group) ?? parts.resource, name: parts.name }
}

function NamespaceLink({ namespace }: { readonly namespace?: string }) {
  if (!namespace) return 'cluster-scoped'
  const path = pathOfReference({ kind: 'Namespace', name: namespace })
  return <SubjectLink subject={subjectOfPath(path)}>{namespace}</SubjectLink>
}

/** A banner for an object that was deleted while the user was inspecting it, or can't be read now. */
export function StaleBanner({ live }: { readonly live: LiveObjectState }) {
  const isQuestionOpen = spoilersStore.use((state) => state.isQuestionOpen)
  const isStale = useValue(useSession().api).state === 'silent' && !isQuestionOpen
  if (isStale && live.state !== 'gone') {
    const text = "The API server doesn't respond, so its objects show their last known state."
    return <p className="tone-amber mt-2 rounded-lg px-3 py-1.5 text-[13px]">{text}</p>
  }
  if (live.state !== 'gone') return null
  return (
    <p
      className="tone-grey mt-2 rounded-lg px-3 py-1.5 text-[13px]"
      role="status"
      data-testid="gone"
    >
      <b className="font-semibold">Deleted at {clockText(live.since, 0)}.</b> This is its last
      state.
    </p>
  )
}

interface PodPanelProps {
  readonly subject: Subject
  readonly pod: Pod
  readonly live: Extract<LiveObjectState, { readonly object: KubeObject }>
  readonly yaml: PanelTab
}

function PodPanel({ subject, pod, live, yaml }: PodPanelProps) {
  const { name, namespace = '' } = pod.metadata
  const inspection = usePodInspection(namespace, name)
  const node = pod.spec?.nodeName
  const isDeleted = live.state === 'gone'
  return (
    <PanelFrame
      kind="Pod"
      name={name}
      subtitle={
        <>
          <NamespaceLink namespace={namespace} /> ·{' '}
          {node ? (
            <>
              on <SubjectLink subject={{ kind: 'machine', key: node }}>{node}</SubjectLink>
            </>
          ) : (
            'no node yet'
          )}
        </>
      }
      banner={<StaleBanner live={live} />}
      tabs={[
        {
          id: 'overview',
          label: 'Overview',
          content: () => (
            <PodOverview
              subject={subject}
              pod={pod}
              isDeleted={isDeleted}
              inspection={inspection}
            />
          ),
        },
        { id: 'logs', label: 'Logs', content: () => <Logs pod={pod} /> },
        {
          id: 'scheduling',
          label: 'Scheduling',
          needs: 'xray',
          content: () => <Scheduling pod={pod} decision={inspection?.decision} />,
        },
        yaml,
      ]}
    />
  )
}
