import { useEffect } from 'react'
import type { Deployment } from '#engine/api/generated/apps-v1'
import type { ConfigMap, Pod, Secret, Service } from '#engine/api/generated/core-v1'
import type { KubeObject } from '#engine/api/object'
import { kindOf } from '../kinds/built-in-kinds'
import type { Detail } from '../kinds/kind'
import { customKindFor } from '../session/objects/object-path'
import { useSession } from '../session/owners/contexts'
import { useAll } from '../session/sources/hooks'
import { ConfigValues } from './config-values'
import { DiskDetails } from './disk-details'
import { NamespaceContents } from './namespace-contents'
import { Breakable, type Fact, Facts, Hint, Section, SubjectLink } from './parts'
import { Permissions } from './permissions'
import { ObjectList, plural } from './relations'
import { Revisions } from './revisions'
import { ServiceRequests } from './service-requests'
import { useEpoch } from './use-now'

interface Props {
  readonly object: KubeObject
  /** The pods that the object owns, selects or is used by. */
  readonly pods: readonly Pod[]
}

/**
 * The kind-specific sections of an object's overview: its pod template, interactive tools and
 * detail fields.
 */
export function KindDetails({ object, pods }: Props) {
  return (
    <>
      <Template object={object} />
      <Tools object={object} pods={pods} />
      <Details object={object} />
    </>
  )
}

function Tools({ object, pods }: Props) {
  if (customKindFor(object)) return <Pods pods={pods} />
  switch (object.kind) {
    case 'Deployment':
      return (
        <>
          <Revisions deployment={object as Deployment} />
          <Pods pods={pods} />
        </>
      )
    case 'Service':
      return <ServiceRequests service={object as Service} />
    case 'ConfigMap':
    case 'Secret':
      return (
        <>
          <ConfigValues config={object as ConfigMap | Secret} />
          <Pods pods={pods} title="Used by" />
        </>
      )
    case 'PersistentVolume':
    case 'PersistentVolumeClaim':
      return (
        <>
          <DiskDetails object={object} />
          <Pods pods={pods} title="Used by" />
        </>
      )
    case 'NetworkPolicy':
    case 'PodDisruptionBudget':
      return <Pods pods={pods} />
    case 'ServiceAccount':
    case 'Role':
    case 'ClusterRole':
    case 'RoleBinding':
    case 'ClusterRoleBinding':
      return <Permissions object={object} />
    case 'Namespace':
      return <NamespaceContents namespace={object.metadata.name} />
    case 'CustomResourceDefinition':
      return <CustomObjects definition={object.metadata.name} />
    default:
      return null
  }
}

/** Lists the objects of the kind that the CRD with this name defines. */
function CustomObjects({ definition }: { readonly definition: string }) {
  const { definitions, customObjects, reflectors } = useSession().cluster
  useEffect(() => {
    const spec = definitions.get(definition)?.spec
    if (spec) reflectors.load?.({ group: spec.group, kind: spec.names.kind })
  }, [definitions, reflectors, definition])
  const objects = useAll(customObjects).filter(
    (object) => customKindFor(object)?.definition.metadata.name === definition,
  )
  if (objects.length === 0) return null
  return (
    <Section title={`Objects (${objects.length})`}>
      <ObjectList objects={objects} what="objects" />
    </Section>
  )
}

function Pods({
  pods,
  title = 'Pods',
}: {
  readonly pods: readonly Pod[]
  readonly title?: string
}) {
  if (pods.length === 0) return null
  return (
    <Section title={`${title} (${pods.length})`}>
      <ObjectList objects={pods} what={plural('pod')} />
    </Section>
  )
}

/** Lists the containers and images in a workload's pod template. */
function Template({ object }: { readonly object: KubeObject }) {
  const containers = kindOf(object).template?.(object)?.spec?.containers ?? []
  if (containers.length === 0) return null
  return (
    <Section title="Template">
      <Facts facts={containers.map(({ name, image }): Fact => [name, image])} />
    </Section>
  )
}

function Details({ object }: { readonly object: KubeObject }) {
  const details = kindOf(object).details?.(object, useEpoch())
  const { lab } = useSession()
  if (!details) return null
  const isDeadLink = ({ subject }: Detail) =>
    subject?.kind === 'machine' && !lab.get()?.machines.some(({ id }) => id === subject.key)
  const facts = details.facts.map(
    (detail): Fact => [detail.label, isDeadLink(detail) ? detail.text : factText(detail)],
  )
  return (
    <Section title={details.title}>
      <Facts facts={facts} />
      {details.note && (
        <div className="mt-2">
          <Hint>{details.note}</Hint>
        </div>
      )}
    </Section>
  )
}

function factText({ text, subject, suffix }: Detail) {
  if (!subject) return text
  return (
    <>
      <SubjectLink subject={subject}>
        <Breakable text={text} />
      </SubjectLink>{' '}
      {suffix}
    </>
  )
}
